import type { FactData, ProbeName } from '../../../../facts/index.ts';
import type { Endpoint, Target } from '../../../../redis/target/index.ts';
import type { ProbeContext } from '../context.ts';
import type { Peer } from './open.ts';

/**
 * Time limit for one answer of a nearby server: a little less than the second after which people give up. On a busy
 * machine a healthy server may need more.
 */
export const answerMs = 900;
/** The longest limit of a stage on a slow network. */
const slowestMs = 2500;

/** The context of every stage after connecting. */
export interface Stage {
  endpoint: Endpoint;
  target: Target;
  context: ProbeContext;
  peer: Peer;
  /**
   * The longest round trip so far: that of the connection, then of the first answer. A nearby proxy may forward to a
   * distant server.
   */
  rttMs: number;
  /** Time limit for `turns` round trips: a second, or more on a busy machine or a slow network. */
  deadline(turns: number): number;
  /** When to try other protocols with a silent server. A healthy one has answered by then. */
  hedgeMs: number;
  /** Records the fact of a stage that began at `startTick`. */
  record<K extends ProbeName>(probe: K, data: FactData<K>, startTick: number): void;
}

export function stageOf(endpoint: Endpoint, target: Target, context: ProbeContext, peer: Peer, rttMs: number): Stage {
  const stage: Stage = {
    endpoint,
    target,
    context,
    peer,
    rttMs,
    deadline: (turns) =>
      context.exactly(Math.min(slowestMs, Math.max(context.limit(answerMs), 3 * turns * stage.rttMs))),
    hedgeMs: Math.max(120, 2.5 * rttMs),
    record: (probe, data, startTick) => context.record(probe, endpoint.subject, target.fact.name, data, startTick),
  };
  return stage;
}

/** Resolves after a time, or at once when the signal is aborted. */
export function pause(ms: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const done = () => {
      clearTimeout(timer);
      signal.removeEventListener('abort', done);
      resolve();
    };
    const timer = setTimeout(done, ms);
    if (signal.aborted) done();
    else signal.addEventListener('abort', done, { once: true });
  });
}
