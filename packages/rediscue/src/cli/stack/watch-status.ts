import { setTimeout as sleep } from 'node:timers/promises';
import { secretsOf } from '../../stack/files/index.ts';
import { layout } from '../../stack/layout.ts';
import { LoadMeter } from '../../stack/load-meter.ts';
import { openStack } from '../../stack/open-stack.ts';
import type { Outcome, World } from '../command.ts';
import { changeLines, jsonLines, liveScreen } from './live-views.ts';
import { currentStatus } from './seen-status.ts';

const everyMs = 1000;
/** Numbers per second need two readings: the second one soon. */
const firstMs = 250;
/** More don't happen between two readings. */
const keptEvents = 100;

/** Shows the status until Ctrl-C: on a terminal in place, elsewhere a line for each change, or JSON. */
export async function watchStatus(dir: string, json: boolean, world: World): Promise<Outcome> {
  const { folder } = openStack(dir, world);
  using meter = new LoadMeter((await secretsOf(folder)).supervisor);
  const forPeople = world.stdout.isTerminal ? liveScreen : changeLines;
  using view = (json ? jsonLines : forPeople)(world);
  // After Ctrl-C, the terminal is restored before anything else happens.
  using _ = world.onInterrupt(() => view[Symbol.dispose]());
  try {
    for (let count = 0; ; count += 1) {
      const opened = openStack(dir, world);
      const seen = await currentStatus(opened, world, keptEvents);
      const load = await meter.read(opened.stack, layout(folder));
      view.show({ ...seen, load: load.filter((each) => each !== null) });
      await sleep(count === 0 ? firstMs : everyMs, undefined, { signal: world.signal });
    }
  } catch (error) {
    if (world.signal.aborted) return { status: 0, stdout: '' };
    throw error;
  }
}
