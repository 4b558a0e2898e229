import { setTimeout as sleep } from 'node:timers/promises';
import type { CommandCounter } from './used-redis.ts';

const minRounds = 8;
const maxRounds = 100;
const limitMs = 5000;
/** Some requests may share one command. */
const minEffect = 0.5;
/** How many times larger than its standard error an effect has to be. */
const minStandardErrors = 6;

/**
 * The command that servers execute because of `act`, or null. Other clients send commands too, so `act` is repeated and
 * each round is compared with an equally long idle time. Other traffic varies at random; the effect of `act` doesn't.
 */
export async function causedCommand(watch: CommandCounter, act: () => Promise<void>, signal: AbortSignal) {
  const gains = new Map<string, number[]>();
  const began = performance.now();
  let tookMs = 1;
  let before = (await watch.end()).counts;
  for (let round = 1; round <= maxRounds; round += 1) {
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
    if (round < minRounds) continue;
    const effects = [...gains].map(([name, values]) => ({ name, ...effectOf(values) }));
    const found = effects.find(({ mean, error }) => mean >= minEffect && mean >= minStandardErrors * error);
    if (found !== undefined) return found.name;
    const isOpen = effects.some(({ mean, error }) => mean + minStandardErrors * error >= minEffect);
    if (!isOpen || performance.now() - began > limitMs) break;
  }
  return null;
}

/** The mean number of extra commands, and its standard error. */
function effectOf(gains: readonly number[]): { mean: number; error: number } {
  const mean = gains.reduce((sum, gain) => sum + gain, 0) / gains.length;
  const squares = gains.reduce((sum, gain) => sum + (gain - mean) ** 2, 0);
  return { mean, error: Math.sqrt(squares / (gains.length - 1) / gains.length) };
}
