import { failedStart, lostServer } from '../../diagnose/judge/causes/define.ts';
import { traitsOf } from '../../diagnose/judge/causes/traits.ts';
import type { Incident } from '../store/tables/incidents.ts';
import type { Case } from './case.ts';
import type { Description } from './describe.ts';
import { detailsOf } from './details.ts';
import { unexplainedHarm } from './explains.ts';

/** Diagnoses have to name another cause for this long. The last seconds of a fault often look like another one. */
const otherCauseMs = 10_000;

/** The causes that diagnoses find in turn while a server dies and is started again. */
const stagesOfRestart: readonly string[] = [...lostServer, ...failedStart, 'process/loading'];

/** Decides when people get another cause than the one in their message. Nothing else changes its words. */
export class LaterCauses {
  /** By incident: the other cause, and when a diagnosis first named it. */
  readonly #others = new Map<string, { cause: string | null; since: number }>();

  /** Whether a cause waits for a second diagnosis. */
  has(key: string): boolean {
    return this.#others.has(key);
  }

  forget(key: string): void {
    this.#others.delete(key);
  }

  /** `diagnosedAt`: when the diagnosis began that the description is from. */
  isNews(sent: Incident, each: Case, { cause, hasRoot, finding }: Description, diagnosedAt: number): boolean {
    const before = this.#others.get(sent.key);
    this.#others.delete(sent.key);
    if (cause === sent.cause)
      return traitsOf(cause).isNewsIfChanged === true && differ(detailsOf(sent).finding, finding);
    if (!hasRoot) return false;
    if (sent.cause === unexplainedHarm) return true;
    if (each.rule === null) return false;
    // What is left after a repair didn't cause the outage.
    if (each.isGone || (sent.wake === 'page' && each.wake !== 'page' && cause === each.cause)) return false;
    // The message had no cause, or only that of its rule.
    if (sent.cause === null || (!each.isSymptom && sent.cause === each.cause)) return true;
    if (stagesOfRestart.includes(cause ?? '') && !wasAnswering(sent.cause)) return false;
    const since = before?.cause === cause ? before.since : diagnosedAt;
    if (diagnosedAt - since >= otherCauseMs) return true;
    this.#others.set(sent.key, { cause, since });
    return false;
  }
}

/** By the last parts of two keys: the same finding on another server is no news. */
const differ = (one?: string | null, other?: string | null): boolean =>
  !!one && !!other && one.split(' | ').at(-1) !== other.split(' | ').at(-1);

/** If a server with such a fault dies, that is a second fault. */
const wasAnswering = (cause: string): boolean =>
  /^(?:auth|tls|memory|latency)\/|^network\/connection-|^persistence\/(?:disk-full|writes-blocked)$/.test(cause) ||
  ['process/unresponsive', 'process/busy-script'].includes(cause);
