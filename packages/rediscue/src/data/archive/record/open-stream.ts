import { detailOf } from '../../../common/errors/errors.ts';
import { infoNumber, isAbove } from '../../../facts/servers/info.ts';
import { type Connection, parseInfo } from '../../../redis/index.ts';
import { replicationErrors } from '../../../redis/replication/errors.ts';
import type { Position, Replica } from '../../../redis/replication/index.ts';
import type { Endpoint, Target } from '../../../redis/target/index.ts';
import { attach, readInfo } from '../../backup/sources/attach.ts';
import { grantText, userOf } from '../../backup/sources/errors.ts';
import type { Candidate, SourceGroup } from '../../backup/sources/find.ts';
import { assertNoneLost } from '../../backup/sources/own-snapshot.ts';
import { followsPrimary } from '../../backup/sources/proven-replica.ts';
import { withoutReplicas } from '../../backup/sources/source-group.ts';
import type { BackupStore } from '../../backup/stores/index.ts';
import { archiveErrors } from '../errors.ts';
import { lineageOf, spanOf } from '../format/lineage.ts';
import { listTimelines, type Timeline } from '../format/timeline.ts';
import { positionIn } from './ask-offset.ts';

type Info = ReadonlyMap<string, string>;

const answerMs = 5000;

/** A place in the archive from which a stream can continue. */
export interface Place {
  timeline: Timeline | null;
  position: Position;
}

export interface OpenedStream {
  replica: Replica;
  /** The server that sends it. */
  source: Endpoint;
  /** Null: it begins after a gap. */
  continues: Place | null;
  /** The source's offset when it was opened; null if it doesn't say. */
  sourceOffset: number | null;
}

/** With `min-replicas-to-write`, a primary would take writes for the archive's sake after its last replica is gone. */
export const countsFollowers = (info: Info | undefined): boolean =>
  info?.get('role') === 'master' && info.has('min_slaves_good_slaves');

/**
 * Continues behind `end`, or else begins now. A server that has not kept enough, or never had a replica, sends a
 * snapshot first. It keeps its writes from then on, so the second attempt mostly needs no snapshot. Throws
 * `archive/no-replica`, and what `attach` throws.
 */
export async function openStream(
  group: SourceGroup,
  end: Place | null,
  { target, store, signal }: { target: Target; store: BackupStore; signal: AbortSignal },
): Promise<OpenedStream> {
  const primary = (group.candidates.at(-1) as Candidate).endpoint;
  const needsReplica = group.candidates.length > 1 && countsFollowers(await readInfo(primary, target, signal));
  // The primary has the last writes first, and only there can a client WAIT for the archive.
  const sources = needsReplica ? group : withoutReplicas(group);
  let continues = end;
  let sourceOffset: number | null = null;
  const open = (greet: (info: Info | undefined) => Promise<{ from: Position | null; isContinued: boolean }>) => {
    const greeting = async (connection: Connection) => {
      const info = parseInfo(await connection.call(['INFO', 'replication'], { timeoutMs: answerMs, signal }));
      if (countsFollowers(info))
        throw archiveErrors.noReplica({ server: primary.subject, replicas: group.candidates.length - 1 });
      sourceOffset = positionIn(info)?.offset ?? null;
      return greet(info);
    };
    // No snapshot of this connection is kept.
    return attach(sources, target, signal, greeting, followsPrimary).catch((error: unknown) => {
      throw withWayOn(error, target);
    });
  };
  const first = await open(async (info) => {
    const position = positionIn(info);
    // The first replica makes the server write a snapshot. A shard may stay empty, and must not hold up the others.
    if (position === null && group.slots === null) await assertNoneLost(target, [withoutReplicas(group)], signal);
    continues = end && ((await findFork(end, info, store, signal)) ?? end);
    // Asking for what the server no longer has would make it write a snapshot, perhaps to a full disk.
    if (continues !== null && position !== null && !hasWritesSince(continues.position, info)) continues = null;
    return { from: continues?.position ?? position, isContinued: position !== null };
  });
  if (!first.replica.hasSnapshot) return { replica: first.replica, source: first.endpoint, continues, sourceOffset };
  first.replica[Symbol.dispose]();
  const second = await open(async () => ({ from: first.replica.start, isContinued: true }));
  return { replica: second.replica, source: second.endpoint, continues: null, sourceOffset };
}

function withWayOn(error: unknown, target: Target): unknown {
  const reply = detailOf(error, replicationErrors.table.refused)?.reply;
  if (reply === undefined || !reply.startsWith('NOPERM')) return error;
  return archiveErrors.needsRights(
    { reply, grant: grantText(userOf(target), '+ping +info +replconf +psync') },
    { cause: error },
  );
}

/** In doubt, the server is asked. */
function hasWritesSince({ replicationId, offset }: Position, info: Info | undefined): boolean {
  const isOwn = info?.get('master_replid') === replicationId;
  if (!isOwn && info?.get('master_replid2') !== replicationId) return false;
  const next = offset + 1;
  if (!isOwn && isAbove(next, infoNumber(info, 'second_repl_offset') ?? next)) return false;
  const isTooOld = isAbove(infoNumber(info, 'repl_backlog_first_byte_offset'), next);
  return !isTooOld && !isAbove(offset, infoNumber(info, 'master_repl_offset') ?? offset);
}

/**
 * Where a promoted server left the history of the archive, if that is before its end. What the former primary wrote
 * after that is no part of the data any more.
 */
async function findFork(
  { timeline, position }: Place,
  info: Info | undefined,
  store: BackupStore,
  signal: AbortSignal,
): Promise<Place | null> {
  const next = infoNumber(info, 'second_repl_offset');
  const isLeft = info?.get('master_replid2') === position.replicationId;
  if (timeline === null || !isLeft || next === undefined || next > position.offset) return null;
  const fork = { ...position, offset: next - 1 };
  const span = spanOf(fork, lineageOf((await listTimelines(store, signal)).timelines, timeline));
  return span === undefined ? null : { timeline: span.timeline, position: fork };
}
