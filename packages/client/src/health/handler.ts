import { setTimeout as sleep } from 'node:timers/promises';
import { refusalsOf } from '../blocks/refusals.ts';
import { stateIfStarted } from '../breaker/index.ts';
import type { ClientAdapter } from '../clients/adapter.ts';
import { adapterOf, type RedisClient } from '../clients/index.ts';
import { unsupportedParts } from '../clients/unsupported.ts';
import { faultWith } from '../faults/causes.ts';
import { type Limits, ProbeFailure, type StepTime } from '../ready/attempt.ts';
import { checkClient } from '../ready/check.ts';
import { subjectFor } from '../ready/explain.ts';
import { probe } from '../ready/probe.ts';
import { type Answer, type Handler, handlerOf } from './http.ts';

export type { Handler as HealthHandler } from './http.ts';

export interface HealthOptions {
  /** Whether the application works without Redis: 200 with the status `degraded` then, instead of 503. */
  policy?: 'required' | 'degraded';
  /** How long an answer may take. Default: 800, as a probe of Kubernetes waits for one second. */
  limitMs?: number;
  /** Whether the application writes (default). The test writes one key, which expires after five seconds. */
  write?: boolean;
}

const headers = { 'content-type': 'application/json', 'cache-control': 'no-store' };

/** Answers whether the application can use Redis, and why not. Requests that come at the same time share one check. */
export function health(client: RedisClient, options: HealthOptions = {}): Handler {
  let running: Promise<Answer> | undefined;
  return handlerOf(() => {
    running ??= answer(client, options).finally(() => {
      running = undefined;
    });
    return running;
  });
}

/** One command of the client. Only if that fails or is slow, the server is asked for the reason. */
async function checkHealth(adapter: ClientAdapter, limitMs: number, isWriting: boolean): Promise<readonly StepTime[]> {
  const until = performance.now() + limitMs;
  const limits = (share: number): Limits => ({ until: until - (1 - share) * limitMs, pingLimitMs: limitMs });
  // The reason must come before the client's own command is given up.
  const findReason = () => probe(adapter.settings, limits(0.85), isWriting);
  // Commands would only wait in the queue of the client.
  if (!adapter.isReady) {
    const steps = await findReason();
    throw new ProbeFailure(faultWith('app/never-connected', 'ping', subjectFor(adapter.settings)), steps);
  }
  const own = checkClient(adapter, limits(1), isWriting);
  const isSlow = sleep(limitMs / 4, true, { ref: false });
  const early = await Promise.race([own.catch((failed: ProbeFailure) => failed), isSlow]);
  if (early instanceof ProbeFailure) {
    if (early.fault.code === 'app/never-connected') await findReason();
    throw early;
  }
  return early === true ? Promise.race([own, findReason().then(() => own)]) : own;
}

async function answer(client: RedisClient, { policy, limitMs = 800, write = true }: HealthOptions): Promise<Answer> {
  try {
    // The test of the client uses a key of its own, which says nothing about the keys and commands of the blocks.
    const refused = refusalsOf(client).current(limitMs);
    const steps = await checkHealth(adapterOf(client), limitMs, write);
    const refusal = await refused;
    if (refusal) throw new ProbeFailure(refusal, steps);
    const body = { status: 'ok', checks: { redis: { status: 'up', ms: steps.at(-1)?.ms } }, ...faultsOf(client) };
    return { status: 200, body: JSON.stringify(body), headers };
  } catch (error) {
    const { code, step, publicCause: message, fix } = (error as ProbeFailure).fault;
    const isDegraded = policy === 'degraded';
    const { breaker, since } = stateIfStarted(client) ?? {};
    const redis = { status: 'down', code, step, message, fix, breaker, since };
    const body = { status: isDegraded ? 'degraded' : 'unavailable', checks: { redis }, ...faultsOf(client) };
    return { status: isDegraded ? 200 : 503, body: JSON.stringify(body), headers };
  }
}

/** They don't change the status: the application works, only with less protection. */
function faultsOf(client: RedisClient): { faults?: { code: string; message: string; fix: string }[] } {
  const faults = unsupportedParts(client).map(({ code, publicCause: message, fix }) => ({ code, message, fix }));
  return faults.length > 0 ? { faults } : {};
}
