import { keySeconds, Writer } from '../../redis/checks/writer.ts';
import { type Connection, RedisError, slotOf, text } from '../../redis/index.ts';
import type { Subject } from '../subject.ts';
import type { UsedRedis } from '../used-redis.ts';
import { ownKey, type Shard, shardsOf } from './own-keys.ts';

/** During a planned failover, a server answers late. */
const timeoutMs = 30_000;

/** Writes as the app does, and reconnects as the app does. Each write is a field of one hash. */
export class AppWriter extends Writer {
  readonly #redis: UsedRedis;
  readonly #key: string;

  constructor(redis: UsedRedis, shard: Shard, subject: Subject) {
    const key = ownKey(subject, 'writes', shard);
    super({
      everyMs: 5,
      retryMs: 50,
      signal: subject.signal,
      connect: async (signal) => {
        const connection = await connectToOwner(redis, key);
        const write = async (number: number) => {
          const commands = [
            ['HSET', key, String(number), ''],
            ['EXPIRE', key, String(keySeconds)],
          ];
          const replies = await connection.pipeline(commands, { timeoutMs, signal });
          const refusal = replies.find((reply) => reply instanceof RedisError);
          if (refusal !== undefined) throw refusal;
        };
        return { write, close: () => connection.close() };
      },
    });
    this.#redis = redis;
    this.#key = key;
  }

  /** Stops, and counts the acknowledged writes that Redis doesn't have. */
  async countLost(): Promise<number> {
    await this.stop();
    const connection = await connectToOwner(this.#redis, this.#key);
    try {
      const fields = await connection.call(['HKEYS', this.#key], { timeoutMs });
      await connection.call(['DEL', this.#key], { timeoutMs });
      // The last write may have arrived without being acknowledged.
      const kept = Array.isArray(fields) ? fields.filter((field) => Number(text(field)) <= this.acknowledged) : [];
      return this.acknowledged - kept.length;
    } finally {
      connection.close();
    }
  }
}

/** Connects to the server that has the key now. */
async function connectToOwner(redis: UsedRedis, key: string): Promise<Connection> {
  const slot = slotOf(key);
  const shards = await shardsOf(redis);
  const owner = shards.find(({ slots }) => slots.some(([from, to]) => from <= slot && slot <= to)) ?? shards[0];
  return redis.asApp(owner?.endpoint);
}
