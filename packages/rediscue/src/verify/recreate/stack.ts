import { CheckFailed } from '../../redis/checks/check.ts';
import { takeDown, untilUp } from '../../stack/await.ts';
import type { Stack } from '../../stack/stack.ts';
import { writeWanted } from '../../stack/wanted.ts';

/** Servers may need long to save their data. */
const downMs = 180_000;
const upMs = 60_000;

/** Stops all its servers, like `rediscue down`, and starts them from their files. An interruption waits for its end. */
export async function restartStack({ folder, stack }: { folder: string; stack: Stack }): Promise<string> {
  const signal = AbortSignal.timeout(downMs + upMs);
  const left = await takeDown(folder, stack, { signal });
  writeWanted(folder, { state: 'up' });
  if (left.length > 0) throw new CheckFailed(`These servers of your stack don't stop: ${left.join(', ')}.`);
  const started = await untilUp(folder, stack, { signal, timeoutMs: upMs });
  if (started.isUp) return 'All servers of your stack were stopped and started again.';
  throw new CheckFailed(`Your stack isn't healthy after a restart: ${started.why}.`, 'rediscue status');
}
