import { setTimeout as sleep } from 'node:timers/promises';
import { RedisError, type Reply } from '../../../redis/index.ts';
import { Disproved } from '../../../stack/acceptance/disproved.ts';

const everyMs = 2;
/** A node that takes longer to answer was stopped or hung, and took no writes meanwhile. */
const lateMs = 100;

/** A time in which a node took every write, measured with `performance.now()`. */
export interface Reign {
  from: number;
  to: number;
}

/** A connection of an app. It throws Disproved when it is lost. */
export interface AppSession {
  /** Error replies are values. */
  ask(...words: readonly string[]): Promise<Reply>;
  close(): void;
}

/** A server that a drill writes to. */
export interface WrittenServer {
  name: string;
  /** Connects and logs in as an app. Throws Disproved. */
  open(signal: AbortSignal): Promise<AppSession>;
}

/** Writes to one node whenever that accepts writes. So it also notices a node that should not accept any. */
export class Witness implements AsyncDisposable {
  readonly node: string;
  readonly key: string;
  readonly reigns: Reign[] = [];
  acknowledged = 0;
  /** When the last question was sent that the node answered, also by a refusal. */
  answered = 0;
  readonly #end = new AbortController();
  readonly #loop: Promise<void>;

  /** `tag`: in a cluster, a hash tag of the node's slots. The key expires after this time, even if we die. */
  constructor({ name, open }: WrittenServer, tag: string, expirySeconds: number) {
    this.node = name;
    this.key = `rediscue:drill:${tag === '' ? '' : `{${tag}}:`}${name}:${Math.random().toString(36).slice(2)}`;
    this.#loop = this.#write(open, String(expirySeconds));
  }

  async #write(open: WrittenServer['open'], expirySeconds: string): Promise<void> {
    const { signal } = this.#end;
    let session: AppSession | null = null;
    let reign: Reign | null = null;
    while (!signal.aborted) {
      try {
        session ??= await open(signal);
        const asked = performance.now();
        const reply = await session.ask('SET', this.key, String(this.acknowledged + 1), 'EX', expirySeconds);
        this.answered = asked;
        if (reply instanceof RedisError) reign = null;
        else {
          this.acknowledged += 1;
          const answered = performance.now();
          // Both ends are proven: from the first answer to the last question that was answered.
          if (reign !== null && answered - asked < lateMs) reign.to = asked;
          else {
            reign = { from: answered, to: asked };
            this.reigns.push(reign);
          }
        }
      } catch (error) {
        session?.close();
        [session, reign] = [null, null];
        if (!signal.aborted && !(error instanceof Disproved)) throw error;
      }
      await sleep(everyMs);
    }
    session?.close();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#end.abort();
    await this.#loop;
  }
}
