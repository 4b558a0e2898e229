import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import {
  eventually,
  patientSentinels,
  startCluster,
  startSentinels,
  startServer,
  World,
} from '../../../../testbed/index.ts';
import { type Run, rediscue } from '../run.ts';

const password = 'kQ7vR2mXw9LpT4zN';
let world: World;
let folder: string;
beforeEach(() => {
  world = new World();
  folder = join(world.folder, 'shop');
  mkdirSync(folder);
});
afterEach(() => world.end());

async function run(words: string[], environment: Record<string, string> = {}): Promise<Run> {
  const result = await rediscue(world, words, { folder, environment });
  expect(result.stdout + result.stderr).not.toContain(password);
  return result;
}

test('a project with its own server: commands name it, and reach it only with --target', async () => {
  const logfile = join(world.folder, 'own.log');
  const server = await startServer(world, { login: { password }, config: { requirepass: password, logfile } });
  const address = `127.0.0.1:${server.port}`;
  writeFileSync(join(folder, '.env'), `REDIS_URL=redis://:${password}@${address}/2\n`);
  const target = `redis://:***@${address}/2`;

  const shown = await run(['status']);
  expect(shown.status).toBe(2);
  expect(shown.stdout).toMatch(new RegExp(`primary +${address} +running`));
  expect(shown.stderr).toContain(`rediscue status --target '${target}'`);
  expect(JSON.parse((await run(['status', '--json'])).stdout)).toMatchObject({
    schema: 1,
    error: { code: 'stack/none', exit: 2 },
    servers: [{ address, role: 'primary' }],
  });

  for (const [words, printed] of [
    [['cli', 'SET', 'a', 'b c'], `cli --target '${target}' SET a 'b c'`],
    [['failover', '--yes'], `failover --target '${target}' --yes`],
    [['drill', 'failover', '--fault', 'stop'], `drill failover --target '${target}'\n`],
    [['exec', '--', 'true'], 'status'],
  ] as const) {
    const refused = await run([...words]);
    expect(refused.status).toBe(2);
    expect(refused.stderr).toContain(`rediscue ${printed}`);
    expect(refused.stderr).not.toContain('rediscue up');
  }
  expect((await rediscue(world, ['cli'], { folder, input: 'SET a b\n' })).status).toBe(2);
  expect(String(await server.call('INFO', 'keyspace'))).not.toContain('keys=');

  expect(await run(['cli', '--target', target, 'SET', 'a', 'b'])).toMatchObject({ status: 0, stdout: 'OK\n' });
  expect(String(await server.call('INFO', 'keyspace'))).toContain('db2:keys=1');
  expect((await run(['cli', '--target', target, '--user', 'other', 'PING'])).status).toBe(2);

  const spy = join(world.folder, 'redis-cli');
  writeFileSync(spy, '#!/bin/sh\necho "$@" > "$0.args"\necho "$REDISCLI_AUTH" > "$0.auth"\n', { mode: 0o755 });
  await run(['cli', '--target', target, 'PING'], { PATH: `${world.folder}:${process.env.PATH}` });
  expect(readFileSync(`${spy}.args`, 'utf8')).not.toContain(password);
  expect(readFileSync(`${spy}.auth`, 'utf8')).toBe(`${password}\n`);

  const logs = await run(['logs', '--target', target]);
  expect(logs.stdout).toMatch(/Ready to accept connections/);
  expect(logs.stdout).toContain(logfile);

  expect((await run(['status', '--target', target])).status).toBe(0);
  await server.stop('SIGKILL');
  const down = await run(['status', '--target', target]);
  expect(down.status).toBe(1);
  expect(down.stdout).toContain('not reachable');
});

test('a server on a socket that logs to standard output: each command works, or says why not', async () => {
  const unixsocket = join(world.folder, 'r.sock');
  const server = await startServer(world, { config: { unixsocket, logfile: '""' } });
  const target = ['--target', `unix://${unixsocket}`];
  expect(await run(['cli', ...target, 'SET', 'a', 'b'])).toMatchObject({ status: 0, stdout: 'OK\n' });
  expect((await run(['keys', ...target])).stdout).toContain('1 key');
  expect((await run(['cli', '--admin', ...target, 'PING'])).stderr).toContain('no administrator is set');
  expect((await run(['logs', ...target])).stderr).toContain('standard output');
  expect((await run(['failover', ...target, '--dry-run'])).stderr).toContain('no replica is connected');
  await server.stop('SIGKILL');
  expect((await run(['logs', ...target])).stderr).toContain("doesn't answer");
});

test('a cluster by the plain URL of a node: each node is listed once, and refusals name a command', async () => {
  const { nodes } = await startCluster(world, { replicas: 1 });
  const address = `localhost:${nodes[0]?.port}`;
  const target = ['--target', `redis://${address}`];
  const { servers, problems } = JSON.parse((await run(['status', ...target, '--json'])).stdout);
  expect(servers).toHaveLength(nodes.length);
  expect(JSON.stringify(problems)).not.toContain('failovers are lost');
  expect((await run(['failover', ...target, '--dry-run'])).stderr).toMatch(/rediscue run promote-replica --set to=/);
  expect((await run(['drill', 'failover', ...target, '--dry-run'])).stderr).toContain(`--target cluster://${address}`);
});

test('without any Redis, the way on is still `rediscue up`', async () => {
  const { status, stderr } = await run(['status']);
  expect(status).toBe(2);
  expect(stderr).toContain('rediscue up');
});

test('a Sentinel group: status has all roles, failover asks, and cli follows the new primary', async () => {
  const options = { login: { password }, config: { requirepass: password, masterauth: password } };
  const group = await startSentinels(world, {
    primary: options,
    replica: options,
    lines: { ...patientSentinels, 'sentinel auth-pass': `mymaster ${password}` },
  });
  writeFileSync(join(folder, 'rediscue.yaml'), `targets:\n  queue: ${group.target('mymaster', password)}\n`);
  const target = ['--target', 'queue'];
  const { servers } = JSON.parse((await run(['status', ...target, '--json'])).stdout);
  const roles = servers.map(({ role }: { role: string }) => role);
  expect(roles).toEqual(['primary', 'replica', 'sentinel', 'sentinel', 'sentinel']);
  expect((await run(['failover'])).stderr).toContain('rediscue failover --target queue');

  const port = async () => Number((await run(['cli', ...target, 'CONFIG', 'GET', 'port'])).stdout.split('\n')[1]);
  expect((await run(['failover', ...target])).status).toBe(2);
  expect(await port()).toBe(group.primary.port);
  const done = await run(['failover', ...target, '--yes']);
  expect(done.status, done.stdout + done.stderr).toBe(0);
  await eventually('cli reaches the new primary', async () => (await port()) === group.replicas[0]?.port);
});
