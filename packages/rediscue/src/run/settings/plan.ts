import { bytes } from '../../common/text/bytes.ts';
import { quoted } from '../../common/text/quoted.ts';
import { diskOf } from '../../data/backup/sources/server-disk.ts';
import { shellLines } from '../../diagnose/judge/actions/shell.ts';
import { clientOf } from '../../diagnose/judge/causes/cloud/clients/index.ts';
import { changeSetting, managedBy, wayOf } from '../../diagnose/judge/causes/cloud/managed.ts';
import { differences, differencesText, ownFile } from '../../diagnose/judge/causes/config/own-file.ts';
import { listed } from '../../diagnose/judge/causes/declared/server.ts';
import { isForwarded } from '../../diagnose/judge/causes/live/containers.ts';
import type { EndpointView } from '../../diagnose/judge/causes/view.ts';
import { kindText } from '../../facts/servers/server-kind.ts';
import { parseConfig } from '../../redis/index.ts';
import { runErrors } from '../contract/errors.ts';
import { refuseProtectedMode } from '../harms/locked-out.ts';
import { forgottenServers } from '../harms/unreached.ts';
import { refuseWithoutConfig } from '../harms/without-config.ts';
import { readRuns, runsOf } from '../journal/records.ts';
import type { Plan, PresentCause, Situation } from '../plan/runbook.ts';
import { isEditedByLine } from '../saving/lasting.ts';
import { meantValue } from '../saving/setting-kinds.ts';
import { type AskedSetting, askedSettings } from './asked.ts';
import { changesOf, refuseLockout, refuseUnfit } from './changes.ts';
import { type Consequence, effectsOf, unsavedKeys } from './effects.ts';
import { groupOf } from './group.ts';
import { keepingOldLogs } from './old-logs.ts';
import { overridesOf } from './overridden.ts';
import { plannedSettings } from './planned.ts';
import { type PlannedServer, stepsFor } from './steps.ts';

export interface SettingsPlan extends Plan {
  servers: readonly PlannedServer[];
  effects: readonly Consequence[];
  /** What a person has to write, so that a restart doesn't end the change. */
  byHand: readonly string[];
  /** Servers that keep their old settings, because they don't answer. */
  left: readonly string[];
  /** Keys of the problems that Redis will have then: whoever agrees to the plan has read them. */
  expected: readonly string[];
}

/** A new append-only file begins with a snapshot. With save points, the next snapshot has to fit beside it. */
async function diskShortages(servers: readonly PlannedServer[], { tools }: Situation): Promise<string[]> {
  const found = [];
  for (const { at, after } of servers) {
    const server = await tools.server(at.subject);
    const disk = await diskOf(await server.info(), (commands) => server.all(commands));
    if (disk === null) continue;
    const saves = after('save') !== '';
    const needed = disk.grownBytes * (saves ? 2 : 1);
    const what = `the append-only file${saves ? ' and the next snapshot' : ''}`;
    if (needed > disk.freeBytes)
      found.push(
        `${at.subject} needs about ${bytes(needed)} for ${what}, but its disk has ${bytes(disk.freeBytes)} free`,
      );
  }
  return found;
}

/** How settings are changed on all servers of a target, and where they last. Throws `run/not-possible`. */
export async function planSettings(
  situation: Situation,
  text: string,
  { mayDelete, mayLockOut }: { mayDelete: boolean; mayLockOut: boolean },
): Promise<SettingsPlan> {
  const asked = askedSettings(text);
  refuseUnfit(asked);
  const { servers, silent } = await plannedServers(situation, asked);
  for (const server of servers) refuseLockout(server);
  const closing = servers.filter(({ settings }) =>
    settings.some(({ name, from, to }) => name === 'protected-mode' && from !== to && to === 'yes'),
  );
  if (!mayLockOut) for (const { at } of closing) await refuseProtectedMode(at, situation);
  const effects = effectsOf(servers);
  const deletes = effects.filter(({ harm }) => harm === 'deletes');
  if (deletes.length > 0 && !mayDelete)
    throw runErrors.notPossible({
      why: effects
        .filter(({ harm }) => harm !== null)
        .map(({ text: why }) => why.replace(/\.$/, ''))
        .join(', and '),
      instead: 'If you can lose these keys, add --accept-data-loss. See what uses the memory: rediscue keys',
    });
  const logging = servers.filter(({ settings }) =>
    settings.some(({ name, from, to }) => name === 'appendonly' && from !== to && to === 'yes'),
  );
  const oldLogs = await keepingOldLogs(
    logging.map(({ at }) => at),
    mayDelete,
    situation.tools.signal,
  );
  const shortages = await diskShortages(logging, situation);
  if (shortages.length > 0 && !mayDelete)
    throw runErrors.notPossible({
      why: shortages.join(', and '),
      instead: 'A server that fails to save refuses all writes. Free some space first, or add --accept-data-loss.',
    });
  const names = listed(asked.map(({ name }) => name));
  const everywhere = everyOne(servers);
  const { operations, next, diff, ...steps } = await stepsFor(servers, mayDelete, situation);
  const overrides = await overridesOf(servers, situation);
  const [unsaved, byHand] = [
    [...steps.unsaved, ...overrides.unsaved],
    [...steps.byHand, ...overrides.notes],
  ];
  if (operations.length === 0 && unsaved.length > 0)
    throw runErrors.notPossible({
      why: `${names} ${asked.length === 1 ? 'has this value' : 'have these values'} already, but can't be saved`,
      instead: [...new Set([...unsaved, ...byHand]), ...diff].join('\n'),
    });
  if (operations.length === 0 && next.length === 0)
    throw runErrors.alreadySo({
      what: [
        `${names} ${asked.length === 1 ? 'has this value' : 'have these values'} already on ${everywhere}`,
        ...byHand.map((each) => each.replace(/\.$/, '')),
      ].join('. '),
    });
  const when = situation.view.entries.some(isForwarded) ? 'it runs, and its port is forwarded too' : 'it is back';
  const left = [...silent, ...forgottenServers(situation)].map(
    (name) => `${name} doesn't answer, and keeps its settings. Run this again when ${when}.`,
  );
  const problems = foreseen(servers, situation);
  const lost = mayDelete ? null : (unsavedKeys(servers) ?? overrides.loss);
  const words = asked.map(({ name, text: value }) => quoted(`${name}=${value}`)).join(' ');
  return {
    title: `Set ${names} on ${everywhere}`,
    operations: [...oldLogs.operations, ...operations],
    notes: [
      ...effects.map(({ text: effect }) => effect),
      ...problemTexts(problems, effects),
      ...oldLogs.notes,
      ...shortages.map((why) => `${why}.`),
      ...alsoSaved(servers),
      ...byHand,
      ...left,
    ],
    loss: lost === null ? undefined : { what: lost, command: `rediscue config apply ${words} --accept-data-loss` },
    servers,
    effects,
    byHand,
    unsaved,
    next,
    diff,
    left,
    expected: problems.map(({ key }) => key),
  };
}

