/**
 * What a server does at its next start can't be known, so every step that starts one goes through here: it keeps the
 * data, reads the server (`read-before.ts`), and compares it afterwards (`compare.ts`). `run/restart/` makes the
 * copies, carries over what was only in memory, and refuses a start that is known to do harm.
 */

import { runErrors } from '../../contract/errors.ts';
import { noVerdict, type Verdict } from '../../harms/verdict.ts';
import type { Journal } from '../../journal/journal.ts';
import { bind, lossOf } from '../../operations/bind.ts';
import type { Operation, Way } from '../../plan/operation.ts';
import type { PlannedStart } from '../../plan/start.ts';
import { beforeFile, nothingKnown } from '../../restart/before.ts';
import { logBefore, withServersReason } from '../../restart/failed-start.ts';
import { Keeper, saveForStart } from '../../restart/keep.ts';
import { isRefusedLogin } from '../../restart/login.ts';
import { refuseSecondServer } from '../../restart/other-server.ts';
import { savedLive } from '../../runners/processes/live-settings.ts';
import { answers, isListening, runs } from '../../servers/answers.ts';
import { primaryOf } from '../../servers/role.ts';
import type { Tools } from '../../servers/tools.ts';
import { NotCopied } from '../save-first.ts';
import { compare } from './compare.ts';
import { readServer } from './read-before.ts';

/** One step of a run, one way. */
export interface StepOfRun {
  journal: Journal;
  index: number;
  way: Way;
  tools: Tools;
}

export const operationOf = ({ journal, index }: StepOfRun): Operation => journal.record.operations[index] as Operation;
const startOf = (step: StepOfRun): PlannedStart | undefined => lossOf(operationOf(step), step.way).start;

/** The command that does this step although it may lose data. */
export const waiverOf = ({ way, journal }: StepOfRun): string =>
  `rediscue ${way === 'do' ? 'run resume' : 'undo'} ${journal.record.id} --accept-data-loss`;

/** Does the work of a step. If that starts a server, its data is kept first. Then call `compareStart`. */
export async function keepingData<Result>(step: StepOfRun, work: () => Promise<Result>): Promise<Result> {
  const { index, way, tools } = step;
  const start = startOf(step);
  if (start === undefined) return work();
  const { server, running } = start;
  const file = beforeFile(tools.folder, index, way);
  const earlier = file.read();
  // An interrupted step may have stopped or started it already. Then what it has kept counts.
  const isAhead = way === 'undo' || (await bind(operationOf(step), tools).observe?.())?.is !== 'after';
  const at = running && isAhead && (await canAsk(server, step)) ? await tools.server(server) : null;
  if (!isAhead || (running && at === null))
    return withServersReason(start, await logBefore(start, earlier?.live ?? null), tools, work);

  // One that listens is the server itself, which the step stops first.
  if (at === null && !(await isListening(server, tools))) await refuseSecondServer(start, tools);
  const before = at === null ? nothingKnown() : await readServer(at, tools);
  // The first attempt may have changed settings, to make the server save.
  if (earlier?.live && earlier.runId === before.runId)
    Object.assign(before, { live: earlier.live, byHand: earlier.byHand });
  before.log = await logBefore(start, before.live);
  file.write(before);
  try {
    await using keeper = new Keeper(start, before, tools);
    if (at === null) await keeper.keepFiles();
    else if (running?.data !== 'saved') {
      // A replica's primary has its keys, or the engine has saved them.
      if ((await primaryOf(at)) !== null) await saveForStart(start, at, tools);
      else await (before.live === null ? keeper.keepMemory(at) : keeper.keepPrimary(at, before.live));
    }
    // A dead server is the emergency, and is started anyway.
    const isAccepted = tools.acceptsDataLoss || start.mayDelete === true;
    if (keeper.whyNotCopied !== null && !isAccepted && (at !== null || (await isListening(server, tools))))
      throw new NotCopied(
        `${server} wasn't restarted, because no copy of its data can be saved: ${keeper.whyNotCopied}`,
        waiverOf(step),
      );
    file.write(before);
    return await withServersReason(start, before.log, tools, work);
  } catch (error) {
    if (running || !isRefusedLogin(error)) throw error;
    throw runErrors.notPossible({
      why: `${server} runs, but refuses your app. Its user or password may have been only in memory`,
      instead: 'Set REDIS_ADMIN_URL to a user that its configuration has, and see what is missing: rediscue diagnose',
    });
  } finally {
    file.write(before);
  }
}

/** An undo also has to work on a server that the step has made unusable. */
const canAsk = (server: string, { way, tools }: StepOfRun): Promise<boolean> =>
  way === 'do' ? runs(server, tools) : answers(server, tools);

/** What differs since a step has started its server. It compares once, and remembers the result. */
export async function compareStart(step: StepOfRun): Promise<Verdict> {
  const { journal, index, way, tools } = step;
  const start = startOf(step);
  if (start === undefined) return noVerdict;
  const file = beforeFile(tools.folder, index, way);
  const kept = file.read();
  if (kept?.verdict) return kept.verdict;
  if (kept === null && (way === 'undo' || journal.record.steps[index]?.state === 'done')) return noVerdict;
  // An earlier release has begun this step.
  const before = kept ?? { ...nothingKnown(), live: savedLive(start.server, 'before', tools) };
  const original = (way === 'undo' && beforeFile(tools.folder, index, 'do').read()?.live) || undefined;
  const verdict = await withServersReason(start, before.log, tools, () =>
    compare(start, before, journal, tools, original),
  );
  // With other credentials, an undo can still compare.
  file.write({ ...before, verdict: (await answers(start.server, tools)) ? verdict : null });
  return verdict;
}

/** Undoes a step. If it has restarted a server and was interrupted then, nobody has compared that yet. */
export async function undoingStart<Result>(
  step: StepOfRun,
  work: () => Promise<Result>,
): Promise<{ result: Result; verdict: Verdict }> {
  const { index, tools } = step;
  const forward: StepOfRun = { ...step, way: 'do' };
  const [start, before] = [startOf(forward), beforeFile(tools.folder, index, 'do').read()];
  if (startOf(step) || !start?.running || before === null || before.verdict !== null)
    return { result: await keepingData(step, work), verdict: await compareStart(step) };
  const isRestarted = async () => (await bind(operationOf(step), tools).observe?.())?.is === 'after';
  // The undo needs our user, and its settings may hide what the server has loaded.
  if (await isRestarted()) return { verdict: await compareStart(forward), result: await work() };
  return { result: await work(), verdict: (await isRestarted()) ? await compareStart(forward) : noVerdict };
}
