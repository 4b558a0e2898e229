import { setTimeout as sleep } from 'node:timers/promises';
import { RedisError, text } from '../../packages/rediscue/src/redis/index.ts';
import { type Client, type Server, serversOf, type World } from '../../testbed/index.ts';

/** Of each database. A fix that loses data loses more than a few keys. */
const sampled = 500;
/** A server that is frozen or busy is not waited for. */
const answerMs = 1000;

interface Key {
  database: string;
  name: Buffer | string;
}

export interface Compared {
  keys: number;
  writes: number;
  /** What is on no server any more. */
  missing: { keys: number; writes: number };
}

/** The keys of a scenario's primaries before a fix, and an app that keeps writing to them. */
export class DataInUse {
  readonly #servers: Server[];
  readonly #kept = new Map<Server, { keys: Key[]; writes: Key[] }>();
  readonly #writers: Promise<void>[] = [];
  #isWriting = true;

  private constructor(world: World) {
    // In another network, its port on this machine would be somebody else's.
    const isApart = ({ through = [], host }: Server['options']) => !host && /netns|nsenter|unshare/.test(`${through}`);
    this.#servers = serversOf(world).filter(({ options }) => !options.sentinel && !isApart(options));
  }

  static async begin(world: World): Promise<DataInUse> {
    const data = new DataInUse(world);
    const running = data.#servers.filter(({ child }) => child?.exitCode === null && child.signalCode === null);
    await Promise.all(running.map((server) => data.#watch(server)));
    return data;
  }

  async #watch(server: Server): Promise<void> {
    const found = await using(server, undefined, async (client) => {
      const info = text(await client.call('INFO')) ?? '';
      // A replica's keys are its primary's, and a cache drops keys by itself.
      const evicts = !/^maxmemory:0\b/m.test(info) && !/^maxmemory_policy:noeviction/m.test(info);
      if (!/^role:master/m.test(info) || evicts) return null;
      const keys: Key[] = [];
      for (const [, database = '0'] of info.matchAll(/^db(\d+):/gm))
        keys.push(...(await lastingKeys(client, database)));
      return { keys, isCluster: /^cluster_enabled:1/m.test(info) };
    });
    if (found === null) return;
    const writes: Key[] = [];
    this.#kept.set(server, { keys: found.keys, writes });
    if (!found.isCluster) this.#writers.push(this.#write(server, writes));
  }

  /** It connects again after a restart, but stops at a refusal: more of them would be a fault of their own. */
  async #write(server: Server, writes: Key[]): Promise<void> {
    let client: Client | undefined;
    for (let count = 0; this.#isWriting; count += 1) {
      const name = `gauntlet:${server.port}:${count}`;
      try {
        client ??= await server.client();
        if ((await client.connection.call(['SET', name, 'x'], { timeoutMs: answerMs })) instanceof RedisError) break;
        writes.push({ database: '0', name });
      } catch (error) {
        client?.close();
        client = undefined;
        if (String(error).includes('AUTH')) break;
      }
      await sleep(20);
    }
    client?.close();
  }

  async stopWriting(): Promise<void> {
    this.#isWriting = false;
    await Promise.race([Promise.all(this.#writers), sleep(2 * answerMs, undefined, { ref: false })]);
  }

  /** Null: no server had data that could be read before and after. `passwords`: those that a fix may have set. */
  async compare(passwords: readonly string[]): Promise<Compared | null> {
    const all = [...this.#kept.values()];
    if (all.length === 0) return null;
    const [keys, writes] = [all.flatMap((each) => each.keys), all.flatMap((each) => each.writes)];
    const missing = new Set([...keys, ...writes]);
    // After a failover, another server has them.
    for (const server of this.#servers) {
      let found: Key[] | null = null;
      for (const password of [undefined, ...passwords])
        found ??= await using(server, password, (client) => present(client, [...missing]), 10 * answerMs);
      // What can't be read is unknown, not lost.
      if (found === null && this.#kept.has(server)) return null;
      for (const key of found ?? []) missing.delete(key);
      if (missing.size === 0) break;
    }
    const count = (some: Key[]) => some.filter((key) => missing.has(key)).length;
    return { keys: keys.length, writes: writes.length, missing: { keys: count(keys), writes: count(writes) } };
  }
}

/** Null if the server refuses, or doesn't answer in time. */
async function using<Result>(
  server: Server,
  password: string | undefined,
  work: (client: Client) => Promise<Result>,
  limitMs = answerMs,
): Promise<Result | null> {
  const opened = server.client(password === undefined ? {} : { password });
  try {
    return await Promise.race([opened.then(work).catch(() => null), sleep(limitMs, null, { ref: false })]);
  } finally {
    opened.then((client) => client.close()).catch(() => undefined);
  }
}

async function lastingKeys(client: Client, database: string): Promise<Key[]> {
  if (database !== '0') await client.call('SELECT', database);
  const [, names] = (await client.call('SCAN', '0', 'COUNT', String(sampled))) as [unknown, Buffer[]];
  const ttls = await Promise.all(names.map((name) => client.call('TTL', name)));
  return names.filter((_, at) => ttls[at] === -1 || Number(ttls[at]) > 600).map((name) => ({ database, name }));
}

async function present(client: Client, keys: readonly Key[]): Promise<Key[]> {
  // A replica that hasn't begun to copy its primary still has what it is about to lose.
  if ((await client.info('role')) !== 'master') return [];
  const found: Key[] = [];
  for (const [database, some] of Map.groupBy(keys, (key) => key.database)) {
    await client.call('SELECT', database);
    const replies = await Promise.all(some.map(({ name }) => client.quietly('EXISTS', name)));
    const refusal = replies.find((reply) => reply instanceof RedisError && !reply.text.startsWith('MOVED'));
    if (refusal !== undefined) throw refusal;
    found.push(...some.filter((_, at) => replies[at] === 1));
  }
  return found;
}
