import { setTimeout as sleep } from 'node:timers/promises';
import { text } from '../../packages/rediscue/src/redis/index.ts';
import { type Address, Link } from '../../testbed/replicated/index.ts';
import type { Target } from './writers/keep-writing.ts';

/**
 * When the Sentinels first announce a new primary, which is what clients ask for. Wall clock in ms; null if they never
 * did.
 */
export class Announcement {
  at: number | null = null;
  /** The primary that the last asked Sentinel names. */
  named: number | null = null;
  #isOver = false;
  readonly #asking: Promise<unknown>;

  constructor({ sentinels, primaryName, sentinelLogin }: Target, old: Address) {
    this.#asking = Promise.all(
      sentinels.map(async (address) => {
        const link = new Link(address, sentinelLogin);
        while (!this.#isOver) {
          const [reply] = (await link.ask([['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', primaryName]], 500)) ?? [];
          if (Array.isArray(reply)) {
            this.named = Number(text(reply[1]));
            if (this.named !== old.port) this.at ??= performance.timeOrigin + performance.now();
          }
          await sleep(10);
        }
        link.close();
      }),
    );
  }

  async end(): Promise<void> {
    this.#isOver = true;
    await this.#asking;
  }
}
