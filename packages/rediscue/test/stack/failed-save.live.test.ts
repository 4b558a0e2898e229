import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Client, eventually, World } from '../../../../testbed/index.ts';
import { writeWanted } from '../../src/stack/wanted.ts';
import { rediscue, runCommand } from '../run.ts';
import { ManagedStack } from './managed-stack.ts';

/** A stack with a key that is only in memory. A folder is in the way of each snapshot of the servers in `role`. */
async function unableToSave(world: World, topology: string, role = 'primary') {
  writeFileSync(join(world.folder, 'rediscue.yaml'), 'stack:\n  directives:\n    appendonly: false\n');
  const stack = await ManagedStack.up(world, ['--topology', topology]);
  await rediscue(world, ['cli', 'SET', 'order', 'paid']);
  const nodes = (await stack.status()).nodes.filter((node) => node.role === role);
  const snapshots = nodes.map(({ name }) => join(stack.folder, name, 'data/dump.rdb'));
  const clear = () => snapshots.map((path) => rmSync(path, { recursive: true, force: true }));
  clear();
  for (const path of snapshots) mkdirSync(path);
  return { stack, clear };
}

test.each(['standalone', 'replicated', 'cluster'])('a %s stack runs until it can save', async (topology) => {
  await using world = new World();
  const { stack, clear } = await unableToSave(world, topology);
  const { status, stdout, stderr } = await stack.attempt('down');
  expect([status, stdout + stderr]).toEqual([3, expect.stringContaining('stack/not-saved')]);
  const hasKey = async () => (await rediscue(world, ['cli', 'GET', 'order'])).stdout.includes('paid');
  await eventually('clients are served', hasKey);
  clear();
  await stack.run('down');
  await stack.run('up');
  expect(await hasKey()).toBe(true);
});

test("a primary that waits for a replica and then can't save keeps running", async () => {
  await using world = new World();
  const { stack } = await unableToSave(world, 'replicated');
  const { nodes } = await stack.status();
  const open = async (role: string) => {
    const port = nodes.find((node) => node.role === role)?.port ?? 0;
    const client = await Client.open({ port, ...stack.login('admin') });
    world.defer(() => client.close());
    return client;
  };
  const [primary, replica] = [await open('primary'), await open('replica')];
  await primary.call('CONFIG', 'SET', 'shutdown-timeout', '2');
  await replica.call('CLIENT', 'PAUSE', '300000', 'WRITE');
  await primary.call('SET', 'order', 'sent');
  const { status, stdout, stderr } = await stack.attempt('down');
  expect([status, stdout + stderr]).toEqual([3, expect.stringContaining('stack/not-saved')]);
  expect(String(await primary.call('GET', 'order'))).toBe('sent');
});

test("replicas that can't save stop, because their primary has saved", async () => {
  await using world = new World();
  const { stack } = await unableToSave(world, 'replicated', 'replica');
  expect(await stack.attempt('down')).toMatchObject({ status: 0 });
});

test('--delete-data needs no snapshot', async () => {
  await using world = new World();
  await unableToSave(world, 'standalone');
  expect(await runCommand(world, ['down', '--delete-data', '--yes'])).toMatchObject({ status: 0 });
});

test("up calls off the stop of a server that doesn't say why it still runs", async () => {
  await using world = new World();
  const { stack, clear } = await unableToSave(world, 'replicated');
  expect((await rediscue(world, ['cli', '--admin', 'ACL', 'SETUSER', 'supervisor', '-save'])).stdout).toContain('OK');
  writeWanted(stack.folder, { state: 'down' });
  await eventually('the Sentinels have stopped', async () =>
    (await stack.status()).sentinels.every(({ pid }) => pid === null),
  );
  await stack.run('up');
  expect((await rediscue(world, ['cli', 'GET', 'order'])).stdout).toContain('paid');
  clear();
});

test('a cluster without replicas keeps running if a data folder is gone', async () => {
  await using world = new World();
  writeFileSync(join(world.folder, 'rediscue.yaml'), 'stack:\n  replicas: 0\n  topology: cluster\n');
  const stack = await ManagedStack.up(world, []);
  await rediscue(world, ['cli', 'SET', 'b', 'paid']);
  rmSync(join(stack.folder, 'node-1/data'), { recursive: true });
  expect(await stack.attempt('down')).toMatchObject({ status: 3 });
  expect((await rediscue(world, ['cli', 'GET', 'b'])).stdout).toContain('paid');
  expect(await runCommand(world, ['down', '--delete-data', '--yes'])).toMatchObject({ status: 0 });
});

test.each(['standalone', 'replicated', 'cluster'])('a %s primary is killed during its last save', async (topology) => {
  await using world = new World();
  const { stack, clear } = await unableToSave(world, topology);
  clear();
  const saving: { pid: number; file: string }[] = [];
  for (const { name, port, pid } of (await stack.status()).nodes.filter(({ role }) => role === 'primary')) {
    const client = await Client.open({ port, ...stack.login('admin') });
    world.defer(() => client.close());
    if (pid === null || (await client.call('EXISTS', 'order').catch(() => 0)) !== 1) continue;
    await client.call('CONFIG', 'SET', 'rdb-key-save-delay', '60000000');
    saving.push({ pid, file: join(stack.folder, name, `data/temp-${pid}.rdb`) });
  }
  const down = stack.attempt('down');
  for (const { pid, file } of saving) {
    await eventually('it saves', () => existsSync(file));
    process.kill(pid, 'SIGKILL');
  }
  const { status, stdout, stderr } = await down;
  expect([status, stdout + stderr]).toEqual([3, expect.stringContaining('stack/exited-unsaved')]);
  await stack.run('down');
  if (topology === 'standalone') return;
  await stack.run('up');
  expect((await rediscue(world, ['cli', 'GET', 'order'])).stdout).toContain('paid');
});
