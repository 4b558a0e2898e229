import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { isRediscueError } from '../../common/errors/errors.ts';
import { joinAnswers } from '../../common/values/answer.ts';
import { confirmAtStart, confirmLeads, findSuccessor, type Lead, noteLeads } from '../../data/group/lead.ts';
import { explainRights } from '../../data/group/missing-right.ts';
import { ConnectionLost } from '../../redis/index.ts';
import type { Target } from '../../redis/target/index.ts';
import { runErrors } from '../contract/errors.ts';
import { runsOf } from '../journal/records.ts';
import { otherWayTo } from '../servers/proxy/other-way.ts';
import type { Tools } from '../servers/tools.ts';

interface GroupWork {
  target: Target;
  signal: AbortSignal;
  /** The ID with which it can be continued or undone, if it is part of a run. */
  run?: string | undefined;
  onNoted?: (leads: readonly Lead[]) => Promise<void>;
}

/**
 * Does work that writes keys, and makes sure that the group has those writes. A primary that was replaced meanwhile
 * takes them all, and loses them seconds later. Throws `run/primary-changed`. `unchecked` is a sentence.
 */
export async function writeToGroup<Result>(
  { target, signal, run, onNoted }: GroupWork,
  work: () => Promise<Result>,
): Promise<{ result: Result; unchecked: string | null }> {
  const leads = await noteLeads(target, signal);
  await onNoted?.(leads);
  const atStart = await confirmAtStart(leads, target, signal);
  const { successor } = atStart;
  if (successor !== undefined)
    throw runErrors.notPossible({
      why: `${target.fact.name} is no longer the primary: its Sentinels have promoted ${successor}`,
      instead: `Use the URL of ${successor}, or that of the Sentinels.`,
    });
  const result = await work().catch(async (error: unknown) => {
    if (signal.aborted || !(isRediscueError(error) || error instanceof ConnectionLost)) throw error;
    const answer = await confirmLeads(leads, target, signal);
    if (answer.is !== 'no' || answer.successor === undefined) return explainRights(target)(error);
    throw runErrors.primaryChanged({ why: `${answer.why}`, run, failure: error.message }, { cause: error });
  });
  const answer = joinAnswers([await confirmLeads(leads, target, signal), atStart]);
  if (answer.is === 'no') throw runErrors.primaryChanged({ why: `${answer.why}`, run });
  const isKnown = answer.is === 'yes';
  return { result, unchecked: isKnown ? null : `Not checked: whether a failover would lose this (${answer.why}).` };
}

const leadsFileIn = (folder: string): string => join(folder, 'primaries.json');

/** Only the first ones: the run's target leads to those. */
async function rememberLeads(leads: readonly Lead[], folder: string): Promise<void> {
  if (leads.length === 0 || existsSync(leadsFileIn(folder))) return;
  await writeFile(leadsFileIn(folder), JSON.stringify(leads), { mode: 0o600, flush: true });
}

/** `writeToGroup` for a step of a run, which remembers the primaries. */
export const writeInRun = <Result>(
  tools: Tools,
  work: () => Promise<Result>,
): ReturnType<typeof writeToGroup<Result>> =>
  writeToGroup(
    {
      ...tools,
      // With a temporary journal, `resume` and `undo` would mean another run.
      run: dirname(tools.folder) === runsOf(tools.project) ? basename(tools.folder) : undefined,
      onNoted: (leads) => rememberLeads(leads, tools.folder),
    },
    work,
  );

/** The address of a single server doesn't follow a failover. A run that began there goes on at its successor. */
export async function followPrimary(tools: Tools): Promise<Tools> {
  const { target, folder, signal } = tools;
  if (folder === '' || target.fact.kind !== 'server') return tools;
  const [lead, ...others]: Lead[] = await readFile(leadsFileIn(folder), 'utf8')
    .then(JSON.parse)
    .catch(() => []);
  const successor = lead === undefined || others.length > 0 ? null : await findSuccessor(lead, target, signal);
  if (successor === null) return tools;
  return { ...tools, target: otherWayTo(target, 'server', [{ host: successor.host, port: successor.port }]) };
}
