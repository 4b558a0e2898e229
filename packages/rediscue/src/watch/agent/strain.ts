import { thresholds } from '../../diagnose/judge/causes/thresholds.ts';
import type { ProbeResult } from '../probes/server-probe.ts';
import type { Member } from './members.ts';

/** How Redis refuses writes. In a script or a transaction, some of these refusals are counted as ERR. */
const refusals = ['OOM', 'NOREPLICAS', 'NOPERM', 'READONLY', 'ERR'];
const cpuSeconds = ['redis_cpu_user_main_thread_seconds_total', 'redis_cpu_sys_main_thread_seconds_total'];
/** A symptom counts when at least two probes have seen it for this long. */
const minDurationMs = 2_500;
/** A symptom that returns within this time has the same cause. Diagnoses cost much more than probes. */
const sameReasonMs = 60_000;

interface Sign {
  /** Null: the last probe didn't see it. */
  since: number | null;
  isLasting: boolean;
  lastedAt: number;
}

/** Notices a server that answers, but whose clients get errors or have to wait. Only a diagnosis can say why. */
export class Strain {
  readonly #signs = new WeakMap<Member, Map<string, Sign>>();

  /** Whether a symptom has just become persistent, for the first time in a while. */
  isNew(member: Member, before: ProbeResult | null): boolean {
    const { last } = member;
    if (before === null || last === null || last.role === 'sentinel') return false;
    const signs = this.#signs.getOrInsert(member, new Map<string, Sign>());
    const seen = signsBetween(before, last);
    for (const [name, sign] of signs) if (!seen.includes(name)) Object.assign(sign, { since: null, isLasting: false });
    let isNew = false;
    for (const name of seen) {
      const { since = null, lastedAt = Number.NEGATIVE_INFINITY } = signs.get(name) ?? {};
      const isLasting = since !== null && last.at - since >= minDurationMs;
      isNew ||= isLasting && Math.abs(last.at - lastedAt) >= sameReasonMs;
      signs.set(name, { since: since ?? before.at, isLasting, lastedAt: isLasting ? last.at : lastedAt });
    }
    return isNew;
  }

  /** Whether its clients keep getting errors. */
  hasErrors(member: Member | undefined): boolean {
    const signs = member && this.#signs.get(member);
    return refusals.some((name) => signs?.get(name)?.isLasting);
  }
}

function signsBetween(before: ProbeResult, last: ProbeResult): string[] {
  const seconds = (last.at - before.at) / 1000;
  if (!before.isUp || !last.isUp || seconds <= 0) return [];
  const [then, now] = [countersOf(before), countersOf(last)];
  const perSecond = (name: string) => ((now.get(name) ?? 0) - (then.get(name) ?? 0)) / seconds;
  const isBusy = perSecond('cpu') >= thresholds.mainThreadShare || (last.latencyMs ?? 0) >= thresholds.stallMs;
  return [...refusals.filter((name) => perSecond(name) >= 0.5), ...(isBusy ? ['busy'] : [])];
}

function countersOf({ samples }: ProbeResult): Map<string, number> {
  const counters = new Map<string, number>();
  for (const { name, labels, value } of samples) {
    if (name === 'redis_errors_total') counters.set(labels?.err ?? '', value);
    else if (cpuSeconds.includes(name)) counters.set('cpu', (counters.get('cpu') ?? 0) + value);
  }
  return counters;
}
