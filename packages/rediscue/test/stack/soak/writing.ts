import { setTimeout as sleep } from 'node:timers/promises';
import {
  type Address,
  FloorClient,
  type Link,
  type Login,
  missingWrites,
} from '../../../../../testbed/replicated/index.ts';

const pauseMs = 3;

/** Writes unique values without end and knows which were acknowledged. */
export class Writing {
  readonly prefix: string;
  acknowledged = 0;
  lost = 0;
  lastAt = performance.now();
  /** Since the last reading back. */
  #fresh: number[] = [];
  #kept: number[] = [];
  readonly #client: FloorClient;
  readonly #writing: Promise<void>;
  #isOver = false;

  /** `replicas`: how many must have a write before it counts. */
  constructor(prefix: string, nodes: readonly Address[], login: Login, replicas: number) {
    this.prefix = prefix;
    this.#client = new FloorClient(nodes, login);
    this.#writing = this.#write(replicas);
  }

  /** The acknowledged writes that are not there: of the last while, or of all time. Each is reported once. */
  async missing(primary: Link, all = false): Promise<number[]> {
    const numbers = this.#fresh;
    this.#fresh = [];
    const missing = new Set(await missingWrites(primary, this.prefix, all ? [...this.#kept, ...numbers] : numbers));
    for (const number of numbers) if (!missing.has(number)) this.#kept.push(number);
    if (all) this.#kept = this.#kept.filter((number) => !missing.has(number));
    this.lost += missing.size;
    return [...missing];
  }

  async end(): Promise<void> {
    this.#isOver = true;
    await this.#writing;
    this.#client.close();
  }

  async #write(replicas: number): Promise<void> {
    for (let number = 1; !this.#isOver; number += 1) {
      if (await this.#client.write(`${this.prefix}:${number}`, String(number), replicas)) {
        this.#fresh.push(number);
        this.acknowledged += 1;
        this.lastAt = performance.now();
      }
      await sleep(pauseMs);
    }
  }
}
