import { World } from '../../../../testbed/index.ts';
import { App } from './app.ts';
import { within } from './connect.ts';
import { Judge } from './judge.ts';
import { startNeighbour } from './neighbour.ts';
import { Operator } from './operator.ts';
import { Outcome } from './outcome.ts';
import { watchReach } from './reach.ts';
import type { Stage } from './stage.ts';
import { Terminal } from './terminal.ts';
import { generatorOf, prepare, stageOf, type Trial, wholeCourse } from './trial.ts';

export interface Result extends Pick<Outcome, 'verdict' | 'problems' | 'events' | 'refusals'> {
  /** Each command with what it printed. */
  transcript: string;
  writes: number;
}

/** Less than a test may take, so that it can show the commands. */
const longestMs = 280_000;
const bulkCarts = 6000;

/** Makes one change while an app writes, and compares keys, settings and users after each thing that happens to it. */
export async function checkChange(trial: Trial): Promise<Result> {
  await using world = new World();
  const stage = await stageOf(world, trial);
  await using app = new App(() => stage.connectApp(), generatorOf(trial, 1), trial.scene.isBulk && bulkCarts);
  const [terminal, outcome] = [new Terminal(stage, trial.program), new Outcome()];
  await within(longestMs, play(trial, stage, app, terminal, outcome)).catch((error: unknown) =>
    outcome.fail('harm', `The check couldn't go on: ${String(error)}`),
  );
  const { verdict, problems, events, refusals } = outcome;
  const starts = (stage.started.commands ?? []).map((command) => `$ ${command}\n`).join('');
  return {
    verdict,
    problems,
    events,
    refusals,
    transcript: starts + terminal.transcript + failoversIn(stage),
    writes: app.writes,
  };
}

async function play(trial: Trial, stage: Stage, app: App, terminal: Terminal, outcome: Outcome): Promise<void> {
  const { scene, traits, control } = trial;
  const { restartsFirst, undo } = wholeCourse(trial);
  const operator = new Operator(trial, stage, app, terminal, outcome);
  const judge = new Judge(trial, stage, app, terminal, outcome);
  await prepare(trial, app, operator.props);
  // It starts after the scene's own edits of the files.
  const checkNeighbour = await startNeighbour(stage, outcome);
  await judge.afterSetUp();
  terminal.afterEach = watchReach(stage, outcome);
  await scene.outage?.(operator.props);
  app.start();

  const change = await operator.change();
  judge.expectNoFalseAlarm(change);
  if (!terminal.hasFenced) await scene.afterwards?.(operator.props);
  await checkNeighbour?.();
  if (traits && scene.outage && !(await judge.isOutageOver(change))) return;
  const changed = await judge.afterChange(change);
  if (changed !== null && (restartsFirst || undo === null)) await judge.restart(changed, change);
  if (undo === null) return;

  const undone = await operator.undo(undo);
  const seen = await judge.afterUndo(undone, change.text);
  judge.expectNoFalseAlarm(undone);
  await checkNeighbour?.();
  // What was unsaved before the change is unsaved again.
  const unsaved = [...stage.setByHand, ...(control?.changed ?? [])];
  const text = (undone.status === 0 ? '' : change.text) + undone.text + (undone.ofStart ?? '');
  await judge.restart(seen, { ...undone, text }, unsaved);
}

/** What the Sentinels have done. */
function failoversIn({ sentinels }: Stage): string {
  const events = / [+-](?:switch-master|try-failover|failover-(?:end|abort)|[os]down|convert-to|fix-slave|tilt).*/;
  const lines = sentinels.flatMap((sentinel) =>
    sentinel
      .log()
      .split('\n')
      .flatMap((line) =>
        events.test(line) ? `${line.split(' ').slice(4).join(' ')} (Sentinel ${sentinel.port})\n` : [],
      ),
  );
  return lines.toSorted().join('');
}
