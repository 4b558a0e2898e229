import type { Incident } from '../store/tables/incidents.ts';
import { growth, type Reading } from './reading.ts';

/** A time in which writes to a group failed. `kind` is `down`, `stalled`, or the error that refused them. */
interface Span {
  kind: string;
  from: number;
  /** Null while it lasts. */
  to: number | null;
}

/** The alert rules that a primary's failure sets off. */
export const outageRules: ReadonlySet<string | null> = new Set(['unavailable', 'host-down', 'cluster-broken']);
/** Errors that refuse writes, and the causes that they belong to. */
const refusals: Readonly<Record<string, RegExp>> = {
  // Inside a script, Redis counts a denied command as ERR.
  ERR: /^auth\/(?:command|key)-denied/,
  OOM: /^memory\/full/,
  MISCONF: /^persistence\//,
  NOREPLICAS: /^replication\/not-enough-replicas/,
  READONLY: /^replication\/write-to-replica/,
  NOPERM: /^auth\/(?:command|key)-denied/,
  CLUSTERDOWN: /^cluster\//,
};
const stallCauses = /^(?:latency\/(?:slow-command|busy-command|cpu-saturated|stall)|process\/unresponsive)/;
/** One probe that gets through between two that don't is not the end of an outage. */
const lullMs = 2_500;
/** Refusals that are this close together are one outage. */
const denseMs = 3_000;
/** The same if nothing was written between them. */
const sparseMs = 70_000;
/** An alert begins a little after the outage that it is about, which may be over by then. */
const noticedMs = 5_000;
const minOutageMs = 1_000;
const maxSpans = 500;

/** When writes to one group failed. */
export class Outages {
  readonly #spans: Span[] = [];
  /** By server and error: the last span, and the server's count of changes at its end. */
  readonly #refused = new Map<string, { span: Span; changes: number | null }>();

  /** `time` is kept, so that it can get its end later. */
  down(time: Pick<Span, 'from' | 'to'>): void {
    this.#add(Object.assign(time, { kind: 'down' }));
  }

  /** A primary gave no answer for this time. Short waits don't count. */
  stalled(from: number, to: number): void {
    if (to - from < minOutageMs) return;
    const last = this.#spans.findLast(({ kind }) => kind === 'stalled');
    if (last?.to == null || from - last.to > lullMs || to < last.from) this.#add({ kind: 'stalled', from, to });
    else Object.assign(last, { from: Math.min(last.from, from), to: Math.max(last.to, to) });
  }

  /** Two readings of one run of a server. */
  hear(instance: string, before: Reading, now: Reading): void {
    for (const [kind, count] of now.errors) {
      if (!Object.hasOwn(refusals, kind) || growth(before.errors.get(kind), count) === 0) continue;
      // Applications get ERR for many reasons.
      if (kind === 'ERR' && (now.unsavedChanges === null || now.unsavedChanges !== before.unsavedChanges)) continue;
      const at = (before.at + now.at) / 2;
      const last = this.#refused.get(`${instance} ${kind}`);
      const gapMs = before.at - (last?.span.to ?? Number.NEGATIVE_INFINITY);
      const isSame = gapMs <= Math.max(now.at - before.at, last?.changes === now.unsavedChanges ? sparseMs : denseMs);
      const span = last && isSame ? last.span : this.#add({ kind, from: at, to: at });
      span.to = at;
      this.#refused.set(`${instance} ${kind}`, { span, changes: now.unsavedChanges });
    }
  }

  /** For how long writes failed because of an incident, in ms. Null: no write was seen to fail. */
  during({ rule, cause, opened, resolved }: Incident, now: number): number | null {
    const isDown = outageRules.has(rule);
    const isOf = ({ kind }: Span): boolean => {
      if (kind === 'stalled') return isDown || stallCauses.test(cause ?? '');
      return kind === 'down' ? isDown : refusals[kind]?.test(cause ?? '') === true;
    };
    const spans = this.#spans
      .filter((span) => isOf(span) && span.from <= (resolved ?? now) && (span.to ?? now) >= opened - noticedMs)
      .toSorted((one, other) => one.from - other.from);
    let [total, end] = [0, 0];
    for (const { from, to } of spans) {
      total += Math.max(0, (to ?? now) - Math.max(from, end));
      end = Math.max(end, to ?? now);
    }
    return total < minOutageMs ? null : Math.round(total);
  }

  #add(span: Span): Span {
    if (this.#spans.push(span) > maxSpans) this.#spans.shift();
    return span;
  }
}