function everyOne(servers: readonly PlannedServer[]): string {
  if (servers.length === 1) return servers[0]?.at.subject ?? '';
  return servers.length === 2 ? 'both servers' : `all ${servers.length} servers`;
}

/** The primary first, as `dataServers` has them. */
async function plannedServers(
  situation: Situation,
  asked: readonly AskedSetting[],
): Promise<{ servers: PlannedServer[]; silent: string[] }> {
  await refuseManaged(asked, situation);
  const values = asked.map(({ name, text }) => ({ name, to: meantValue(name, text, '') ?? text }));
  for (const at of situation.view.entries) refuseWithoutConfig(at, values);
  const { servers: group, silent } = await groupOf(situation);
  const planned: PlannedServer[] = [];
  const runs = readRuns(runsOf(situation.project));
  const scope = { project: situation.project, group: group.map(({ at }) => at) };
  for (const one of group) {
    const { at } = one;
    const { settings, ...server } = await changesOf(one, asked, situation);
    planned.push({ ...server, settings: plannedSettings(at, settings, scope, runs) });
  }
  return { servers: planned, silent };
}

/** A managed service is changed with the tools of its provider, except for the few settings that CONFIG shows. */
async function refuseManaged(asked: readonly AskedSetting[], { view, tools }: Situation): Promise<void> {
  const managed = managedBy(view);
  const first = view.entries.find((at) => at.get('speak')?.state === 'resp');
  if (managed === null || first === undefined) return;
  const server = await tools.server(first.subject);
  const replies = await server.all(asked.map(({ name }) => ['CONFIG', 'GET', name]));
  const hidden = asked.filter((_, index) => !parseConfig(replies[index] ?? null)?.size);
  // An ordinary server shows its folder, and knows why it lacks a setting.
  if (hidden.length === 0 || first.config('dir') !== undefined) return;
  const ways = hidden.map(({ name, text }) => ({
    name,
    commands: shellLines(changeSetting(view, managed, name, text)),
  }));
  const names = listed(hidden.map(({ name }) => name));
  const warning = ways.some(({ commands }) => commands.length > 0) ? clientOf(managed).settingWarning : null;
  throw runErrors.notPossible({
    why: `${kindText(first.subject, managed)}, which doesn't let CONFIG change ${names}`,
    instead: [
      ...(warning === null ? [] : [`${warning}.`]),
      ...ways.flatMap(({ name, commands }) => (commands.length > 0 ? commands : `${wayOf(managed, name)}.`)),
    ].join('\n'),
  });
}

/** A replica may know its primary by another address than we do, and a diagnosis checks both. */
const addressesOf = (at: EndpointView): string[] => [
  at.subject,
  ...at.target.endpoints
    .filter((each) => each.info('run_id') && each.info('run_id') === at.info('run_id'))
    .map(({ subject }) => subject),
];

/** What causes would say of the servers then. */
const foreseen = (servers: readonly PlannedServer[], { foresee }: Situation): readonly PresentCause[] =>
  foresee(
    new Map(
      servers.flatMap(({ at, settings }) => {
        const values = Object.fromEntries(settings.map(({ name, to }) => [name, to]));
        return addressesOf(at).map((address) => [address, values] as const);
      }),
    ),
  );

function problemTexts(problems: readonly PresentCause[], effects: readonly Consequence[]): string[] {
  const isHarmful = effects.some(({ harm }) => harm !== null);
  // Files change, too, and what is said already is enough. A group of servers has each problem once.
  const others = problems.filter(
    ({ code }) => !code.startsWith('config/') && !(isHarmful && code.startsWith('memory/')),
  );
  return [...new Map(others.map(({ code, summary }) => [code, summary])).values()];
}

/** CONFIG REWRITE saves all settings with which a server runs. It is used for a file that we can't edit. */
const alsoSaved = (servers: readonly PlannedServer[]): string[] =>
  servers.flatMap(({ at, settings }) => {
    const file = settings.some(({ lasting }) => lasting.by === 'server') ? ownFile(at) : null;
    const others =
      file === null || isEditedByLine(at)
        ? []
        : differences(at, file).filter(({ name }) => !settings.some((each) => each.name === name));
    return others.length === 0
      ? []
      : [`${at.subject} saves other changes with it, which its file doesn't have yet: ${differencesText(others)}.`];
  });
