import { infoOf } from './connect.ts';
import type { Stage } from './stage.ts';

export interface Evicted {
  total: number;
  /** Since the count before. */
  lately: number;
}

/** The keys that the servers have evicted, by their own counters, across restarts. */
export class Evictions {
  readonly #byProcess = new Map<string, number>();

  async count(stage: Stage): Promise<Evicted> {
    const before = this.#total;
    for (const server of stage.servers) {
      const info = await stage.on(server, infoOf).catch(() => null);
      if (info?.run_id) this.#byProcess.set(info.run_id, Number(info.evicted_keys));
    }
    return { total: this.#total, lately: this.#total - before };
  }

  get #total(): number {
    return [...this.#byProcess.values()].reduce((sum, keys) => sum + keys, 0);
  }
}
