import { readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { expect, test } from 'vitest';
import { eventually, type Server, startProxy, startSentinels, startServer, World } from '../../../../testbed/index.ts';
import { fileOf, runsOf } from '../../src/run/journal/records.ts';
import { runCommand } from '../run.ts';

const runIn =
  (world: World, url: string) =>
  (...args: string[]) =>
    runCommand(world, args, {
      folder: world.folder,
      environment: { DOCKER_HOST: 'unix:///nonexistent', REDIS_URL: url },
    });

const hzOf = async (server: Server) => (await server.client()).info('configured_hz');

/** Listens on the port of `first`, at another address, as a Service of Kubernetes does. */
async function proxyOnSamePort(world: World, first: Server) {
  const proxy = { url: `redis://127.0.0.2:${first.port}`, to: first };
  const sockets: Socket[] = [];
  const listener = createServer((near) => {
    const far = connect(proxy.to.port, '127.0.0.1');
    sockets.push(near, far);
    near.on('error', () => far.destroy()).pipe(far);
    far.on('error', () => near.destroy()).pipe(near);
  });
  await new Promise<void>((resolve) => listener.listen(first.port, '127.0.0.2', resolve));
  world.defer(() => {
    for (const socket of sockets) socket.destroy();
    listener.close();
  });
  return proxy;
}

async function failOver({ primary, replicas, sentinels }: Awaited<ReturnType<typeof startSentinels>>) {
  const next = replicas[0] as Server;
  await next.call('REPLICAOF', 'NO', 'ONE');
  await primary.call('REPLICAOF', '127.0.0.1', String(next.port));
  for (const each of sentinels) {
    await each.call('SENTINEL', 'REMOVE', 'mymaster');
    await each.call('SENTINEL', 'MONITOR', 'mymaster', '127.0.0.1', String(next.port), '1');
  }
  const client = await next.client();
  await eventually('the former primary is a replica', async () => (await client.info('slave0'))?.includes('online'));
  return next;
}

/** Rewrites the journal of `config-1`. */
function editJournal(world: World, edit: (text: string) => string): void {
  const file = fileOf(runsOf(world.folder), 'config-1');
  writeFileSync(file, edit(readFileSync(file, 'utf8')));
}

const onLinux = test.skipIf(process.platform !== 'linux');
const options = { timeout: 90_000 };
const small = { sentinels: 1, quorum: 1 };

onLinux("an undo finds the former primary behind a proxy on the servers' own port", options, async () => {
  await using world = new World();
  const group = await startSentinels(world, small);
  const proxy = await proxyOnSamePort(world, group.primary);
  const run = runIn(world, proxy.url);
  await run('config', 'apply', 'hz=20', '--yes');
  expect(await hzOf(group.primary)).toBe('20');
  proxy.to = await failOver(group);
  const { status, stdout } = await run('undo', 'config-1', '--yes');
  expect([status, await hzOf(group.primary), await hzOf(proxy.to)], stdout).toEqual([0, '10', '10']);
});

onLinux("an earlier release's run that kept a proxy's address isn't undone after a failover", options, async () => {
  await using world = new World();
  const group = await startSentinels(world, small);
  const proxy = await proxyOnSamePort(world, group.primary);
  const run = runIn(world, proxy.url);
  await run('config', 'apply', 'hz=20', '--yes');
  const { port } = group.primary;
  editJournal(world, (text) => text.replaceAll(`127.0.0.1:${port}`, `127.0.0.2:${port}`));
  proxy.to = await failOver(group);
  const { status, stdout } = await run('undo', 'config-1', '--yes');
  expect(stdout).toMatch(/another\s+server/);
  expect([status, await hzOf(group.primary), await hzOf(proxy.to)]).toEqual([1, '20', '10']);

  proxy.to = group.primary;
  expect([(await run('undo', 'config-1', '--yes')).status, await hzOf(group.primary)]).toEqual([0, '10']);
});

test('an undo leaves another server alone, and works once the address leads back', options, async () => {
  await using world = new World();
  const [first, other] = [await startServer(world), await startServer(world, { config: { hz: '20' } })];
  const proxy = await startProxy(world, first.port);
  const run = runIn(world, `redis://127.0.0.1:${proxy.port}`);
  await run('config', 'apply', 'hz=20', '--yes');
  proxy.lead(other.port);
  const { status, stdout } = await run('undo', 'config-1', '--yes');
  expect([status, await hzOf(first), await hzOf(other)], stdout).toEqual([1, '20', '20']);
  expect(stdout).toContain(`127.0.0.1:${first.port}`);

  proxy.lead(first.port);
  expect([(await run('undo', 'config-1', '--yes')).status, await hzOf(first)]).toEqual([0, '10']);
});

test.for(['this', 'an earlier'])('a run of %s release is undone after a restart', options, async (release) => {
  await using world = new World();
  const server = await startServer(world);
  const run = runIn(world, `redis://127.0.0.1:${(await startProxy(world, server.port)).port}`);
  await run('config', 'apply', 'hz=20', '--yes');
  if (release !== 'this') editJournal(world, (text) => text.replace(/,"reached":\{.*?\}/, ''));
  await server.stop();
  await server.start();
  expect(await hzOf(server)).toBe('20');
  expect([(await run('undo', 'config-1', '--yes')).status, await hzOf(server)]).toEqual([0, '10']);
});

test("promote-replica names the Sentinels of a primary's own address", options, async () => {
  await using world = new World();
  const { primary, sentinels } = await startSentinels(world, small);
  const run = runIn(world, `redis://127.0.0.1:${primary.port}`);
  const target = `sentinel://127.0.0.1:${sentinels[0]?.port}/mymaster`;
  expect((await run('run', 'promote-replica', '--dry-run')).stderr).toContain(target);
  expect((await run('run', 'promote-replica', '--dry-run', '--target', target)).status).toBe(0);
});

/** As after a crash: the journal of `config-1` ends with the line that announces its first step. */
const interrupt = (world: World) => editJournal(world, (text) => text.replace(/("event":"intent".*\n)[\s\S]*/, '$1'));

test('a run is not continued on another server', options, async () => {
  await using world = new World();
  const [first, other] = [await startServer(world), await startServer(world)];
  const proxy = await startProxy(world, first.port);
  const run = runIn(world, `redis://127.0.0.1:${proxy.port}`);
  await run('config', 'apply', 'hz=20', '--yes');
  interrupt(world);
  proxy.lead(other.port);
  const { status, stdout } = await run('run', 'resume', 'config-1', '--yes');
  expect([status, await hzOf(other)], stdout).toEqual([3, '10']);
  expect(stdout).toMatch(/another\s+server/);

  proxy.lead(first.port);
  expect((await run('run', 'resume', 'config-1', '--yes')).status).toBe(0);
});

test('a step that was repeated after a restart is undone', options, async () => {
  await using world = new World();
  const server = await startServer(world);
  const run = runIn(world, `redis://127.0.0.1:${(await startProxy(world, server.port)).port}`);
  await run('config', 'apply', 'hz=20', '--yes');
  interrupt(world);
  editJournal(world, (text) => `${text}${JSON.stringify({ event: 'failed', step: 0, why: '', at: new Date() })}\n`);
  await server.stop();
  await server.start();
  await server.call('CONFIG', 'SET', 'hz', '10');
  const client = await server.client();
  await eventually('it is older than the next step', async () => Number(await client.info('uptime_in_seconds')) > 2);
  expect((await run('run', 'resume', 'config-1', '--yes')).status).toBe(0);
  const { status, stdout } = await run('undo', 'config-1', '--yes');
  expect([status, await hzOf(server)], stdout).toEqual([0, '10']);
});
