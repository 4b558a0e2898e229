import { isRediscueError } from '../../../common/errors/errors.ts';
import { printable } from '../../../common/text/printable.ts';
import { openServer } from '../../../diagnose/sources/probes/open-server.ts';
import { isAbove } from '../../../facts/servers/info.ts';
import { type Command, ignoresSelect, RedisError } from '../../../redis/index.ts';
import type { KeyRecord } from '../../../redis/rdb/index.ts';
import type { Endpoint, Target } from '../../../redis/target/index.ts';
import { tlsOptionsAt } from '../../../redis/target/tls-options.ts';
import { haveMoved } from '../create/moved-slots.ts';
import { backupErrors } from '../errors.ts';
import type { Manifest } from '../format/manifest.ts';
import type { ReadableStore } from '../format/shard-content.ts';
import type { Gap } from '../gap/gap.ts';
import type { IndexDefinition } from '../indexes/create-command.ts';
import { createIndexes } from '../indexes/definitions.ts';
import { mustKeepIndexes } from '../indexes/keep.ts';
import type { SourceGroup } from '../sources/find.ts';
import { settledSources } from '../sources/reshard.ts';
import { clear, hasRoom } from './clear.ts';
import { readCurrentData } from './current-data.ts';
import { keysLost, type Loss, lossesText } from './losses.ts';
import type { LateWrites } from './overwriter.ts';
import { type Proof, proveRestored, readCounts } from './prove-restored.ts';
import { findStrays, type StrayKeys, strayDocument } from './stray-keys.ts';
import { loseLibrary, planTransfer, type Transfer } from './transfer.ts';
import { askOf, assertMayReplace, proveAndSample } from './trial.ts';
import { type Destination, writeBackup } from './write-backup.ts';
import { KeyWriter, type Placement } from './writer.ts';

export interface RestoreToServerRequest {
  readable: ReadableStore;
  manifest: Manifest;
  target: Target;
  /** The backup of what the server held, for going back when this fails. */
  keptAs: string | null;
  /** Restore the rest if the server can't store everything. Otherwise nothing is changed then. */
  acceptsLosses?: boolean;
  /** Search indexes of the backup. Those that the servers lack are created. */
  indexes?: readonly IndexDefinition[];
  /** The user accepts that the servers' own search indexes go, if they can't be kept. */
  acceptsDataLoss?: boolean;
  /** Backs up all data once more, for values that `late` couldn't take. False if that fails. */
  saveAll?: () => Promise<boolean>;
  /** Has the writes since that backup. */
  gap?: Gap | null;
  /** The servers were seen to be empty. They aren't emptied again, as programs may have written since. */
  isEmpty?: boolean;
  /** Takes what programs write meanwhile to keys of the backup. Without it, that is overwritten. */
  late?: LateWrites | null;
  /** Called right before the first data is deleted or written. */
  onEmptying?: () => Promise<void>;
  onProgress: (progress: { step: string; keys: number }) => void;
  signal: AbortSignal;
}

/** The servers' contents after the restore. */
export interface RestoredData extends Proof {
  /** By their own count. */
  keys: number;
  /** Keys of the backup that had expired since it was made. */
  expired: number;
  /** The data that the server couldn't store. */
  losses?: Loss[];
  /** Values that programs wrote meanwhile, and that were replaced without a copy. */
  lostWrites?: number;
  strayKeys?: StrayKeys;
  createdIndexes?: string[];
}

const answerMs = 60_000;

/**
 * Replaces everything that a running server, or cluster, holds by what a backup holds, with ordinary writes: its log,
 * its replicas and its Sentinels take part as always, and the parts of a cluster may be others than they were. Ends
 * with a proof by the server's own snapshot.
 */
