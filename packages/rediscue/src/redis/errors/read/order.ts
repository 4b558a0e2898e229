import type { Entry } from './entry.ts';

/** A time that begins with its year sorts as it is written. Redis writes `01 Dec 2026 10:05:00.000`. */
function sortable(time: string | number): string | number | null {
  if (typeof time === 'number' || /^\d{4}/.test(time)) return time;
  return /^\d\d \w{3} \d{4} /.test(time) ? Date.parse(time) || null : null;
}

/** Finds out whether a log has its newest entry first, as those of `gcloud logging read` and `vercel logs` do. */
export class LogOrder {
  #last: Entry['time'] = null;
  #forward = 0;
  #backward = 0;

  /** Only times of one form are compared. */
  take(time: Entry['time']): void {
    if (time === null) return;
    const last = this.#last;
    this.#last = time;
    if (last === null || last === time || String(last).length !== String(time).length) return;
    const [before, now] = [sortable(last), sortable(time)];
    if (before === null || now === null) return;
    if (now > before) this.#forward += 1;
    else this.#backward += 1;
  }

  get mayBeNewestFirst(): boolean {
    return this.#forward === 0;
  }

  /** Compose prints one container after the other, so time may also go back in other logs. */
  get isNewestFirst(): boolean {
    return this.#backward > 0 && this.mayBeNewestFirst;
  }
}
