import { infoNumber } from '../../../facts/servers/info.ts';
import { type Connection, parseInfo } from '../../../redis/index.ts';
import { Replica } from '../../../redis/replication/index.ts';
import type { Endpoint, Target } from '../../../redis/target/index.ts';
import type { ContentTransform } from '../encryption/index.ts';
import { backupErrors } from '../errors.ts';
import { compressed } from '../format/compression.ts';
import type { Manifest, Shard } from '../format/manifest.ts';
import type { SourceGroup } from '../sources/find.ts';
import { openSnapshot } from '../sources/open-snapshot.ts';
import type { Pace } from '../sources/pace.ts';
import type { SpaceGuard } from '../sources/server-disk.ts';
import type { BackupStore } from '../stores/index.ts';
import { createErrors } from './errors.ts';

const answerMs = 5000;

export interface ShardOptions {
  store: BackupStore;
  /** Name of the object that the snapshot becomes. */
  file: string;
  encrypt: ContentTransform | null;
  /** Null: as fast as it comes. */
  pace: Pace | null;
  assertSpace: SpaceGuard | null;
  /** Called with the bytes of the snapshot so far, and with its size if the server says it. */
  onBytes: (bytes: number, expected: number | null) => void;
  signal: AbortSignal;
}

export interface SavedShard {
  shard: Shard;
  /** The software that wrote the snapshot, according to the snapshot. */
  server: { software: 'redis' | 'valkey'; version: string | null };
  notSaved: Manifest['notSaved'];
}

type OpenedShard = Awaited<ReturnType<typeof openShard>>;

/** For a safety copy, whose server is followed after its snapshot. */
export interface Follow {
  isWanted(connection: Connection): Promise<boolean>;
  /** Takes over the connection, once the snapshot was read. */
  keep(replica: Replica, source: Endpoint): void;
  /** The server sends no stream. */
  noteScan?(why: string): void;
}

/** Asks one group of servers for its snapshot. */
export async function openShard(group: SourceGroup, target: Target, signal: AbortSignal, follow?: Follow) {
  let usedBytes: number | undefined;
  let isFollowed = false;
  const greeting = async (connection: Connection) => {
    usedBytes = await usedMemoryOf(connection, signal);
    isFollowed = (await follow?.isWanted(connection)) ?? false;
    return { snapshotOnly: !isFollowed };
  };
  // A restore is needed most where the server's disk is full.
  const opened = await openSnapshot(group, target, signal, { greeting, mayScanInstead: follow !== undefined });
  if (opened.whyScanned !== undefined) follow?.noteScan?.(opened.whyScanned);
  return { ...opened, usedBytes, slots: group.slots, follow: isFollowed ? follow : undefined };
}

/** Stores the snapshot of one group of servers. It is checked while it streams, and refused if it is damaged. */
export async function saveShard(
  opened: Promise<OpenedShard>,
  { store, file, encrypt, pace, assertSpace, onBytes, signal }: ShardOptions,
): Promise<SavedShard> {
  const { replica, endpoint, role, notSaved, usedBytes, slots, follow } = await opened;
  let isKept = false;
  using _ = { [Symbol.dispose]: () => isKept || replica[Symbol.dispose]() };
  // Loaded while the server already works.
  const { Examination } = await import('../format/examination.ts');
  const examination = new Examination(replica.snapshotBytes);
  async function* examined(): AsyncGenerator<Buffer> {
    for await (const chunk of replica.snapshot()) {
      await pace?.pass(chunk.length, signal);
      examination.write(chunk);
      if (slots !== null && examination.isImportingSlots) throw createErrors.slotsMoving({});
      onBytes(chunk.length, replica.snapshotBytes);
      yield chunk;
    }
    if (follow === undefined || !(replica instanceof Replica)) return;
    follow.keep(replica, endpoint);
    isKept = true;
  }
  async function* packed() {
    for await (const chunk of compressed(examined())) {
      await assertSpace?.(chunk.length);
      yield chunk;
    }
  }
  // A server that sends its snapshot without a file doesn't know how long it will be, but it is rarely longer than the
  // data in memory.
  const expectedBytes = replica.snapshotBytes ?? usedBytes;
  const { bytes, sha256 } = await store.put(file, encrypt === null ? packed() : encrypt(packed()), {
    signal,
    ...(expectedBytes === undefined ? {} : { expectedBytes }),
  });
  const { damage, server, ...contents } = examination.end();
  if (damage !== null) throw backupErrors.snapshotDamaged({ server: endpoint.subject, why: damage });
  return {
    shard: {
      file,
      bytes,
      sha256,
      source: { server: endpoint.subject, role },
      ...replica.start,
      ...contents,
      slots,
    },
    server,
    notSaved: notSaved(),
  };
}

/** Undefined if the account may not ask. */
async function usedMemoryOf(connection: Connection, signal: AbortSignal): Promise<number | undefined> {
  const info = parseInfo(await connection.call(['INFO', 'memory'], { timeoutMs: answerMs, signal }));
  return infoNumber(info, 'used_memory') || undefined;
}
