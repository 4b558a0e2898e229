const tickMs = 250;
/** A machine that was overloaded this long ago probably still is. */
const recentMs = 30_000;
/** Timers are this late on any machine. */
const usualMs = 50;

/** Measures how late this process's timers are: it was stopped, had no processor, or was busy with other work. */
class OwnDelay {
  #tickAt: number | null = null;
  #totalMs = 0;
  #recent: { at: number; lateMs: number }[] = [];

  /** All delays so far. Measuring begins with the first call. */
  totalMs(): number {
    return this.#totalMs + this.#lateMs();
  }

  /** The longest delay of the last 30 seconds. */
  worstMs(): number {
    const since = performance.now() - recentMs;
    return Math.max(this.#lateMs(), ...this.#recent.flatMap(({ at, lateMs }) => (at > since ? [lateMs] : [])));
  }

  /** How late the current tick is. */
  #lateMs(): number {
    if (this.#tickAt === null) {
      this.#tickAt = performance.now();
      setInterval(() => this.#tick(), tickMs).unref();
    }
    const lateMs = performance.now() - this.#tickAt - tickMs;
    return lateMs > usualMs ? lateMs : 0;
  }

  #tick(): void {
    const [at, lateMs] = [performance.now(), this.#lateMs()];
    this.#tickAt = at;
    this.#totalMs += lateMs;
    if (lateMs > 0) this.#recent = [...this.#recent.filter((each) => each.at > at - recentMs), { at, lateMs }];
  }
}

export const ownDelay = new OwnDelay();
