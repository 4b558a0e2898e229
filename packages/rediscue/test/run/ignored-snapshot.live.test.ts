import { appendFileSync, copyFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { eventually, projectFolder, type Server, startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';
import { Emergency } from './emergency.ts';

const code = 'persistence/restore-shadowed';
const snapshotOf = ({ folder }: Server) => join(folder, 'data/dump.rdb');
const times = (server: Server, count: number, call: string) =>
  server.call('EVAL', `for i = 1, ${count} do redis.call(${call}) end`, '0');
const logged = { config: { appendonly: 'yes', appendfsync: 'always' } };

async function saveOrders(server: Server): Promise<Server> {
  await times(server, 200, "'set', 'order:' .. i, 'paid'");
  await server.call('SAVE');
  await server.stop('SIGKILL');
  return server;
}

/** Starts the server with its append-only file, and lets an app write and delete more keys than the snapshot has. */
async function startInUse(world: World, server: Server): Promise<Emergency> {
  appendFileSync(server.configFile, 'appendonly yes\n');
  await server.start();
  await eventually('it has loaded', async () => (await server.call('DBSIZE')) !== null);
  await times(server, 900, "'set', 'job:' .. i, 'x'");
  await times(server, 300, "'del', 'job:' .. i");
  projectFolder(world, { '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n` });
  return new Emergency(world);
}

test('an ignored snapshot is reported while the app runs, until its keys are loaded', async () => {
  await using world = new World();
  const server = await saveOrders(await startServer(world));
  const emergency = await startInUse(world, server);
  expect(await emergency.causes()).toContain(code);
  expect(await emergency.run('repair-snapshot')).toMatchObject({ outcome: 'done', cured: [code] });
  await times(server, 200, "'del', 'order:' .. i");
  expect(await emergency.causes()).not.toContain(code);
});

test('so is one that was put beside an older append-only file', async () => {
  await using world = new World();
  const server = await startServer(world, logged);
  await server.stop('SIGKILL');
  copyFileSync(snapshotOf(await saveOrders(await startServer(world))), snapshotOf(server));
  const emergency = await startInUse(world, server);
  expect(await emergency.causes()).toContain(code);
});

test("a server's own snapshot is fine, even if the app has deleted all of its keys", async () => {
  await using world = new World();
  const server = await saveOrders(await startServer(world, logged));
  const emergency = await startInUse(world, server);
  await times(server, 200, "'del', 'order:' .. i");
  expect(await emergency.causes()).not.toContain(code);
});

test('the undo of a repair keeps its copy once a save has overwritten the snapshot', async () => {
  await using world = new World();
  const server = await saveOrders(await startServer(world));
  const emergency = await startInUse(world, server);
  await emergency.run('repair-snapshot');
  await server.call('SAVE');
  const { steps } = await emergency.run('undo');
  expect(await server.call('DBSIZE')).toBe(600);
  const store = steps[0]?.result?.split('--store ')[1] ?? '';
  const to = `redis://127.0.0.1:${server.port}`;
  const [id = ''] = readdirSync(store).filter((name) => !name.startsWith('.'));
  const words = ['backup', 'restore', id, '--store', store, '--keys', '*', '--to', to, '--yes'];
  const { status, stderr } = await runCommand(world, words);
  expect(status, stderr).toBe(0);
  expect(await server.call('DBSIZE')).toBe(800);
});
