import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { assert, describe, expect, test } from 'vitest';
import {
  can,
  composeLabels,
  eventually,
  freePort,
  namespace,
  projectFolder,
  type Server,
  type ServerOptions,
  Stranger,
  startEngineDouble,
  startServer,
  World,
} from '../../../../../testbed/index.ts';
import { openAny, openServer } from '../../../src/diagnose/sources/probes/open-server.ts';
import { targetsOf } from '../../../src/diagnose/targets/index.ts';
import { announcedAt, endpointAt } from '../../../src/redis/target/index.ts';
import { openConnection } from '../../../src/watch/probes/open.ts';
import { runCommand } from '../../run.ts';

const password = 'far-side-0123456789abcdef';
const locked = { config: { requirepass: password, masterauth: password }, login: { password } };

/** Returns what stops it. */
async function forward(
  world: World,
  { port, options }: Server,
  from = port,
  program = 'socat',
): Promise<() => Promise<unknown>> {
  const ends = [`TCP-LISTEN:${from},bind=127.0.0.1,fork,reuseaddr`, `TCP:${options.host ?? '127.0.0.1'}:${port}`];
  const child = world.spawn(program, ['-d', '-d', ...ends]);
  // Its first notice says that it listens.
  if (child.stderr) await once(child.stderr.resume(), 'data');
  return () => {
    child.kill();
    return once(child, 'exit');
  };
}

type Start = (options: ServerOptions) => Promise<Server>;

/** Starts servers that have a loopback address of their own. */
function farMachine(world: World): Start {
  const { exec: through, inside: host } = namespace(world);
  const open = { bind: `127.0.0.1 ${host}`, 'protected-mode': 'no' };
  return (options) => startServer(world, { ...options, through, host, config: { ...options.config, ...open } });
}

async function replicated(start: Start, port: number): Promise<[Server, Server]> {
  const primary = await start(locked);
  const replica = await start({
    ...locked,
    port,
    config: { ...locked.config, replicaof: `127.0.0.1 ${primary.port}` },
  });
  const client = await primary.client();
  await eventually('the replica is online', async () => (await client.info('slave0'))?.includes('online') === true);
  client.close();
  return [primary, replica];
}

const apply = ['config', 'apply', 'hz=40', '--yes'];
const envFor = (port: number) => ({ '.env': `REDIS_URL=redis://:${password}@127.0.0.1:${port}\n` });
const fileOf = ({ configFile }: Server): string => readFileSync(configFile, 'utf8');

