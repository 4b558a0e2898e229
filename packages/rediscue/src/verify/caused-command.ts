import { setTimeout as sleep } from 'node:timers/promises';
import type { Watch } from './used-redis.ts';

const fewestRounds = 8;
const mostRounds = 100;
const limitMs = 5000;
/** Some requests may share one command. */
const least = 0.5;
/** How many times larger than its standard error an effect has to be. */
const clearly = 6;

/**
 * The command that servers execute because of `act`, or null. Others use them, too. So `act` is repeated, and each time
 * compared with as long a time without it: traffic of others differs by chance, and what `act` causes always comes.
 */
export async function causedCommand(watch: Watch, act: () => Promise<void>, signal: AbortSignal) {
  const gains = new Map<string, number[]>();
  const began = performance.now();
  let tookMs = 1;
  let before = (await watch.end()).counts;
  for (let round = 1; round <= mostRounds; round += 1) {
    await sleep(tookMs, undefined, { signal });
    const quiet = (await watch.end()).counts;
    const since = performance.now();
    await act();
    tookMs = performance.now() - since;
    const after = (await watch.end()).counts;
    for (const [name, count] of after) {
      const idle = (quiet.get(name) ?? 0) - (before.get(name) ?? 0);
      const earlier = gains.get(name) ?? Array.from({ length: round - 1 }, () => 0);
      gains.set(name, [...earlier, count - (quiet.get(name) ?? 0) - idle]);
    }
    before = after;
    if (round < fewestRounds) continue;
    const effects = [...gains].map(([name, values]) => ({ name, ...effectOf(values) }));
    const found = effects.find(({ mean, error }) => mean >= least && mean >= clearly * error);
    if (found !== undefined) return found.name;
    const isOpen = effects.some(({ mean, error }) => mean + clearly * error >= least);
    if (!isOpen || performance.now() - began > limitMs) break;
  }
  return null;
}

/** How many more there are on average, and the standard error of that. */
function effectOf(gains: readonly number[]): { mean: number; error: number } {
  const mean = gains.reduce((sum, gain) => sum + gain, 0) / gains.length;
  const squares = gains.reduce((sum, gain) => sum + (gain - mean) ** 2, 0);
  return { mean, error: Math.sqrt(squares / (gains.length - 1) / gains.length) };
}
