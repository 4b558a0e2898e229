import { listed } from '../../diagnose/judge/causes/declared/server.ts';
import { namedFields, RedisError, text } from '../../redis/index.ts';
import type { Harm, Json } from '../operation.ts';
import type { RunRecord } from '../records.ts';
import { type RunServer, textsOf } from '../server.ts';
import type { Verdict } from './after.ts';

/** The input of the steps that change or save settings. */
interface SettingsInput {
  server: string;
  settings: readonly { name: string; from: string; to: string }[];
  lasting?: boolean;
}
export const settingsIn = (input: Json): SettingsInput => input as unknown as SettingsInput;

/** Warns if the server won't be able to save what an undo sets. `command`: how it saves that. */
export async function unsavedAhead(at: RunServer, command: readonly string[] = ['CONFIG', 'REWRITE']): Promise<Harm[]> {
  const [user] = await at.all([['ACL', 'WHOAMI']]);
  const name = text(user ?? null);
  if (name == null) return [];
  const [trial] = await at.all([['ACL', 'DRYRUN', name, ...command]]);
  // An error reply only says that the trial isn't possible.
  if (trial instanceof RedisError || text(trial ?? null) === 'OK') return [];
  const reason = `this user may not run ${command.join(' ')}`;
  const why = `${at.name} can't save this, so a restart brings the change back: ${reason}`;
  return [{ why, unless: null }];
}

/** Warns that CONFIG REWRITE also saves that the default user needs no password. */
export async function nopassAhead(at: RunServer): Promise<Harm[]> {
  const [user] = await at.all([['ACL', 'GETUSER', 'default']]);
  if (!textsOf(namedFields(user ?? null)?.get('flags')).includes('nopass')) return [];
  const file = (await at.info()).get('config_file');
  if (!file || (await at.setting('aclfile'))) return [];
  const why =
    `${at.name} also saves \`user default on nopass\`. If you add \`requirepass\` to its file later, remove that ` +
    'line, or the password has no effect';
  return [{ why, unless: null }];
}

/** The changes that a restart would undo: a harm if a file should have saved them, otherwise a note. */
export function afterRestart(record: RunRecord): Verdict {
  const { unsaved = [], operations, steps } = record;
  // The step that withdraws old passwords saves all of them again, so it has the last word.
  const last = operations.findLastIndex(
    ({ kind }, index) => kind === 'withdraw-passwords' && steps[index]?.state === 'done',
  );
  const counted = steps.filter((_, index) => index >= last || operations[index]?.kind !== 'set-passwords');
  const texts = new Set([...unsaved, ...counted.flatMap((step) => step.unsaved ?? [])]);
  const names = temporarySettings(record);
  return {
    harms: [...texts].map((summary) => ({ key: 'run/not-saved', summary })),
    notes: [
      ...new Set(steps.flatMap(({ warning }) => warning ?? [])),
      ...(names.length === 0
        ? []
        : [`A restart undoes this: ${listed(names)} ${names.length === 1 ? "isn't" : "aren't"} saved.`]),
    ],
  };
}

/** The plan of `config` says where each setting is saved, and other steps may write it into a file. */
function temporarySettings({ runbook, operations, steps }: RunRecord): string[] {
  if (runbook === 'config' || operations.some(({ kind }) => kind !== 'set-config')) return [];
  const inputs = operations.flatMap(({ input }, index) => (steps[index]?.state === 'done' ? [settingsIn(input)] : []));
  return [...new Set(inputs.flatMap(({ lasting, settings }) => (lasting ? [] : settings.map(({ name }) => name))))];
}

/**
 * Whether the last run that gave a server this value could save it; null if no run says so. `runs`: the newest first.
 * A server that has started since then has read the value from its file.
 */
export function savedByLastRun(
  { server, name, to }: { server: string; name: string; to: string },
  startedMs: number,
  runs: readonly RunRecord[],
): boolean | null {
  for (const { operations, steps, unsaved = [], startedAt } of runs) {
    if (Date.parse(startedAt) < startedMs) return null;
    for (const [index, { kind, input }] of operations.entries()) {
      const step = steps[index];
      if (step?.state !== 'done' || (kind !== 'set-config' && kind !== 'rewrite-config')) continue;
      const { server: at, settings, lasting } = settingsIn(input);
      const setting = at === server ? settings.find((each) => each.name === name) : undefined;
      if (setting === undefined) continue;
      if (setting.to !== to) return null;
      if (step.unsaved !== null || (lasting === false && unsaved.length > 0)) return false;
      return lasting === false ? null : true;
    }
  }
  return null;
}
