type Info = Readonly<Record<string, string | undefined>>;

export interface Evicted {
  total: number;
  /** Since the count before. */
  lately: number;
}

/** The keys that the servers have evicted, by their own counters, across restarts. */
export class Evictions {
  readonly #byProcess = new Map<string, number>();
  readonly #infos: () => Promise<Info | null>[];
  #counted = 0;

  constructor(infos: () => Promise<Info | null>[]) {
    this.#infos = infos;
  }

  /** A counter ends with its process, so this comes before each step that may replace one. */
  async read(): Promise<void> {
    for (const info of await Promise.all(this.#infos()))
      if (info?.run_id) this.#byProcess.set(info.run_id, Number(info.evicted_keys));
  }

  async count(): Promise<Evicted> {
    await this.read();
    const before = this.#counted;
    this.#counted = [...this.#byProcess.values()].reduce((sum, keys) => sum + keys, 0);
    return { total: this.#counted, lately: this.#counted - before };
  }
}
