import { existsSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { World } from '../../../../testbed/index.ts';
import { crashEverywhere, targetAt } from '../../src/run/engine/crashes.fixture.ts';
import { stackFailover } from '../../src/run/operations/replication/stack-failover.ts';
import { runCommand } from '../run.ts';
import { ManagedStack } from '../stack/managed-stack.ts';

const world = new World('rediscue-run-');
let stack: ManagedStack;
beforeAll(async () => {
  stack = await ManagedStack.up(world);
});
afterAll(() => world.end());

async function call(...args: string[]) {
  const { status, stdout, stderr } = await runCommand(world, [...args, '--yes', '--json']);
  expect({ status, stderr: status === 0 ? '' : stderr + stdout }).toEqual({ status: 0, stderr: '' });
  return JSON.parse(stdout);
}
const primary = async () => {
  const { nodes, primary: leader } = await stack.status();
  return nodes.find(({ port }) => port === leader?.port);
};

test('a failover of a stack is continued or undone after a kill', async () => {
  let former = '';
  await crashEverywhere(
    async () => {
      former = (await primary())?.name ?? '';
      const operations = [stackFailover({ folder: stack.folder, from: former, to: null })];
      return { target: targetAt('redis://127.0.0.1'), operations };
    },
    async () => expect((await primary())?.name).not.toBe(former),
    async () => expect((await primary())?.name).toBe(former),
    'slow',
  );
});

test('the supervisor of a stack fails over, restarts a node, and undoes both', async () => {
  const first = await primary();
  const promoted = await call('run', 'promote-replica');
  expect((await primary())?.name).not.toBe(first?.name);
  await call('undo', promoted.id);
  expect((await primary())?.name).toBe(first?.name);

  await call('failover');
  expect((await primary())?.name).not.toBe(first?.name);
  await call('undo');
  expect((await primary())?.name).toBe(first?.name);

  const { nodes } = await stack.status();
  const replica = nodes.find(({ role }) => role === 'replica');
  const restarted = await call('run', 'restart-redis', `127.0.0.1:${replica?.port}`);
  expect(restarted.steps).toMatchObject([{ state: 'done' }]);
  const after = (await stack.status()).nodes.find(({ name }) => name === replica?.name);
  expect(after?.pid).not.toBe(replica?.pid);

  await call('down');
  await call('run', 'restart-redis');
  expect((await stack.status()).status).toBe('healthy');
  await call('down', '--delete-data');
  expect(existsSync(stack.folder)).toBe(false);
});
