import { randomUUID } from 'node:crypto';
import { createRequire } from 'node:module';
import type * as Bull from 'bullmq';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { eventually, npmPackage, World } from '../../../../testbed/index.ts';
import { unsupportedParts } from '../../src/clients/unsupported.ts';
import { guard } from '../../src/index.ts';
import { libraries, type WorkerSetup, workers } from './matrix.ts';
import { ioredisOptions, load, open, openIoredis } from './open.ts';
import { cut, directRoute, proxiedRoute, type Route, type Servers, startServers } from './servers.ts';

vi.setConfig({ maxConcurrency: workers.length });
const world = new World();
let servers: Servers;

const newest = (name: string) => libraries.findLast((one) => one.name === name) as (typeof libraries)[number];
/** BullMQ 5 brings its own ioredis. For BullMQ 6, the application installs one. */
const folderOf = (version: string): string =>
  npmPackage('bullmq', version, version.startsWith('5.') ? [] : [`ioredis@${newest('ioredis').version}`]);
const requireIn = (version: string) => createRequire(`${folderOf(version)}/`);

afterAll(() => world.end());
beforeAll(async () => {
  for (const { version } of workers) requireIn(version)('bullmq');
  for (const name of ['node-redis', 'iovalkey']) load(newest(name));
  servers = await startServers(world);
});

function connectionFor(own: World, { version, connection }: WorkerSetup, route: Route): Bull.ConnectionOptions {
  if (connection === 'options') return ioredisOptions(route) as Bull.ConnectionOptions;
  if (connection === 'node-redis') {
    const client = open(own, newest(connection), route);
    client.on('error', () => undefined);
    // Later versions do this by themselves.
    if (version !== '6.9.0') return requireIn(version)('bullmq').createNodeRedisClient(client);
    return client as unknown as Bull.ConnectionOptions;
  }
  const client = openIoredis(
    connection === 'ioredis' ? requireIn(version)('ioredis') : load(newest(connection)),
    route,
  );
  // BullMQ insists on it.
  Object.assign(client.options, { maxRetriesPerRequest: null });
  client.on('error', () => undefined);
  own.defer(() => client.disconnect());
  return client as unknown as Bull.ConnectionOptions;
}

describe.concurrent('guard', () => {
  test.each(workers)('BullMQ $version, $topology, with $connection', async (setup) => {
    const { Queue, Worker } = requireIn(setup.version)('bullmq') as typeof Bull;
    // The clients are closed while the servers still run.
    await using own = new World();
    const route = await proxiedRoute(own, servers, setup.topology);
    const name = randomUUID();
    const prefix = '{bull}';
    const direct = connectionFor(own, setup, directRoute(servers, setup.topology));
    const queue = new Queue(name, { prefix, connection: direct });
    const done: string[] = [];
    const worker = new Worker(name, async () => undefined, {
      prefix,
      concurrency: 2,
      // A job that was fetched just before a connection closed comes back soon.
      lockDuration: 3000,
      stalledInterval: 1000,
      maxStalledCount: 100,
      connection: connectionFor(own, setup, route),
    });
    const guarded = guard(worker, { stuckAfterMs: 1000, onRestart: () => undefined });
    worker.on('completed', (job) => done.push(job.name));
    worker.on('error', () => undefined);
    own.defer(() => {
      guarded.stop();
      return Promise.all([worker.close(true), queue.close()]);
    });
    const does = async (job: string) => {
      await queue.add(job, {});
      await eventually(`the job "${job}" is done`, () => done.includes(job));
    };
    await does('first');

    cut(route, true);
    await queue.add('during an outage', {});
    cut(route);
    await does('after an outage');

    // Whatever the reason: its loop takes no more jobs.
    const { restarts } = guarded;
    Object.assign(guarded.worker, { _getNextJob: () => new Promise(() => undefined) });
    await eventually(
      'the guard restarts it',
      async () => (await queue.add('other', {})) && guarded.restarts > restarts,
      { everyMs: 250 },
    );
    await does('after a restart');

    for (const proxy of route.proxies) proxy.hold();
    await queue.add('while its connections hang', {}, { delay: 100 });
    await eventually('it has new connections', () => done.includes('while its connections hang'));

    expect(done).toContain('during an outage');
    expect(unsupportedParts({}).filter(({ cause }) => cause.includes(name))).toEqual([]);
  });
});
