import type { Entry } from './entry.ts';
import { isCounter } from './info-counters.ts';
import { recoveryIn } from './recovery.ts';
import { namesRedis } from './service.ts';

export interface UnknownError {
  text: string;
  at: string | null;
  line: number | null;
  namesRedis: boolean;
}

/** `failover` and `errors=0` are no errors. */
export const errorWords = /(?:error|exception)\b|\b(?:fatal|panic|failed|ERR|cannot|can't|unable)\b/i;
/** Apps that hide their client's error still say what they use Redis for. */
const ofDependency = /cache|queue|session|broker|backend|store|connect/i;
const request = /\b(?:GET|POST|PUT|PATCH|DELETE|HEAD) \/\S*/;

type Kept = { text: string; time: Entry['time']; index: number };

/** Keeps the last error that fits no row, unless the app has clearly gone on. */
export class LastUnknown {
  #ofRedis: Kept | null = null;
  #other: Kept | null = null;

  take(entry: Entry, text: string, time: Entry['time']): void {
    if (entry.format === 'server' || text === '') return;
    if (errorWords.test(text) && !isCounter(text) && errorWords.test(text.replace(request, ''))) {
      const kept = { text, time, index: entry.index };
      if (namesRedis(text)) this.#ofRedis = kept;
      else this.#other = kept;
    } else if (this.found && recoveryIn(entry)?.('redis') === 'recovered') [this.#ofRedis, this.#other] = [null, null];
    else if (this.#other && !ofDependency.test(this.#other.text)) this.#other = null;
  }

  get found(): Kept | null {
    return this.#ofRedis ?? this.#other;
  }
}