export async function restoreToServer({
  readable,
  manifest,
  target,
  keptAs,
  acceptsLosses = false,
  indexes = [],
  acceptsDataLoss = false,
  saveAll,
  gap = null,
  isEmpty = false,
  late = null,
  onEmptying,
  onProgress,
  signal,
}: RestoreToServerRequest): Promise<RestoredData> {
  const groups = await settledSources(target, signal, { empties: true });
  const destinations: Destination[] = [];
  let isCleared = false;
  let expired = 0;
  try {
    const databases = manifest.shards.flatMap((shard) => shard.databases.map(({ database }) => database));
    for (const group of groups) destinations.push(await openDestination(group, target, databases, signal));
    onProgress({ step: 'verifying the backup', keys: 0 });
    const backup = { readable, manifest, signal };
    const planned = { ...backup, servers: destinations, indexes, samples: await proveAndSample(backup) };
    let transfer = await planTransfer(planned);
    assertAcceptable(transfer.losses, manifest, target, acceptsLosses);
    const keepsIndexes = !isEmpty && (await mustKeepIndexes(destinations, target, acceptsDataLoss, signal));
    // Reading the backup takes time, in which a reshard may have begun.
    if (
      groups.some(({ slots }) => slots !== null) &&
      haveMoved(groups, await settledSources(target, signal, { empties: true }))
    ) {
      const server = destinations[0]?.server ?? target.fact.name;
      throw backupErrors.slotOpen({ server, slot: null, tls: tlsOptionsAt(target, server) });
    }
    await assertMayReplace(destinations, signal);
    await gap?.assertSaved(destinations);
    const before = await readCounts(destinations, signal);
    onProgress({ step: 'deleting the current data', keys: 0 });
    for (const [index, destination] of destinations.entries()) {
      const { connection, writer } = destination;
      if (late !== null) writer.saveCollisions(late);
      const empty = async (first: readonly Command[]) => {
        if (!isCleared) await onEmptying?.();
        if (!isEmpty) await clear(connection, target.fact.name, signal, { first, keepsIndexes });
        isCleared = true;
      };
      await (gap === null ? empty([]) : gap.close(destination, index, empty));
      if (isEmpty) continue;
      await hasRoom(connection, signal);
      // If this is refused, the comparison finds the remaining libraries.
      await connection.call(['FUNCTION', 'FLUSH'], { timeoutMs: answerMs, signal });
    }
    const mayLackIndexes = !keepsIndexes && indexes.length + planned.samples.searchIndexes > 0;
    if (transfer.isUntried || mayLackIndexes) transfer = await planTransfer(planned);
    await loadLibraries(destinations, transfer, signal);
    await createIndexes(
      transfer.indexes,
      destinations.map((each) => askOf(each, signal)),
      transfer.losses,
    );
    // Until now, a full cache has evicted its old keys, and we have sent commands that look like those of an app.
    const emptied = await readCounts(destinations, signal);
    const mayHaveOthers = isEmpty || emptied.some((each, index) => each?.commands !== before[index]?.commands);
    const hasOtherKeys = mayHaveOthers && isAbove((await readCurrentData(target, signal)).keys ?? undefined, 0);
    const written = () => destinations.reduce((keys, { writer }) => keys + writer.written, 0);
    const expiries: number[] = [];
    const place = ({ key, db, expiresAt }: KeyRecord): Placement | null => {
      if (expiresAt !== null && expiresAt <= Date.now()) {
        expired += 1;
        return null;
      }
      expiries.push(expiresAt ?? 0);
      return { name: Buffer.from(key), database: db, mode: 'emptied' };
    };
    const onWritten = () => onProgress({ step: 'writing', keys: written() });
    await writeBackup({ ...backup, destinations, transfer, place, onProgress: onWritten });
    if (late?.uncompared && (await saveAll?.())) {
      for (const { writer } of destinations) await writer.replaceUnsaved();
      late.uncompared = 0;
    }
    onProgress({ step: 'comparing', keys: written() });
    const proof = await proveRestored({
      ...backup,
      groups,
      target,
      transfer,
      destinations,
      emptied,
      hasOtherKeys,
      expiries,
    });
    const { losses } = transfer;
    const lostWrites = destinations.reduce((sum, { writer }) => sum + writer.lostWrites, 0);
    const strayKeys = strayDocument(await findStrays(readable, manifest, signal));
    return {
      keys: (await readCurrentData(target, signal)).keys ?? written(),
      expired,
      ...proof,
      ...(losses.length > 0 && { losses }),
      ...(transfer.indexes.length > 0 && { createdIndexes: transfer.indexes.map(({ name }) => printable(name)) }),
      ...(lostWrites > 0 && { lostWrites }),
      ...(strayKeys !== null && { strayKeys }),
    };
  } catch (error) {
    if (!isCleared || signal.aborted || !(error instanceof Error)) throw error;
    const isFull = isRediscueError(error) && error.code === backupErrors.table.memoryFull.code;
    throw backupErrors.notRestored({ server: target.fact.name, why: error.message, keptAs, isFull }, { cause: error });
  } finally {
    for (const { connection } of destinations) connection.close();
  }
}

