import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, expect, test } from 'vitest';
import {
  Authority,
  can,
  canSlowDisk,
  eventually,
  freePort,
  limitCpu,
  type Server,
  slowDisk,
  startServer,
  tlsOnly,
  World,
  worldOnDisk,
} from '../../../../testbed/index.ts';
import { hours, minutes } from '../../src/diagnose/judge/causes/alerts/index.ts';
import { Group } from './group.ts';

const world = new World('rediscue-machine-rules-');
afterAll(() => world.end());

/** The rules that fire for each of two servers. The first one has the fault. */
async function compare(seconds: number, ...servers: [Server, Server]): Promise<string[][]> {
  const groups = servers.map((server) => new Group(world, [server]));
  return Promise.all(groups.map((group) => group.pass(seconds, seconds / 60)));
}

/** How long the server stood still for a save, which has ended afterwards. */
async function forkMs(server: Server, onFork = () => {}): Promise<number> {
  await server.call('BGSAVE');
  onFork();
  const info = async () =>
    String(await server.call('INFO', 'persistence')) + String(await server.call('INFO', 'stats'));
  await eventually('the save is over', async () => (await info()).includes('rdb_bgsave_in_progress:0'));
  return Number(/latest_fork_usec:(\d+)/.exec(await info())?.[1]) / 1000;
}

test.skipIf(!can('cgroups')).concurrent('fork-slow: a server with a hundredth of a core', async () => {
  const [slow, healthy] = await Promise.all([startServer(world), startServer(world)]);
  await slow.call('DEBUG', 'POPULATE', '100000', 'order', '1000');
  const share = limitCpu(world, slow.pid, 1);
  // On a busy machine, the healthy one may stand still, too. And a lucky fork needs less than its share.
  await eventually('a slow fork', async () => {
    share(0.01);
    return (await forkMs(slow, () => share(1))) > 200;
  });
  await eventually('a fast fork', async () => (await forkMs(healthy)) < 50);
  const [first, second] = await compare(minutes(2), slow, healthy);
  expect(first).toContain('fork-slow');
  expect(second).not.toContain('fork-slow');
});

test.skipIf(!canSlowDisk()).concurrent('disk-slow: a disk that takes 20 kB a second', async () => {
  await using world = worldOnDisk();
  const config = { appendonly: 'yes', appendfsync: 'everysec' };
  const servers = await Promise.all([startServer(world, { config }), startServer(world, { config })]);
  const [slow, healthy] = servers;
  const groups = servers.map((server) => new Group(world, [server]));
  await Promise.all(groups.map((group) => group.pass(minutes(1))));
  const release = slowDisk(world, slow.pid, 20_000);
  const waits = async () => Number(/aof_delayed_fsync:(\d+)/.exec(String(await slow.call('INFO', 'persistence')))?.[1]);
  await eventually('writes waited for the disk', async () => {
    for (const server of [slow, healthy]) await server.call('SET', 'order', 'x'.repeat(100_000));
    await sleep(200);
    return (await waits()) >= 3;
  });
  release();
  const [first, second] = await Promise.all(groups.map((group) => group.pass(minutes(1))));
  expect(first).toContain('disk-slow');
  expect(second).not.toContain('disk-slow');
});

test.concurrent('memory-fragmented: three of four keys are deleted', async () => {
  const [sparse, healthy] = await Promise.all([startServer(world), startServer(world)]);
  for (const server of [sparse, healthy]) await server.call('DEBUG', 'POPULATE', '200000', 'order', '1000');
  const script = "for i = 0, 199999 do if i % 4 ~= 0 then redis.call('DEL', 'order:' .. i) end end";
  await sparse.call('EVAL', script, '0');
  const [first, second] = await compare(hours(1.1), sparse, healthy);
  expect(first).toContain('memory-fragmented');
  expect(second).not.toContain('memory-fragmented');
});

test.skipIf(!can('openssl')).concurrent('certificate-ends: in five days', async () => {
  const authority = new Authority(world);
  const secured = async (toDays: number) => {
    const port = await freePort();
    const config = tlsOnly(port, authority, authority.issue(`in-${toDays}-days`, { toDays }), 'optional');
    return startServer(world, { port, tls: true, config, login: { tls: { ca: authority.certificate } } });
  };
  const [first, second] = await compare(minutes(2), await secured(5), await secured(60));
  expect(first).toContain('certificate-ends');
  expect(second).not.toContain('certificate-ends');
});

test.concurrent('budget-burns: a server that hangs for two of three probes', async () => {
  const [flapping, healthy] = await Promise.all([startServer(world), startServer(world)]);
  let round = 0;
  const stall = async () => {
    round += 1;
    if (round % 3 === 0) flapping.thaw();
    else flapping.freeze();
  };
  const burning = new Group(world, [flapping], { limitMs: 1000 });
  await burning.pass(minutes(4), 2);
  const budgets = ['budget-burns', 'budget-burns-fast', 'budget-burns-slowly'];
  expect(await burning.pass(minutes(18), 9, stall)).toEqual(expect.arrayContaining(budgets));
  expect(await new Group(world, [healthy]).rest(minutes(20))).toEqual([]);
});
