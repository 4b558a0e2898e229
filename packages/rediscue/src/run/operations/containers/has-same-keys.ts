import { createReadStream } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { dataFilesAt } from '../../../data/backup/from-files/data-files.ts';
import { RedisError } from '../../../redis/index.ts';
import { ContentDigest, type KeyRecord, readDump, SnapshotReader } from '../../../redis/rdb/index.ts';
import type { RunServer } from '../../servers/server.ts';

type Key = Pick<KeyRecord, 'db' | 'expiresAt' | 'keyBuffer' | 'keyStart' | 'keyEnd'>;

const keysAtOnce = 200;

/** A dump has only a value. This counts it under the name and the TTL of `key`. */
class DumpDigest extends ContentDigest {
  key: Key | undefined;

  override begin(record: KeyRecord): boolean {
    return super.begin(Object.assign(record, this.key));
  }
}

/**
 * Whether the server has every key of a snapshot, with the same value. Names aren't enough: an app on an empty server
 * soon makes the same ones. Expired keys don't count.
 */
export async function hasSameKeys(server: RunServer, file: string): Promise<boolean> {
  // Writes follow the snapshot, so the app has changed its data since.
  if ((await dataFilesAt(file))?.kind === 'log') return false;
  const aliveAt = Date.now();
  const [stored, live] = [new ContentDigest({ aliveAt }), new DumpDigest({ aliveAt })];
  const waiting: Key[] = [];
  const reader = new SnapshotReader({
    contents: stored,
    onLibrary: stored.library,
    onKey: ({ db, expiresAt, key }) => {
      if (expiresAt === null || expiresAt > aliveAt)
        waiting.push({ db, expiresAt, keyBuffer: Buffer.from(key), keyStart: 0, keyEnd: key.length });
    },
  });
  const findWaiting = async (): Promise<boolean> => {
    while (waiting.length > 0) {
      const keys = waiting.splice(0, keysAtOnce);
      const replies = await server.all([
        ...keys.flatMap(({ db, keyBuffer }) => [
          ['SELECT', String(db)],
          ['DUMP', keyBuffer],
        ]),
        ['SELECT', String(server.database)],
      ]);
      if (replies.some((reply) => reply instanceof RedisError)) return false;
      if (!keys.every((key, index) => add(live, key, replies[2 * index + 1]))) return false;
    }
    return true;
  };
  for await (const chunk of createReadStream(file)) {
    reader.write(chunk);
    if (!(await findWaiting())) return false;
  }
  return reader.end().damage === null && (await findWaiting()) && isDeepStrictEqual(stored.result(), live.result());
}

/** False: the server lacks the key, or its format is newer than our reader. */
function add(digest: DumpDigest, key: Key, dump: unknown): boolean {
  if (!Buffer.isBuffer(dump)) return false;
  digest.key = key;
  try {
    Array.from(readDump(dump, digest));
    return true;
  } catch {
    return false;
  }
}
