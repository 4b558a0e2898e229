import { numberText } from '../../../common/text/number-text.ts';
import { openServer } from '../../../diagnose/sources/probes/open-server.ts';
import { isUnknownCommand, withoutArguments } from '../../../redis/errors/reply.ts';
import { type Command, findUsedDatabases, parseInfo, RedisError, type Reply, text } from '../../../redis/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { seriesWithRules } from '../../compaction-rules.ts';
import { batchesOf, batchLimit } from '../../keys/pace/batches.ts';
import { weightOf } from '../../keys/pace/governor.ts';
import { listKeys } from '../../keys/pace/list-keys.ts';
import { type Ask, Pacer } from '../../keys/pace/pacer.ts';
import { backupErrors } from '../errors.ts';
import { indexesIn } from '../indexes/list.ts';
import { addKey, type NamedKeys } from '../restore/key-names.ts';
import type { AttachedSource } from './attach.ts';
import { lengthOf, stringOf, timeOf } from './encode-rdb.ts';
import type { SourceGroup } from './find.ts';
import { type EncodedValue, readValue, type ValueSource, valueTypes } from './read-value.ts';

const answerMs = 60_000;
/** If a server doesn't say how large its keys are, a batch has 200. */
const unknownBytes = batchLimit.bytes / 200;
/** Keys come and go during a scan, so one that finds too few is repeated before it counts as incomplete. */
const maxScans = 3;
/** Behind each dumped value: the version of the format in two bytes, and a checksum of eight. */
const footerBytes = 10;
/** Opcodes of the format. Source: rdb.h of the server. */
const [functions, auxiliary, expires, selects, ends] = [0xf5, 0xfa, 0xfc, 0xfe, 0xff];
/** Valkey counts on from here, and writes its own name. */
const firstOfValkey = 80;
/** That of Redis 5.0, the first with streams. Kvrocks calls its dumps older than they are. */
export const oldestFormat = 9;
/** A reply is a whole value here, however large. */
export const wholeValues = { replyBytes: 2 ** 31, replyValues: 2 ** 26, depth: 16 };

export type ScannedServer = Pick<AttachedSource, 'endpoint' | 'role'> & {
  replica: Pick<AttachedSource['replica'], 'start' | 'snapshotBytes' | 'snapshot'> & Disposable;
  /** Servers before 7.0 say only how long a key has left: its time of expiry is then a few milliseconds off. */
  hasExactExpiry: boolean;
  /** How it refuses to show its functions, if it may have some. */
  functionsRefusal: string | null;
  /** Null: unknown. */
  searchIndexes: string[] | null;
  /** Once the snapshot was read: how it refused to DUMP a stream, which other commands give only in part. */
  streamRefusal(): string | null;
  /** Once the snapshot was read: the time series whose compaction rules it lacks. */
  withRules: NamedKeys;
};

interface Scan extends ValueSource {
  server: string;
  /** That of the connection. */
  selected: number;
  hasExactExpiry: boolean;
  streamRefusal: string | null;
  withRules: NamedKeys;
  pacer: Pacer;
  /** Whether it answers MEMORY USAGE, once that was tried. */
  hasSizes?: boolean;
  /** Never throws on an error reply. */
  pipeline(commands: readonly Command[]): Promise<Reply[]>;
}

/**
 * Reads a server that refuses replication, as managed services do: every key by itself. The result is a snapshot like
 * the server's own, without a place in the history of its writes.
 */
