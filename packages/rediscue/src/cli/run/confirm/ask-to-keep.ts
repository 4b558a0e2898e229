import { clockTime } from '../../../common/local-time.ts';
import { until } from '../../../common/wait.ts';
import { targetOf } from '../../../run/commands/target-of-run.ts';
import { awaited } from '../../../run/confirmation.ts';
import { isHolder, runDocument } from '../../../run/document.ts';
import { Journal } from '../../../run/journal.ts';
import { holderOf, lockProject } from '../../../run/lock.ts';
import { readRun, runsOf } from '../../../run/records.ts';
import type { Outcome, World } from '../../command.ts';
import { endText } from '../end-text.ts';
import { undoRun } from '../perform.ts';
import { confirmed } from './confirm.ts';
import { settle } from './settle.ts';

const everyMs = 300;

interface Options {
  yes: boolean;
  json: boolean;
  target?: string | undefined;
}

/**
 * After a run that has to be confirmed: asks the person whether it stays, until somebody confirms it elsewhere or the
 * time is over. Without a person to ask, the command ends, and says how to confirm it.
 */
export async function askToKeep(id: string, ended: Outcome, options: Options, world: World): Promise<Outcome> {
  const runs = runsOf(world.folder);
  const stateOf = () => {
    const record = readRun(runs, id);
    return awaited(record, isHolder(record, holderOf(runs)));
  };
  const state = stateOf();
  if (state.is !== 'confirmation' || options.yes || options.json || !world.stderr.isTerminal) return ended;
  world.print(`${ended.stdout}\n`);
  const settled = new AbortController();
  const stop = new AbortController();
  const watching = until(() => stop.signal.aborted || stateOf().is !== 'confirmation', Number.POSITIVE_INFINITY, {
    everyMs,
  }).then(() => settled.abort());
  const changed = `${id} is undone at ${clockTime(state.until)}, unless you confirm it.`;
  const answer = await world.ask('Keep this change?', { changed, withdrawn: settled.signal }).finally(async () => {
    stop.abort();
    await watching;
  });
  if (answer === false) {
    const target = await targetOf(readRun(runs, id), options.target, world);
    using _ = lockProject(runs, id);
    using journal = Journal.resume(runs, id, 'undo');
    return await undoRun(journal, target, options, world);
  }
  // There is nobody to ask.
  if (answer === null && stateOf().is === 'confirmation') return { ...ended, stdout: '' };
  const record = answer ? confirmed(readRun(runs, id), world) : readRun(runs, id);
  const now = record.isConfirmed ? record : await settle(id, options.target, world);
  return { status: now.isConfirmed ? ended.status : 1, stdout: endText(runDocument(now, false), world.stdout) };
}
