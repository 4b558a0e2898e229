import { setTimeout as sleep } from 'node:timers/promises';
import type { ClientAdapter } from '../clients/adapter.ts';
import { faultWith } from '../faults/causes.ts';
import { Failed, type Limits, type StepTime } from '../ready/attempt.ts';
import { checkClient } from '../ready/check.ts';
import { subjectFor } from '../ready/explain.ts';
import { probe } from '../ready/probe.ts';

/** One command of the client. Only if that fails or is slow, the server is asked for the reason. */
export async function checkHealth(
  adapter: ClientAdapter,
  limitMs: number,
  isWriting: boolean,
): Promise<readonly StepTime[]> {
  const until = performance.now() + limitMs;
  const limits = (share: number): Limits => ({ until: until - (1 - share) * limitMs, pingLimitMs: limitMs });
  // The reason must come before the client's own command is given up.
  const findReason = () => probe(adapter.settings, limits(0.85), isWriting);
  // Commands would only wait in the queue of the client.
  if (!adapter.isReady) {
    const steps = await findReason();
    throw new Failed(faultWith('app/never-connected', 'ping', subjectFor(adapter.settings)), steps);
  }
  const own = checkClient(adapter, limits(1), isWriting);
  const isSlow = sleep(limitMs / 4, true, { ref: false });
  const early = await Promise.race([own.catch((failed: Failed) => failed), isSlow]);
  if (early instanceof Failed) {
    if (early.fault.code === 'app/never-connected') await findReason();
    throw early;
  }
  return early === true ? Promise.race([own, findReason().then(() => own)]) : own;
}