export async function scanServer(
  { candidates }: SourceGroup,
  target: Target,
  signal: AbortSignal,
  { isClusterReplica = false } = {},
): Promise<ScannedServer> {
  const candidate = candidates.find(({ role }) => role === 'primary') ?? candidates[0];
  if (candidate === undefined) throw new Error('there is no server to read');
  const { connection } = await openServer(candidate.endpoint, target, signal);
  const server = candidate.endpoint.subject;
  connection.allow(wholeValues);
  const pipeline: Scan['pipeline'] = (commands) => connection.pipeline(commands, { timeoutMs: answerMs, signal });
  const call: Scan['call'] = async (command) => (await pipeline([command]))[0] ?? null;
  const ask: Scan['ask'] = async (...commands) => {
    const replies = await pipeline(commands);
    const refusal = replies.find((reply) => reply instanceof RedisError);
    if (refusal !== undefined) throw backupErrors.notScanned({ server, reply: refusal.text });
    return replies;
  };
  let hasExactExpiry: boolean;
  let libraries: Reply;
  let searchIndexes: string[] | null;
  try {
    // Otherwise it redirects every read to its primary.
    if (isClusterReplica) await ask(['READONLY']);
    await ask(['SCAN', '0', 'COUNT', '1']);
    hasExactExpiry = !((await call(['PEXPIRETIME', 'key'])) instanceof RedisError);
    libraries = await call(['FUNCTION', 'LIST', 'WITHCODE']);
    searchIndexes = indexesIn(await call(['FT._LIST']));
  } catch (error) {
    connection.close();
    throw error;
  }
  const scan: Scan = {
    server,
    selected: target.fact.database ?? 0,
    hasExactExpiry,
    streamRefusal: null,
    withRules: { count: 0, names: [] },
    pacer: Pacer.on(connection, { timeoutMs: answerMs, signal }),
    pipeline,
    call,
    ask,
  };
  return {
    ...candidate,
    hasExactExpiry,
    functionsRefusal: libraries instanceof RedisError && !isUnknownCommand(libraries) ? libraries.text : null,
    searchIndexes,
    streamRefusal: () => scan.streamRefusal,
    withRules: scan.withRules,
    replica: {
      start: { replicationId: '', offset: 0 },
      snapshotBytes: null,
      snapshot: () => snapshotBy(scan, libraries),
      [Symbol.dispose]: () => connection.close(),
    },
  };
}

/** One Set throws beyond 2 ** 24 entries. */
const keysOfSet = 2 ** 23;

class SeenKeys {
  readonly #sets: Set<string>[] = [];
  size = 0;

