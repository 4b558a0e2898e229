import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { App } from './app.ts';
import { infoOf } from './connect.ts';
import type { Stage } from './stage.ts';

/** Resolves when it is time to interrupt a command, or once `isOver`. */
export type Cue = (isOver: () => boolean) => Promise<void>;

/** The lines of all journals of a project. */
function journalLines(folder: string): string[] {
  const runs = join(folder, '.rediscue/runs');
  const files = existsSync(runs) ? readdirSync(runs).map((id) => join(runs, id, 'journal.jsonl')) : [];
  return files
    .flatMap((file) => (existsSync(file) ? readFileSync(file, 'utf8').split('\n').slice(0, -1) : []))
    .filter(Boolean);
}

/** After any new line of a journal, and some time more. Before the first line, a run changes nothing. */
export function afterJournalLine({ folder }: Stage, random: (below: number) => number): Cue {
  const earlier = new Set(journalLines(folder));
  // Most steps take some milliseconds, and a few take seconds.
  const [place, moreMs] = [random(1000) / 1000, (random(1000) / 1000) ** 6 * 1000];
  return async (isOver) => {
    for (; !isOver(); await sleep(2)) {
      const lines = journalLines(folder);
      const added = lines.filter((line) => !earlier.has(line));
      // The first line of a run lists its steps. Each of them writes two more, and one when it is undone.
      const steps = (from: string[]) => from.flatMap((line) => JSON.parse(line).operations ?? []).length;
      const expected = steps(added) > 0 ? 2 * steps(added) : steps(lines);
      if (added.length > Math.floor(place * expected)) return await sleep(moreMs);
    }
  };
}

/** Once the command has written or deleted some hundred keys. */
export async function amidKeys(stage: Stage, app: App, random: (below: number) => number): Promise<Cue> {
  const primaries = await stage.primaries();
  const written = async () => {
    const stats = await stage.send(primaries, 'INFO', 'commandstats');
    const calls = stats.join('').matchAll(/^cmdstat_(?:restore|unlink|del|p?expire(?:at)?|persist|set):calls=(\d+)/gm);
    const keys = await Promise.all(primaries.map(async (server) => (await stage.on(server, infoOf)).db0));
    const counts = keys.map((line) => Number(/keys=(\d+)/.exec(line ?? '')?.[1] ?? 0));
    return { calls: sum([...calls].map(([, count]) => Number(count))), keys: sum(counts), byApp: app.writes };
  };
  const [before, enough] = [await written(), 100 + random(1000)];
  return async (isOver) => {
    for (; !isOver(); await sleep(20)) {
      const now = await written().catch(() => before);
      const changed = Math.max(now.calls - before.calls, Math.abs(now.keys - before.keys));
      if (changed - (now.byApp - before.byApp) > enough) return;
    }
  };
}

/** Sends a signal to Rediscue, if it still runs. On the machine of a container engine, it is a child of `pid`. */
export function interrupt({ machine }: Stage, pid: number, signal: NodeJS.Signals): void {
  try {
    const own = machine === null ? pid : Number.parseInt(readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8'), 10);
    process.kill(own, signal);
  } catch {
    // It has just exited.
  }
}

const sum = (numbers: readonly number[]): number => numbers.reduce((all, each) => all + each, 0);

/** When a terminal closes, its job and all children get SIGHUP: from the shell, and from the system. */
export async function hangUp(stage: Stage, pid: number): Promise<void> {
  const job = stage.machine === null ? -pid : pid;
  interrupt(stage, job, 'SIGHUP');
  await sleep(5);
  interrupt(stage, job, 'SIGHUP');
}
