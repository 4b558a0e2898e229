import { createWriteStream } from 'node:fs';
import { statfs } from 'node:fs/promises';
import { dirname } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { bytes } from '../../common/text/bytes.ts';
import { backupErrors } from '../../data/backup/errors.ts';
import { isHarmlessToFollow } from '../../data/backup/gap/gap.ts';
import { openSnapshot } from '../../data/backup/sources/open-snapshot.ts';
import { objectionToSync } from '../../data/backup/sources/own-snapshot.ts';
import { scanServer } from '../../data/backup/sources/scan.ts';
import { type Candidate, groupOf } from '../../data/backup/sources/source-group.ts';
import { infoNumber } from '../../facts/servers/info.ts';
import { type Connection, RedisError } from '../../redis/index.ts';
import { Replica } from '../../redis/replication/index.ts';
import { runErrors } from '../contract/errors.ts';
import { endpointNamed, type RunServer } from './server.ts';
import type { Tools } from './tools.ts';
import { hasSentinels } from './write-pause.ts';

const resetMs = 10_000;

/**
 * Saves all data of one server as an RDB file, which is checked while it arrives, and is on the disk in the end.
 * Returns how many keys it has. `follow` takes over the connection, if the server's later writes can be had from it.
 */
export async function saveSnapshot(
  server: string,
  file: string,
  tools: Tools,
  follow?: (replica: Replica) => Promise<void>,
): Promise<number> {
  const { target, signal, project } = tools;
  const at = await tools.server(server);
  const info = await at.info();
  const used = infoNumber(info, 'used_memory');
  const { bavail, bsize } = await statfs(dirname(file));
  if (used !== undefined && used > bavail * bsize)
    throw runErrors.notPossible({
      why: `the data of ${server} takes up to ${bytes(used)}, and the disk of this folder has ${bytes(bavail * bsize)}`,
      instead: 'Run it in a folder on a larger disk.',
    });
  const endpoint = await endpointNamed(server, target, project, signal);
  const candidate: Candidate = { endpoint, role: info.has('master_link_status') ? 'replica' : 'primary' };
  const group = { ...groupOf(candidate), isWatched: await hasSentinels(at, tools) };
  await using _diskless = await withoutFile(at, candidate, tools);
  // A replica without a link sends no snapshot, but it still answers reads.
  const isCutOff = info.get('master_link_status') === 'down';
  const isClusterReplica = isCutOff && info.get('cluster_enabled') === '1';
  const refusesReads =
    isCutOff &&
    (await at.all([['DBSIZE']])).some((reply) => reply instanceof RedisError && reply.code === 'MASTERDOWN');
  await using _stale = refusesReads ? await turnedOn(at, 'replica-serve-stale-data') : null;
  await using _reads = isClusterReplica ? await withReadsWhileDown(at) : null;
  let isFollowed = false;
  const greeting = async (connection: Connection) => {
    isFollowed = follow !== undefined && (await isHarmlessToFollow(connection, signal));
    return { snapshotOnly: !isFollowed };
  };
  const { replica } = await (isCutOff
    ? scanServer(group, target, signal, { isClusterReplica })
    : openSnapshot(group, target, signal, { greeting }));
  let isKept = false;
  using _ = { [Symbol.dispose]: () => isKept || replica[Symbol.dispose]() };
  const { Examination } = await import('../../data/backup/format/examination.ts');
  const examination = new Examination(replica.snapshotBytes);
  const examined = async function* (chunks: AsyncIterable<Buffer>) {
    for await (const chunk of chunks) {
      examination.write(chunk);
      // The replica uses its buffers again.
      yield Buffer.from(chunk);
    }
  };
  await pipeline(replica.snapshot(), examined, createWriteStream(file, { mode: 0o600, flush: true }), { signal });
  const { damage, keys } = examination.end();
  if (damage !== null) throw backupErrors.snapshotDamaged({ server, why: damage });
  if (isFollowed && replica instanceof Replica) {
    await follow?.(replica);
    isKept = true;
  }
  return keys;
}

/** A cluster that has lost a primary refuses reads, too. */
async function withReadsWhileDown(at: RunServer): Promise<AsyncDisposable | null> {
  const isDown = String(await at.call('CLUSTER', 'INFO')).includes('cluster_state:fail');
  return isDown ? turnedOn(at, 'cluster-allow-reads-when-down') : null;
}

/** A server that sends its data by way of its disk could fill that, or write an intruder's file for us. */
async function withoutFile(at: RunServer, candidate: Candidate, tools: Tools): Promise<AsyncDisposable | null> {
  const { file } = await at.savePlace();
  const objection = await objectionToSync(candidate, tools.target, tools.signal, { isSpare: true });
  return objection === null && (file === '' || file.endsWith('.rdb')) ? null : turnedOn(at, 'repl-diskless-sync');
}

async function turnedOn(at: RunServer, name: string): Promise<AsyncDisposable | null> {
  if ((await at.setting(name)) !== 'no') return null;
  await at.call('CONFIG', 'SET', name, 'yes');
  // Without the signal, because an interruption must set it back, too.
  const reset = () => at.connection.call(['CONFIG', 'SET', name, 'no'], { timeoutMs: resetMs });
  return { [Symbol.asyncDispose]: async () => void (await reset()) };
}
