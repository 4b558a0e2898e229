import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Redis } from 'ioredis';
import { expect, test } from 'vitest';
import { projectFolder, type Server, startServer, World } from '../../../../../testbed/index.ts';
import { defaultsOf } from '../../../src/diagnose/judge/causes/config/defaults.ts';
import { secretsOf } from '../../../src/stack/files/index.ts';
import { runCommand } from '../../run.ts';
import { ManagedStack } from '../../stack/managed-stack.ts';

async function apply(world: World, setting: string, server?: Server): Promise<string> {
  const folder = server
    ? projectFolder(world, { '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n` })
    : world.folder;
  const { status, stdout, stderr } = await runCommand(world, ['config', 'apply', setting, '--yes'], { folder });
  expect(status, stdout + stderr).toBe(0);
  return stdout;
}

const settingOf = async (server: Server, name: string) =>
  ((await server.call('CONFIG', 'GET', name)) as unknown[])[1]?.toString();

test.each([
  ['appendonly', 'yes', ''],
  ['maxmemory-policy', 'allkeys-lru', ''],
  ['replica-priority', '100', 'slave-priority 0\n'],
  ['save', '60 5', 'save 900 1\nsave 60 5\n'],
])('%s, set to %s by hand, is saved once', async (name, value, lines) => {
  await using world = new World();
  const server = await startServer(world);
  await server.stop('SIGKILL');
  appendFileSync(server.configFile, lines);
  await server.start();
  await server.call('CONFIG', 'SET', name, value);
  expect(await apply(world, 'timeout=0', server)).toContain('Nothing to do');
  expect(await apply(world, `${name}=${value}`, server)).toContain('Done');
  expect(await apply(world, `${name}=${value}`, server)).toContain('Nothing to do');
  await server.stop('SIGKILL');
  await server.start();
  expect(await settingOf(server, name)).toBe(value);
});

test('a value that was set by hand on all servers of a stack goes into rediscue.yaml', async () => {
  await using world = new World('rediscue-run-');
  const stack = await ManagedStack.up(world);
  const { nodes } = await stack.status();
  const { admin } = await secretsOf(stack.folder);
  for (const { port } of nodes) {
    const client = new Redis({ port, host: '127.0.0.1', username: 'admin', password: admin });
    await client.call('CONFIG', 'SET', 'hz', '25').finally(() => client.disconnect());
  }
  expect(await apply(world, 'lfu-log-factor=10')).toContain('Nothing to do');
  expect(await apply(world, 'hz=25')).toContain('Done');
  expect(readFileSync(join(world.folder, 'rediscue.yaml'), 'utf8')).toMatch(/hz: "?25/);
  expect(await apply(world, 'hz=25')).toContain('Nothing to do');
});

test('the known defaults are those of a real server', async () => {
  await using world = new World();
  const server = await startServer(world);
  const info = String(await server.call('INFO'));
  const file = readFileSync(server.configFile, 'utf8');
  // A low limit of open files lowers `maxclients`.
  for (const [name, value] of defaultsOf((field) => new RegExp(`^${field}:(.*)`, 'm').exec(info)?.[1]))
    if (name !== 'maxclients' && !file.includes(`${name} `))
      expect((await settingOf(server, name)) ?? value, name).toBe(value);
});
