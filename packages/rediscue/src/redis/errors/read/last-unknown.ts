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
/** The path of a request, and a count of none. */
const harmless = new RegExp(
  /\b(?:GET|POST|PUT|PATCH|DELETE|HEAD) \/\S*|/.source +
    /\b(?:0|no|without) (?:error|failed)|(?:error|failed)"?[=:] ?(?:0|null|nil|false)\b/.source,
  'gi',
);
const ofLowLevel = /^.{0,60}?(?:\b(?:INFO|DEBUG|TRACE|NOTICE)\b|\[(?:info|debug)\]|level=(?:info|debug))/;

const isError = (text: string): boolean =>
  errorWords.test(text) && !isCounter(text) && !ofLowLevel.test(text) && errorWords.test(text.replace(harmless, ''));

type Kept = { text: string; time: Entry['time']; index: number };

/** Keeps the last error that fits no row, unless the app has clearly gone on. */
export class LastUnknown {
  #ofRedis: Kept | null = null;
  #other: Kept | null = null;

  take(entry: Entry, text: string, time: Entry['time']): void {
    if (entry.format === 'server' || text === '') return;
    if (isError(text)) {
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
