import { open } from 'node:fs/promises';
import { printable } from '../../../common/text/printable.ts';
import { firstRedisFor, rdbType, SnapshotReader } from '../../../redis/rdb/index.ts';

/** The fields about a snapshot itself are in its first bytes. */
const headBytes = 4096;
/** Valkey's own formats begin here. */
const firstOfValkey = 80;

/** Which servers read a format. Valkey reads none of Redis after 7.2, and Redis none of Valkey's own. */
function readersOf(version: number): string {
  if (version > firstOfValkey) return 'a newer Valkey than 9.1';
  if (version === firstOfValkey) return 'Valkey 9.0 or newer';
  const release = firstRedisFor(version);
  if (release === null) return 'a newer Redis';
  return `Redis ${release} or newer${version <= 11 ? ', or Valkey' : ''}`;
}

/** Why a server refused the header of a snapshot file. Null if it isn't one. */
export async function whyOtherSnapshot(file: string): Promise<string | null> {
  await using handle = await open(file);
  const { buffer, bytesRead } = await handle.read(Buffer.alloc(headBytes), 0, headBytes, 0);
  const reader = new SnapshotReader();
  reader.write(buffer.subarray(0, bytesRead));
  const { version, auxiliary } = reader.end();
  if (version === null) return null;
  const [valkey, redis] = [auxiliary.get('valkey-ver'), auxiliary.get('redis-ver')];
  const writer = valkey === undefined ? redis && `Redis ${redis}` : `Valkey ${valkey}`;
  return `the data${writer ? ` is from ${printable(writer)}, and` : ''} needs ${readersOf(version)}`;
}

/** Why a server refused the format version at the end of a dump. */
export function whyOtherDump(dump: Buffer): string {
  const version = dump.readUInt16LE(dump.length - 10);
  const known = rdbType(dump[0] ?? 0, version >= firstOfValkey);
  const hasFieldTtls = known?.form.startsWith('timed-fields') || known?.encoding === 'listpackex';
  const values = hasFieldTtls ? 'hashes with field TTLs' : `values of the type ${known?.type ?? dump[0]}`;
  return `these ${values} need ${readersOf(version)}`;
}
