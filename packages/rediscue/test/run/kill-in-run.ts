import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { World } from '../../../../testbed/index.ts';
import { type Run, rediscue } from '../run.ts';

/** Those with a journal. */
const runsIn = (folder: string): string[] => {
  const runs = join(folder, '.rediscue/runs');
  return existsSync(runs) ? readdirSync(runs).filter((name) => linesOf(folder, name).length > 0) : [];
};

/** The whole lines of a journal. */
function linesOf(folder: string, id: string): string[] {
  const file = join(folder, '.rediscue/runs', id, 'journal.jsonl');
  return existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : [];
}

/** A small generator, so that a failure can be repeated by its seed. */
export function randomFrom(start: number): () => number {
  let state = start;
  return () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
}

interface Killed extends Run {
  isKilled: boolean;
  /** `after line 5 of its journal, and 12 ms`. */
  when: string;
}

/**
 * Calls a command that changes servers, and kills it at a random moment: after any line of its journal, and some time
 * more. Before the first line, it changes nothing.
 */
export async function killedInRun(
  world: World,
  argv: readonly string[],
  { random, ...options }: { folder: string; environment: Record<string, string>; random: () => number },
): Promise<Killed> {
  const { folder } = options;
  const earlier = new Set(runsIn(folder));
  const place = random();
  // Most steps take some milliseconds, and a few take seconds.
  const moreMs = random() ** 4 * 1000;
  let line = 0;
  const run = rediscue(world, argv, {
    ...options,
    during: async (pid) => {
      const id = await polled(
        () => runsIn(folder).find((name) => !earlier.has(name)),
        () => !isAlive(pid),
      );
      if (id === undefined) return;
      // Its first line lists the steps. Each of them writes two more.
      const steps: unknown[] = JSON.parse(linesOf(folder, id)[0] ?? '').operations;
      line = 1 + Math.floor(place * 2 * steps.length);
      await polled(
        () => linesOf(folder, id).length >= line || undefined,
        () => !isAlive(pid),
      );
      await sleep(moreMs);
      if (isAlive(pid)) process.kill(pid, 'SIGKILL');
    },
  });
  const ended = await run;
  const when = `after line ${line} of its journal, and ${Math.round(moreMs)} ms`;
  return { ...ended, isKilled: ended.status === null, when };
}

async function polled<Value>(value: () => Value | undefined, isOver: () => boolean): Promise<Value | undefined> {
  for (;;) {
    const found = value();
    if (found !== undefined || isOver()) return found;
    await sleep(2);
  }
}

function isAlive(pid: number): boolean {
  try {
    // A process that has ended stays known until somebody asks for its status.
    return readFileSync(`/proc/${pid}/stat`, 'latin1').split(') ').at(-1)?.[0] !== 'Z';
  } catch {
    return false;
  }
}
