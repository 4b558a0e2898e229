// What is lost when a server is killed that the archive follows: npm run bench -- archive-loss [--runs 20] [--shards 3]
// [--with-archive]
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Client, eventually, type Server, seeded, startCluster, startServer, World } from '../testbed/index.ts';
import { median, table } from './measure.ts';

const program = join(import.meta.dirname, '..', 'packages', 'rediscue', 'bin', 'rediscue.js');
/** The default of `--every`, whose promise this proves. */
const everyMs = 1000;
const lanes = 3;

interface Write {
  key: string;
  sentAt: number;
  /** Unix time in milliseconds, like all times here. */
  acknowledgedAt: number;
}

interface Loss {
  writes: number;
  perSecond: number;
  /** Writes that were acknowledged more than `everyMs` before the kill, and are missing. */
  old: number;
  /** All acknowledged writes that are missing. */
  all: number;
  /** After a restore to a time: writes that were acknowledged by then, and are missing. */
  missingAt: number;
  /** How long after that time the last restored write was sent. */
  beyondMs: number;
}

/** The exit status is 1 when a write is missing that `--every` promises. */
export async function archiveLoss({
  runs,
  shards,
  seed,
  'with-archive': withArchive,
}: {
  runs: number;
  shards: number;
  seed: number;
  'with-archive': boolean;
}): Promise<string> {
  const random = seeded(seed);
  const losses: Loss[] = [];
  for (let run = 0; run < runs; run += 1) losses.push(await killed(shards, withArchive, random));
  const sum = (of: keyof Loss) => losses.reduce((total, loss) => total + loss[of], 0);
  if (sum('old') + sum('missingAt') > 0) process.exitCode = 1;
  const row = (name: string, { writes, perSecond, old, all, missingAt, beyondMs }: Loss) => [
    name,
    ...[writes, perSecond, old, all, missingAt, beyondMs].map((value) => value.toFixed(0)),
  ];
  return [
    table([
      [
        'run',
        'writes',
        'writes/s',
        `missing, older than ${everyMs} ms`,
        'missing at all',
        'missing at a time',
        'beyond that time, ms',
      ],
      ...losses.map((loss, index) => row(String(index + 1), loss)),
    ]),
    `${runs} kills of ` +
      `${shards === 1 ? 'a server' : `a cluster of ${shards} shards`}${withArchive ? ' and its archive' : ''}, ` +
      `${median(losses.map(({ perSecond }) => perSecond)).toFixed(0)} writes/s`,
    `acknowledged more than ${everyMs} ms before the kill, and missing: ${sum('old')} of ${sum('writes')} (must be 0)`,
    `acknowledged by the time of a restore --at, and missing: ${sum('missingAt')} (must be 0); written up to ` +
      `${Math.max(...losses.map(({ beyondMs }) => beyondMs)).toFixed(0)} ms later, and there`,
  ].join('\n');
}

async function killed(shards: number, withArchive: boolean, random: (below: number) => number): Promise<Loss> {
  await using world = new World('rediscue-bench-');
  const { nodes, target } = await (shards === 1 ? alone(world) : startCluster(world, { primaries: shards }));
  const store = join(world.folder, 'store');
  let output = '';
  const archive = world.spawn(process.execPath, [program, 'archive', target, '--store', store, '--json'], {
    onOutput: (text) => (output += text),
  });
  await eventually('the archive has its first backup', () => output.includes('"backup"'));

  const prefixes = await prefixesOf(nodes);
  const writes: Write[] = [];
  const began = Date.now();
  const writing = nodes.flatMap((node, index) =>
    Array.from({ length: lanes }, (_, lane) => write(node, `${prefixes[index]}:${lane}`, writes)),
  );
  await sleep(4000 + random(3000));
  const killedAt = Date.now();
  if (withArchive) archive.kill('SIGKILL');
  for (const node of nodes) node.child?.kill('SIGKILL');
  await Promise.all(writing);
  if (!withArchive) {
    const ended = once(archive, 'exit');
    archive.kill('SIGINT');
    await ended;
  }

  // The servers wrote nothing to their disks.
  for (const node of nodes) await node.start();
  const clients = await Promise.all(nodes.map((node) => node.client()));
  for (const client of clients)
    if (shards > 1)
      await eventually('the cluster is whole', async () =>
        String(await client.call('CLUSTER', 'INFO')).includes('cluster_state:ok'),
      );
  const keysAt = async (at: string) => {
    await restore(world, store, target, at);
    return keysOf(clients);
  };
  const held = await keysAt('latest');
  const missing = writes.filter(({ key }) => !held.has(key));
  const time = began + random(killedAt - 2 * everyMs - began);
  const heldThen = await keysAt(new Date(time).toISOString());
  for (const client of clients) client.close();
  return {
    writes: writes.length,
    perSecond: (writes.length / (killedAt - began)) * 1000,
    old: missing.filter(({ acknowledgedAt }) => acknowledgedAt < killedAt - everyMs).length,
    all: missing.length,
    missingAt: writes.filter(({ key, acknowledgedAt }) => acknowledgedAt <= time && !heldThen.has(key)).length,
    beyondMs: writes.reduce((most, { key, sentAt }) => (heldThen.has(key) ? Math.max(most, sentAt - time) : most), 0),
  };
}

async function alone(world: World): Promise<{ nodes: Server[]; target: string }> {
  const server = await startServer(world);
  return { nodes: [server], target: `redis://127.0.0.1:${server.port}` };
}

/** For each server, a prefix of keys that belong to it. */
async function prefixesOf(nodes: readonly Server[]): Promise<string[]> {
  if (nodes.length === 1) return ['key'];
  const prefixes: string[] = [];
  for (const node of nodes)
    for (let n = 0; ; n += 1) {
      const client = await node.client();
      const isOwn = (await client.refusal('GET', `{${n}}`)) === null;
      client.close();
      if (!isOwn) continue;
      prefixes.push(`{${n}}`);
      break;
    }
  return prefixes;
}

/** Sends small writes one after the other, until the server is gone. */
async function write(node: Server, prefix: string, writes: Write[]): Promise<void> {
  const client = await node.client();
  try {
    for (let n = 0; ; n += 1) {
      const key = `${prefix}:${n}`;
      const sentAt = Date.now();
      await client.call('SET', key, '1');
      writes.push({ key, sentAt, acknowledgedAt: Date.now() });
      await sleep(1);
    }
  } catch {
    client.close();
  }
}

async function restore(world: World, store: string, target: string, at: string): Promise<void> {
  let output = '';
  const child = world.spawn(
    process.execPath,
    [program, 'backup', 'restore', 'latest', '--store', store, '--at', at, '--to', target, '--no-backup', '--yes'],
    {
      onOutput: (text) => (output += text),
    },
  );
  const [status] = await once(child, 'exit');
  if (status !== 0) throw new Error(`restoring ${at} ended with ${status}: ${output}`);
}

async function keysOf(clients: readonly Client[]): Promise<Set<string>> {
  const keys = await Promise.all(clients.map((client) => client.call('KEYS', '*')));
  return new Set(keys.flatMap((some) => (some as Buffer[]).map(String)));
}
