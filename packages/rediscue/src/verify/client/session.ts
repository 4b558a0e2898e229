import type { CountedServer } from '../../redis/checks/check.ts';
import { CheckFailed } from '../../redis/checks/check.ts';
import { type Connection, ConnectionLost, RedisError, type Reply, text } from '../../redis/index.ts';
import type { Endpoint } from '../../redis/target/index.ts';
import type { Subject } from '../subject.ts';
import type { UsedRedis } from '../used-redis.ts';
import { ownName, type Shard } from './own-keys.ts';

const timeoutMs = 5000;

/** One connection of the app. Any answer that the app couldn't use fails the check. */
export class AppSession implements Disposable {
  readonly #redis: UsedRedis;
  readonly #server: string;
  readonly #connection: Connection;
  readonly #signal: AbortSignal;

  private constructor(redis: UsedRedis, server: string, connection: Connection, signal: AbortSignal) {
    this.#redis = redis;
    this.#server = server;
    this.#connection = connection;
    this.#signal = signal;
  }

  /** Throws `server/unusable`. */
  static async open(redis: UsedRedis, endpoint: Endpoint, { signal }: Pick<Subject, 'signal'>): Promise<AppSession> {
    return new AppSession(redis, endpoint.subject, await redis.asApp(endpoint), signal);
  }

  /** An error reply fails the check. */
  async call(...command: string[]): Promise<Reply> {
    const reply = await this.ask(...command);
    if (reply instanceof RedisError) throw refused(this.#server, command, reply, this.#redis);
    return reply;
  }

  /** An error reply is a value. */
  async ask(...command: string[]): Promise<Reply> {
    try {
      return await this.#connection.call(command, { timeoutMs, signal: this.#signal });
    } catch (error) {
      this.#signal.throwIfAborted();
      if (!(error instanceof ConnectionLost)) throw error;
      throw new CheckFailed(`${this.#server} doesn't answer ${command[0]}: ${error.message}.`, null, { cause: error });
    }
  }

  /** Fails the check if the reply is another one. */
  async expect(wanted: string | number | null, ...command: string[]): Promise<void> {
    const reply = await this.call(...command);
    if (reply === wanted || (reply !== null && text(reply) === String(wanted))) return;
    const shown = reply === null ? 'nothing' : (text(reply) ?? 'something else').slice(0, 40);
    throw new CheckFailed(`${this.#server} answers ${command[0]} with ${shown} instead of ${wanted ?? 'nothing'}.`);
  }

  [Symbol.dispose](): void {
    this.#connection.close();
  }
}

/** For an error reply to a command of the app. */
export function refused(server: string, [name = '']: readonly string[], reply: RedisError, redis: UsedRedis) {
  const user = redis.target.credentials.username ?? 'default';
  return new CheckFailed(`${server} refuses ${name}: ${reply.text.slice(0, 200)}`, hintFor(name, reply, user));
}

function hintFor(name: string, { code, text: reason }: RedisError, user: string): string | null {
  if (code !== 'NOPERM') return null;
  return /key|channel/i.test(reason)
    ? `If the user ${user} may only use some names, set \`verify.keyPrefix\` in rediscue.yaml to one that it may use.`
    : `Verification uses what the app may do. Give the user ${user} the right to run ${name}.`;
}

/** Reads from each server as the app does. A long check starts with this, to detect a mock at once. */
export function readFromEach(
  redis: UsedRedis,
  shards: readonly Shard[],
  subject: Subject,
): Promise<readonly CountedServer[]> {
  return redis.counted({ get: shards.length }, async () => {
    for (const shard of shards) {
      using session = await AppSession.open(redis, shard.endpoint, subject);
      await session.expect(null, 'GET', ownName(subject, 'missing', shard));
    }
  });
}
