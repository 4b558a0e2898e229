// What the archive costs a server that writes as fast as it can, compared with an ordinary replica, and how late the
// archive is.
import { execFile } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { eventually, linkUp, type Server, startServer, World } from '../testbed/index.ts';
import { median, processorSeconds, table } from './measure.ts';

const program = join(import.meta.dirname, '..', 'packages', 'rediscue', 'bin', 'rediscue.js');
const writes = { count: 200_000, bytes: 512 };

interface Load {
  perSecond: number;
  /** Bytes of the replication stream per second. */
  streamRate: number;
  /** Processor time of the follower. */
  followerSeconds: number;
  /** Peak memory of the follower, in bytes. */
  followerBytes: number;
}

/** Both follow a server of their own, in turn: A B A B …, so that other load on the machine affects both. */
export async function archive(rounds = 5): Promise<string> {
  const replicated: Load[] = [];
  const archived: (Load & { lagMs: number })[] = [];
  for (let round = 0; round < rounds; round += 1) {
    replicated.push(await besideReplica());
    archived.push(await besideArchive());
  }
  const rate = (loads: readonly Load[]) => median(loads.map(({ perSecond }) => perSecond));
  const mebibytes = (loads: readonly Load[]) =>
    (median(loads.map(({ streamRate }) => streamRate)) / 1024 / 1024).toFixed(0);
  const used = (loads: readonly Load[]) => median(loads.map(({ followerSeconds }) => followerSeconds)).toFixed(1);
  const lag = archived.map(({ lagMs }) => lagMs);
  return [
    table([
      ['SET of 512 bytes, pipelined', 'writes/s, median', 'stream, MiB/s', 'processor time of who follows, s'],
      ['one ordinary replica follows', rate(replicated).toFixed(0), mebibytes(replicated), used(replicated)],
      ['the archive follows', rate(archived).toFixed(0), mebibytes(archived), used(archived)],
    ]),
    'memory of the archive: ' +
      `${(Math.max(...archived.map(({ followerBytes }) => followerBytes)) / 1024 / 1024).toFixed(0)} MiB at most ` +
      'in any round (at most 150 MiB)',
    `archive to replica: ${(rate(archived) / rate(replicated)).toFixed(2)} (at least 0.97)`,
    `longest time until a write was in the store: ${(median(lag) / 1000).toFixed(1)} s, median of the rounds; ` +
      `worst ${(Math.max(...lag) / 1000).toFixed(1)} s (at most 2 s)`,
  ].join('\n');
}

async function besideReplica(): Promise<Load> {
  await using world = new World('rediscue-bench-');
  const server = await startServer(world, { config });
  const replica = await startServer(world, { config: { ...config, replicaof: `127.0.0.1 ${server.port}` } });
  await linkUp(replica);
  // Awaited here, because the servers stop at the end of this block.
  return await load(server, replica.pid);
}

/** As large as it should be for a server under such load. */
const config = { 'repl-backlog-size': '256mb' };

async function besideArchive(): Promise<Load & { lagMs: number }> {
  await using world = new World('rediscue-bench-');
  const server = await startServer(world, { config });
  const store = join(world.folder, 'store');
  let output = '';
  const child = world.spawn(
    process.execPath,
    [program, 'archive', `redis://127.0.0.1:${server.port}`, '--store', store, '--json'],
    { onOutput: (text) => (output += text) },
  );
  await eventually('the archive follows', () => output.includes('"backup"'));
  const segments = join(store, 'archive', 'segments');
  await server.call('SET', 'first', '');
  await eventually('a write is stored', () => existsSync(segments));
  const controller = new AbortController();
  const watching = watchLag(server, segments, controller.signal);
  const measured = await load(server, child.pid ?? 0);
  controller.abort();
  return { ...measured, lagMs: await watching };
}

async function load(server: Server, follower: number): Promise<Load> {
  const client = await server.client();
  const offset = async () => Number(await client.info('master_repl_offset'));
  const before = await offset();
  const usedBefore = processorSeconds(follower);
  const started = performance.now();
  await promisify(execFile)('redis-benchmark', [
    '-p',
    String(server.port),
    '-t',
    'set',
    '-n',
    String(writes.count),
    '-d',
    String(writes.bytes),
    '-r',
    '100000',
    '-P',
    '16',
    '-q',
  ]);
  const seconds = (performance.now() - started) / 1000;
  const streamRate = ((await offset()) - before) / seconds;
  client.close();
  return {
    perSecond: writes.count / seconds,
    streamRate,
    followerSeconds: processorSeconds(follower) - usedBefore,
    followerBytes: residentBytes(follower),
  };
}

/** Peak memory of a process. Source: proc(5), `VmHWM` of `status`, in KiB. */
const residentBytes = (pid: number): number =>
  Number(/^VmHWM:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) * 1024;

/**
 * The longest time until everything that the server had written was in the store. Ends when the last part has arrived.
 */
async function watchLag(server: Server, segments: string, signal: AbortSignal): Promise<number> {
  const client = await server.client();
  const written: { offset: number; at: number }[] = [];
  let longest = 0;
  let isLast = false;
  while (!isLast || written.length > 0) {
    if (!isLast) {
      isLast = signal.aborted;
      written.push({ offset: Number(await client.info('master_repl_offset')), at: performance.now() });
    }
    const stored = storedUpTo(segments);
    for (let first = written[0]; first !== undefined && first.offset <= stored; first = written[0]) {
      longest = Math.max(longest, performance.now() - first.at);
      written.shift();
    }
    await sleep(20);
  }
  client.close();
  return longest;
}

/** The names of segments contain their offsets. */
function storedUpTo(segments: string): number {
  const names = readdirSync(segments, { recursive: true }).map(String);
  return Math.max(0, ...names.map((name) => Number(/\/\d{16}-(\d{16})-[^/]*\.zst$/.exec(name)?.[1] ?? 0)));
}
