import type { CountedServer } from '../../redis/checks/check.ts';
import type { CommandCounter, UsedRedis } from '../used-redis.ts';

/** Commands of monitoring and of idle connections. */
const idle = new Set(['info', 'ping']);

/** Separates the commands that an action causes from background traffic. */
export class Traffic implements Disposable {
  readonly #watches: readonly CommandCounter[];
  readonly #since = performance.now();
  #before: readonly Counts[] = [];
  #began = 0;

  private constructor(watches: readonly CommandCounter[]) {
    this.#watches = watches;
  }

  /** Everything from now until `begin` counts as background traffic. */
  static async watch(all: readonly UsedRedis[]): Promise<Traffic> {
    return new Traffic(await Promise.all(all.map((redis) => redis.watch())));
  }

  async begin(): Promise<void> {
    this.#before = (await this.#read()).map(({ counts }) => counts);
    this.#began = performance.now();
  }

  /** Whether some command came more often than usual since `begin`, by more than chance, and who executed them. */
  async end(): Promise<{ isMore: boolean; servers: CountedServer[] }> {
    const counted = await this.#read();
    const ratio = (performance.now() - this.#began) / (this.#began - this.#since);
    const isMore = counted.some(({ counts }, index) =>
      [...counts].some(([name, count]) => {
        const before = this.#before[index]?.get(name) ?? 0;
        const usual = before * ratio;
        return !idle.has(name) && count - before > usual + 3 * Math.sqrt(usual * (1 + ratio));
      }),
    );
    return { isMore, servers: counted.flatMap(({ servers }) => servers) };
  }

  #read() {
    return Promise.all(this.#watches.map((watch) => watch.end()));
  }

  [Symbol.dispose](): void {
    for (const watch of this.#watches) watch[Symbol.dispose]();
  }
}

type Counts = Awaited<ReturnType<CommandCounter['end']>>['counts'];