describe.runIf(can('socat') && can('namespaces'))('through a forwarded port', () => {
  test.each([false, true])('a setting is saved on the far machine (a container claims the port: %s)', async (runs) => {
    await using world = new World();
    const server = await farMachine(world)(locked);
    const { port } = server;
    await forward(world, server);
    const compose =
      'services:\n  redis:\n    image: redis:7\n    command: redis-server /r.conf --hz 20\n' +
      `    volumes: ["./redis.conf:/r.conf"]\n    ports: ["${port}:6379"]\n`;
    const folder = projectFolder(world, { ...envFor(port), 'compose.yaml': compose, 'redis.conf': 'hz 15\n' });
    const labels = Object.fromEntries(composeLabels(world, 'redis', folder).map((label) => label.split('=')));
    const container = { name: 'shop-redis-1', labels, port, pid: process.pid };
    const environment = runs ? { DOCKER_HOST: await startEngineDouble(world, [container]) } : {};
    expect(await runCommand(world, apply, { folder, environment })).toMatchObject({ status: 0 });
    expect(readFileSync(join(folder, 'compose.yaml'), 'utf8')).toBe(compose);
    expect(fileOf(server)).toContain('hz 40');
    const { stdout } = await runCommand(world, ['diagnose', '-v'], { folder, environment });
    expect(stdout).not.toContain('server-has-no-password');
  });

  test("a local server on a replica's port gets no password", async () => {
    await using world = new World();
    const stranger = await Stranger.start(world, password);
    const [primary, replica] = await replicated(farMachine(world), stranger.server.port);
    await forward(world, primary);
    const folder = projectFolder(world, envFor(primary.port));
    const run = (...words: string[]) => runCommand(world, words, { folder });
    expect(await run('backup', 'create')).toMatchObject({ status: 0 });
    expect(await run(...apply)).toMatchObject({ status: 1, stdout: expect.stringContaining(`:${replica.port}`) });
    expect(fileOf(primary)).toContain('hz 40');
    const plan = await run('run', 'rotate-passwords', '--dry-run');
    expect(plan.stdout + plan.stderr).toContain(`:${replica.port}`);
    expect(await stranger.logins()).toEqual([]);
  });

  test('nor does it get one after the tunnel has exited', async () => {
    await using world = new World();
    const stranger = await Stranger.start(world, password);
    const [primary, replica] = await replicated(farMachine(world), stranger.server.port);
    const stop = await forward(world, primary);
    const { signal } = new AbortController();
    const project = projectFolder(world, envFor(primary.port));
    const request = { targets: [], project, budgetMs: 60_000, windowMs: 0, write: false, environment: {} };
    const [target] = (await targetsOf(request, null, signal)).targets;
    assert(target);
    const endpoint = announcedAt('127.0.0.1', replica.port, endpointAt('127.0.0.1', primary.port));
    const probe = () =>
      openConnection({ endpoint, target, signal, isSentinel: false, logsIn: true, usesAdmin: true, limitMs: 5000 });
    expect(await probe()).toMatchObject({ reason: 'password-withheld' });
    await stop();
    // The programs on a port are looked up again after two seconds.
    await sleep(2100);
    const later = await probe();
    await openServer(endpoint, target, signal).catch(() => null);
    expect(await stranger.logins()).toEqual([]);
    expect(later).toMatchObject({ reason: 'password-withheld' });
    // The target is a server of this machine now, so its loopback addresses are ours.
    await startServer(world, { ...locked, port: primary.port });
    (await openServer(endpoint, target, signal)).connection.close();
  });

  test("a tunnel to another machine on a replica's port gets no password", async () => {
    await using world = new World();
    const stranger = await Stranger.start(world, password);
    const [primary, replica] = await replicated(farMachine(world), await freePort());
    await forward(world, primary);
    await forward(world, stranger.server, replica.port);
    await runCommand(world, apply, { folder: projectFolder(world, envFor(primary.port)) });
    expect(await stranger.logins()).toEqual([]);
    expect(fileOf(primary)).toContain('hz 40');
  });

  test.each(['another', 'this'])('a replica on %s machine is changed if its port leads to it', async (machine) => {
    await using world = new World();
    const start: Start = machine === 'this' ? (options) => startServer(world, options) : farMachine(world);
    const [primary, replica] = await replicated(start, await freePort());
    const port = await freePort();
    await forward(world, primary, port);
    if (machine === 'another') await forward(world, replica);
    expect(await runCommand(world, apply, { folder: projectFolder(world, envFor(port)) })).toMatchObject({ status: 0 });
    expect(fileOf(replica)).toContain('hz 40');
  });

  test.each(['socat', 'unknown'])("a local server isn't the primary of a Sentinel behind %s", async (name) => {
    await using world = new World();
    const [start, { port }] = [farMachine(world), await startServer(world)];
    await start({ port });
    const sentinel = await start({ sentinel: true, config: { sentinel: `monitor shop 127.0.0.1 ${port} 1` } });
    const client = await sentinel.client();
    world.defer(() => client.close());
    await eventually('Sentinel has the run ID', async () =>
      /[\da-f]{40}/.test(String(await client.call('SENTINEL', 'MASTER', 'shop'))),
    );
    const program = join(world.folder, name);
    world.run('sh', ['-c', 'ln -s "$(command -v socat)" "$0"', program]);
    await forward(world, sentinel, sentinel.port, program);
    const folder = projectFolder(world, { '.env': `REDIS_URL=sentinel://127.0.0.1:${sentinel.port}/shop\n` });
    expect(await runCommand(world, ['backup', 'create'], { folder })).toMatchObject({ status: 3 });
    if (name === 'socat') {
      expect((await runCommand(world, apply, { folder })).stderr).toMatch(/Forward\s+port/);
      const cli = ['cli', '--target', `sentinel://127.0.0.1:${sentinel.port}/shop`, 'PING'];
      expect((await runCommand(world, cli, { folder })).stderr).toContain(`Forward port ${port} too`);
    }
    expect((await runCommand(world, ['diagnose'], { folder })).stdout).toContain(`${port}:127.0.0.1:${port}`);
  });
});

test("a socket in a container's volume isn't opened on the host, unless the user names it", async () => {
  await using world = new World();
  const socket = join(world.folder, 's');
  await startServer(world, { config: { unixsocket: socket } });
  const folder = projectFolder(world, {
    'compose.yaml':
      `services:\n  app:\n    image: shop:1\n    environment:\n      REDIS_URL: unix://${socket}\n` +
      `    volumes: ["sockets:${world.folder}"]\nvolumes:\n  sockets:\n`,
  });
  const why = 'only inside the container of app';
  expect((await runCommand(world, ['keys'], { folder })).stderr).toContain(why);
  expect(await runCommand(world, ['keys', `unix://${socket}`], { folder })).toMatchObject({ status: 0 });
  // Runbooks open their servers like this.
  const { signal } = new AbortController();
  const request = { targets: [], project: folder, budgetMs: 60_000, windowMs: 0, write: false, environment: {} };
  const { targets } = await targetsOf(request, null, signal);
  await expect(Promise.all(targets.map((target) => openAny(target, signal)))).rejects.toThrow(why);
});