  /** False if it was seen before. */
  add(key: string): boolean {
    if (this.#sets.some((set) => set.has(key))) return false;
    if (this.size % keysOfSet === 0) this.#sets.push(new Set());
    this.#sets.at(-1)?.add(key);
    this.size += 1;
    return true;
  }
}

async function* snapshotBy(scan: Scan, libraries: Reply): AsyncGenerator<Buffer, void, undefined> {
  const { server, ask } = scan;
  const used = await findUsedDatabases(scan.pipeline, scan.selected);
  if (used === null) throw backupErrors.notScanned({ server, reply: "it doesn't say which databases have keys" });
  let { selected } = scan;
  const select = async (database: number): Promise<void> => {
    // Some services have no SELECT.
    if (database !== selected) await ask(['SELECT', String(database)]);
    selected = database;
  };
  await select(used[0]?.database ?? selected);
  yield await headOf(scan, libraries);
  for (const { database, keys: before } of used) {
    await select(database);
    yield Buffer.concat([Buffer.from([selects]), lengthOf(database)]);
    // The server may give a key twice, and no server loads such a snapshot.
    const seen = new SeenKeys();
    for (let scans = 1; ; scans++) {
      for await (const found of listKeys(scan.pacer, {}, (reply) => backupErrors.notScanned({ server, reply }))) {
        const keys = found.filter((key) => seen.add(key.toString('latin1')));
        for (const batch of batchesOf(await withSizes(keys, scan)))
          yield Buffer.concat(await valuesOf(batch, database, scan));
      }
      if (before === null || seen.size * 2 >= before) break;
      const after = await scan.call(['DBSIZE']);
      if (typeof after !== 'number' || seen.size * 2 >= after) break;
      if (scans === maxScans) {
        const reply = `SCAN lists ${numberText(seen.size)} of the ${numberText(after)} keys of database ${database}`;
        throw backupErrors.notScanned({ server, reply });
      }
    }
  }
  yield Buffer.concat([Buffer.from([ends]), Buffer.alloc(8)]);
}

interface SizedKey {
  key: Buffer;
  bytes: number;
}

async function withSizes(keys: readonly Buffer[], scan: Scan): Promise<SizedKey[]> {
  const questions = keys.map((key): Command => ['MEMORY', 'USAGE', key]);
  // One key goes first, so that a user without this right is refused only once.
  if (questions[0]) scan.hasSizes ??= !((await scan.call(questions[0])) instanceof RedisError);
  const sizes = scan.hasSizes ? await scan.pacer.ask(questions) : [];
  return keys.map((key, index) => ({ key, bytes: Number(sizes[index]) || unknownBytes }));
}

interface Dump {
  key: Buffer;
  left: Reply | undefined;
  dump: Reply;
  nowMs: number;
}

async function dumpsOf(keys: readonly SizedKey[], ask: Ask, hasExactExpiry: boolean): Promise<Dump[]> {
  const expiry = hasExactExpiry ? 'PEXPIRETIME' : 'PTTL';
  const [time, ...replies] = await ask([
    ['TIME'],
    ...keys.flatMap(({ key }): Command[] => [
      [expiry, key],
      ['DUMP', key],
    ]),
  ]);
  // Without the server's clock, ours has to do.
  const nowMs = Array.isArray(time) ? Number(time[0]) * 1000 + Math.floor(Number(time[1]) / 1000) : Date.now();
  return keys.map(({ key }, at) => ({ key, left: replies[2 * at], dump: replies[2 * at + 1] ?? null, nowMs }));
}

async function valuesOf(batch: readonly SizedKey[], db: number, scan: Scan): Promise<Buffer[]> {
  const { server, hasExactExpiry, hasSizes, pacer } = scan;
  const work = { kind: 'copy', weigh: ({ bytes }: SizedKey) => weightOf(2, hasSizes ? bytes : 0) };
  const dumps = await pacer.map(batch, work, (slice, ask) => dumpsOf(slice, ask, hasExactExpiry));
  const pieces: Buffer[] = [];
  const readAt = performance.now();
  for (const { key, dump, nowMs: batchMs, left: early } of dumps) {
    // Without DUMP, values are read one by one. The app may have renewed the TTL by then.
    const isStale = dump instanceof RedisError && Number(early) >= 0;
    const left = isStale ? await scan.call([hasExactExpiry ? 'PEXPIRETIME' : 'PTTL', key]) : early;
    const nowMs = batchMs + (isStale ? Math.round(performance.now() - readAt) : 0);
    if (left instanceof RedisError) throw backupErrors.notScanned({ server, reply: left.text });
    // A key that was missing a moment ago may be back, and would be saved without its TTL.
    const value = left === -2 ? null : await encodedValue(key, dump, scan);
    // It was deleted meanwhile.
    if (value === null) continue;
    if (Number(left) >= 0) pieces.push(Buffer.from([expires]), timeOf(Number(left) + (hasExactExpiry ? 0 : nowMs)));
    pieces.push(Buffer.from([value.type]), stringOf(key), value.body);
  }
  const keys = batch.map(({ key }) => key);
  for (const key of await seriesWithRules(pacer.ask, keys, (index) => dumps[index]?.dump))
    addKey(scan.withRules, { db, key });
  return pieces;
}

async function encodedValue(key: Buffer, dump: Reply, scan: Scan): Promise<EncodedValue | null> {
  if (Buffer.isBuffer(dump)) return { type: dump.readUInt8(0), body: dump.subarray(1, -footerBytes) };
  if (!(dump instanceof RedisError)) return null;
  const value = await readValue(key, scan);
  if (typeof value === 'string')
    throw backupErrors.notDumped({ server: scan.server, what: value, reply: withoutArguments(dump.text) });
  if (value?.type === valueTypes.stream) scan.streamRefusal ??= withoutArguments(dump.text);
  return value;
}

/** The beginning of the file, with the functions. */
async function headOf({ call }: Scan, libraries: Reply): Promise<Buffer> {
  const info = parseInfo(await call(['INFO'])) ?? new Map<string, string>();
  const valkey = info.get('valkey_version');
  const server = ['redis-ver', valkey ?? info.get('redis_version') ?? ''];
  // Every dump has the version of the format. Servers before 7.0, and some services, have no functions to dump.
  let dumped = await call(['FUNCTION', 'DUMP']);
  if (!Buffer.isBuffer(dumped)) {
    const key = await call(['RANDOMKEY']);
    if (Buffer.isBuffer(key)) dumped = await call(['DUMP', key]);
  }
  const version = Math.max(
    oldestFormat,
    Buffer.isBuffer(dumped) ? dumped.readUInt16LE(dumped.length - footerBytes) : 0,
  );
  const codes = (Array.isArray(libraries) ? libraries : []).flatMap((library) => {
    const fields = Array.isArray(library) ? library : [];
    const code = fields[fields.findIndex((field) => text(field) === 'library_code') + 1];
    return Buffer.isBuffer(code) ? [Buffer.from([functions]), stringOf(code)] : [];
  });
  const name =
    version >= firstOfValkey ? `VALKEY${String(version).padStart(3, '0')}` : `REDIS${String(version).padStart(4, '0')}`;
  return Buffer.concat([
    Buffer.from(name),
    Buffer.from([auxiliary]),
    ...(valkey === undefined ? server : ['valkey-ver', valkey]).map((word) => stringOf(Buffer.from(word))),
    ...codes,
  ]);
}
