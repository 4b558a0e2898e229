import { setTimeout as sleep } from 'node:timers/promises';
import type { Engine } from './engine.ts';
import type { InspectedContainer } from './inspect.ts';

const failsWithinMs = 1500;
const pollMs = 100;

/**
 * A server that fails at each start counts as running for a moment, and may even answer. So one that its engine has
 * just restarted is watched until it has stopped, or has lasted.
 */
export async function settled(
  engine: Pick<Engine, 'inspect'>,
  container: InspectedContainer,
  now: () => number,
  signal: AbortSignal,
): Promise<InspectedContainer> {
  // The engine's clock may be ahead.
  const isJustRestarted = ({ entry: { state, restartCount, startedAt } }: InspectedContainer) =>
    state === 'running' && restartCount > 0 && Math.abs(now() - Date.parse(startedAt ?? '')) < failsWithinMs;
  let last = container;
  for (let ms = 0; ms < failsWithinMs && isJustRestarted(last) && !signal.aborted; ms += pollMs) {
    await sleep(pollMs);
    last = (await engine.inspect(last.entry.id, signal, { isFresh: true })) ?? last;
  }
  return last;
}