/**
 * Before anything is saved or asked for its sake. `databases`: those that will be written to. Throws
 * `backup/replica-not-writable`, `backup/no-such-database`, `server/unusable` and `backup/no-primary`.
 */
export async function assertWritable(
  target: Target,
  signal: AbortSignal,
  databases: Iterable<number> = [],
): Promise<void> {
  const last = Math.max(0, ...databases);
  for (const group of await settledSources(target, signal, { empties: true }))
    if (last === 0) primaryOf(group, target);
    else (await openDestination(group, target, [last], signal)).connection.close();
}

function primaryOf({ candidates, follows }: SourceGroup, target: Target): Endpoint {
  const primary = candidates.find(({ role }) => role === 'primary');
  if (primary === undefined)
    throw backupErrors.replicaNotWritable({
      server: candidates[0]?.endpoint.subject ?? target.fact.name,
      primary: follows,
    });
  return primary.endpoint;
}

/**
 * `databases`: those that keys go to. Where one is missing, they would land in another. Throws
 * `backup/no-such-database`.
 */
export async function openDestination(
  group: SourceGroup,
  target: Target,
  databases: Iterable<number>,
  signal: AbortSignal,
): Promise<Destination> {
  const endpoint = primaryOf(group, target);
  const { connection } = await openServer(endpoint, target, signal);
  const last = Math.max(0, ...databases);
  if (
    last > 0 &&
    (await ignoresSelect((commands) => connection.pipeline(commands, { timeoutMs: answerMs, signal }), 0))
  ) {
    connection.close();
    const reply = 'it accepts every SELECT, and has only one database';
    throw backupErrors.noSuchDatabase({ server: endpoint.subject, database: last, reply, isCluster: false });
  }
  // The database of the URL was selected, and writers begin in the first.
  for (const database of [last, 0]) {
    const reply = await connection.call(['SELECT', String(database)], { timeoutMs: answerMs, signal });
    if (!(reply instanceof RedisError)) continue;
    connection.close();
    throw backupErrors.noSuchDatabase({
      server: endpoint.subject,
      database,
      reply: reply.text,
      isCluster: /cluster mode/i.test(reply.text),
    });
  }
  return {
    server: endpoint.subject,
    slots: group.slots,
    connection,
    writer: new KeyWriter(connection, endpoint.subject, signal),
  };
}

/**
 * Data is replaced by a part of a backup only if that is accepted, and never by nothing. Throws `backup/not-taken`.
 */
export function assertAcceptable(
  losses: readonly Loss[],
  { shards }: Manifest,
  { fact }: Target,
  acceptsLosses: boolean,
): void {
  // Search indexes can be made again from the keys.
  if (losses.every(({ what }) => what === 'search-indexes')) return;
  const lost = keysLost(losses);
  const isAllLost = lost > 0 && lost >= shards.reduce((sum, { keys }) => sum + keys, 0);
  if (isAllLost) throw backupErrors.notTaken({ server: fact.name, reply: losses.map(({ why }) => why).join('; ') });
  if (!acceptsLosses) throw backupErrors.notTaken({ server: fact.name, reply: lossesText(losses), isPartial: true });
}

/** Only loading a library shows whether a server takes it. One that it refuses moves to the losses of the transfer. */
async function loadLibraries(
  destinations: readonly Destination[],
  transfer: Transfer,
  signal: AbortSignal,
): Promise<void> {
  for (const code of transfer.libraries.splice(0)) {
    const command = ['FUNCTION', 'LOAD', 'REPLACE', Buffer.from(code, 'latin1')];
    const replies = await Promise.all(
      destinations.map(({ connection }) => connection.call(command, { timeoutMs: answerMs, signal })),
    );
    const refusal = replies.find((reply) => reply instanceof RedisError);
    if (refusal === undefined) transfer.libraries.push(code);
    else loseLibrary(transfer.losses, code, refusal.text.replace(/\p{Cc}/gu, ' ').slice(0, 200));
  }
}
