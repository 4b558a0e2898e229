import { computed, signal } from '@preact/signals';
import type { Overview } from '../../../rediscue/src/watch/overview/contract.ts';
import { ask, isDemo } from './source.ts';

/** The agent says something at least this often. */
const silenceMs = 5_000;
/** Its first answer reads the history, which takes longer. */
const firstSilenceMs = 15_000;
const shownBeats = 60;

/** One second of the agent. */
export interface Beat {
  at: string;
  /** The slowest answer of a server; null: one of them gives none. */
  slowestMs: number | null;
}

/** The current overview, which the agent sends whenever it changes. Null until it has answered. */
export const overview = signal<Overview | null>(null);
/** When the agent last sent something; before that, when this page was opened. */
export const heardAt = signal<number>(Date.now());
/** The last minute, the newest last. */
export const beats = signal<readonly Beat[]>([]);
/** The present time, once a second: ages and times since are made of it. */
export const now = signal<number>(Date.now());

/** The agent no longer answers. The page shows old data. */
export const isLost = computed(
  () => !isDemo && now.value - heardAt.value > (overview.value === null ? firstSilenceMs : silenceMs),
);
/** The time that the page shows. It stops while the agent is unreachable, because an outage may have ended. */
export const shownAt = computed(() => (isLost.value ? heardAt.value : now.value));

let events: EventSource | null = null;

/** Listens until the page is closed. */
export function listen(): void {
  setInterval(() => {
    now.value = Date.now();
    // After an answer that is no stream, such as that of a proxy, a browser gives up.
    if (events?.readyState === EventSource.CLOSED && Math.round(now.value / 1_000) % 5 === 0) connect();
  }, 1_000);
  if (isDemo)
    void ask<Overview>('overview').then((recorded) => {
      overview.value = recorded;
    });
  else connect();
}

/** Connects to the agent, also instead of a connection that brings nothing. */
export function connect(): void {
  events?.close();
  events = new EventSource('/api/v1/live');
  events.addEventListener('overview', ({ data }) => {
    overview.value = JSON.parse(data);
    heardAt.value = Date.now();
  });
  events.addEventListener('beat', ({ data }) => {
    beats.value = [...beats.value, JSON.parse(data) as Beat].slice(-shownBeats);
    heardAt.value = Date.now();
  });
}
