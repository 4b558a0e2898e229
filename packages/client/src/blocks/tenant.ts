import { isUtf8 } from 'node:buffer';
import type { RedisClient } from '../clients/index.ts';
import { beforeColon } from './names.ts';
import { type Connection, connectionOf, type TenantKeys } from './redis.ts';
import { deleteAll, scan } from './scan.ts';

/** Each name and each part of a value is a string if it is valid UTF-8, and a buffer if it isn't. */
export interface ExportedKey {
  /** Without the tenant's prefix. */
  readonly key: string | Buffer;
  readonly type: string;
  /** Milliseconds, or null if it never expires. */
  readonly expiresIn: number | null;
  /**
   * A string, a list, or pairs: fields with values, members with scores, ids with fields. For any other type, such as
   * JSON, the buffer of DUMP.
   */
  readonly value: unknown;
}

/** Keeps what belongs to one tenant apart. Pass it to a block instead of the client. */
export const tenant = (client: RedisClient, id: string): Tenant => new Tenant(client, id);

export class Tenant implements TenantKeys {
  readonly client: RedisClient;
  readonly tenantPrefix: string;

  constructor(client: RedisClient, id: string) {
    this.client = client;
    this.tenantPrefix = `tenant:${beforeColon(id)}`;
  }

  /** The name of a key of the application's own that belongs to this tenant. */
  key(name: string): string {
    return this.tenantPrefix + name;
  }

  /** Deletes everything of this tenant, and returns the number of keys. */
  deleteAll(): Promise<number> {
    return deleteAll(this, this.tenantPrefix);
  }

  /** Everything of this tenant, key by key. */
  async *exportAll(): AsyncGenerator<ExportedKey> {
    const seen = new Set<string>();
    const connection = connectionOf(this, { asBytes: true });
    for await (const name of scan(this, this.tenantPrefix)) {
      if (seen.has(idOf(name))) continue;
      seen.add(idOf(name));
      const key = Buffer.concat([Buffer.from(this.tenantPrefix), name]);
      const type = String(await connection.send(['TYPE', key]));
      const expiresIn = Number(await connection.send(['PTTL', key]));
      // It has expired since, or another program has deleted it.
      if (type === 'none' || expiresIn === -2) continue;
      const read = readers[type];
      const value = read ? decodeAll(await read(connection, key)) : await connection.send(['DUMP', key]);
      yield { key: decodeText(name), type, expiresIn: expiresIn === -1 ? null : expiresIn, value };
    }
  }
}

const stepSize = 1000;

/** Equal for equal bytes, and only for those. */
const idOf = (bytes: Buffer): string => bytes.toString('latin1');

const decodeText = (bytes: Buffer): string | Buffer => (isUtf8(bytes) ? bytes.toString() : bytes);

function decodeAll(reply: unknown): unknown {
  if (Array.isArray(reply)) return reply.map(decodeAll);
  return Buffer.isBuffer(reply) ? decodeText(reply) : reply;
}

/** Reads a value in steps, because a large one would block the server. */
const readers: Record<string, (connection: Connection, key: Buffer) => Promise<unknown>> = {
  string: (connection, key) => connection.send(['GET', key]),
  hash: (connection, key) => scanMembers(connection, 'HSCAN', key, 2),
  set: async (connection, key) => (await scanMembers(connection, 'SSCAN', key, 1)).flat(),
  zset: (connection, key) => scanMembers(connection, 'ZSCAN', key, 2),
  list: async (connection, key) => {
    const items: unknown[] = [];
    for (let from = 0; items.length === from; from += stepSize)
      items.push(...((await connection.send(['LRANGE', key, String(from), String(from + stepSize - 1)])) as unknown[]));
    return items;
  },
  stream: async (connection, key) => {
    const entries: [Buffer, unknown][] = [];
    for (let from = '-'; ; from = `(${entries.at(-1)?.[0]}`) {
      const step = await connection.send(['XRANGE', key, from, '+', 'COUNT', String(stepSize)]);
      entries.push(...(step as [Buffer, unknown][]));
      if ((step as unknown[]).length < stepSize) return entries;
    }
  },
};

/** Each member once, although a scan may repeat it. `width` is 2 if a value or a score follows each member. */
async function scanMembers(connection: Connection, command: string, key: Buffer, width: 1 | 2): Promise<Buffer[][]> {
  const all = new Map<string, Buffer[]>();
  let cursor = '0';
  do {
    const step = await connection.send([command, key, cursor, 'COUNT', String(stepSize)]);
    const [next, some] = step as [Buffer, Buffer[]];
    for (let at = 0; at < some.length; at += width) all.set(idOf(some[at] as Buffer), some.slice(at, at + width));
    cursor = String(next);
  } while (cursor !== '0');
  return [...all.values()];
}
