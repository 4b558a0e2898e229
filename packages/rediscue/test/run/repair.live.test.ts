import { createHash } from 'node:crypto';
import { appendFileSync, copyFileSync, readdirSync, readFileSync, renameSync, rmSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { eventually, failsToStart, overwrite, Server, type ServerOptions, World } from '../../../../testbed/index.ts';
import { RehearsalDocument, RunDocument } from '../../src/run/contract/documents.ts';
import { runCommand } from '../run.ts';
import { Site } from '../watch/site.ts';

/** All tests use one network, and so one process for their commands. Each has a world for its server. */
let site: Site;
let world: World;
beforeAll(() => {
  site = new Site(new World());
});
afterAll(() => site.world.end());
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

const start = (port: number, options?: ServerOptions) => new Server(world, port, site.options(options)).start();

/** The files below a folder with their contents. */
function filesOf(folder: string): Record<string, string> {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((each) => each.isFile());
  return Object.fromEntries(
    files.map(({ parentPath, name }) => {
      const path = join(parentPath, name);
      return [path, createHash('sha256').update(readFileSync(path)).digest('hex')];
    }),
  );
}

/** Runs a command on the server's machine, in its folder. */
async function run(server: Server, ...args: string[]) {
  const environment = { REDIS_URL: site.url(server.port), DOCKER_HOST: 'unix:///nonexistent' };
  const through = site.network.exec;
  return runCommand(site.world, args, { environment, folder: server.folder, through });
}

const accepted = ['--set', 'accept-data-loss=yes'];

const document = ({ stdout }: { stdout: string }) => RunDocument.parse(JSON.parse(stdout));

/** Repairs the data of a server, and undoes that. Returns the keys that it had then. */
async function repairAndUndo(server: Server, runbook: string, ...values: string[]): Promise<number> {
  const data = join(server.folder, 'data');
  const before = filesOf(data);
  const done = await run(server, 'run', runbook, ...values, ...accepted, '--yes', '--json');
  expect(done).toMatchObject({ status: 0, stderr: '' });
  expect(document(done)).toMatchObject({
    outcome: 'done',
    remaining: [],
    steps: [{ state: 'done' }, { state: 'done' }],
  });
  const keys = Number(await server.call('DBSIZE'));
  expect(document(done).steps[1]?.result).toContain(`with ${keys.toLocaleString('en')} keys`);

  const undone = await run(server, 'undo', '--yes', '--json');
  expect(document(undone)).toMatchObject({ outcome: 'undone', why: null });
  expect(filesOf(data)).toEqual(before);
  return keys;
}

test('a damaged snapshot is cut behind its last whole key, and undo puts the damaged one back', async () => {
  const server = await start(6401);
  await server.call('DEBUG', 'POPULATE', '5000', 'order', '100');
  expect(await run(server, 'backup', 'create')).toMatchObject({ status: 0 });
  // The server notices only a moment later that its process for the backup has ended.
  await eventually('it has saved', () => server.call('SAVE').catch(() => null));
  const file = join(server.folder, 'data/dump.rdb');
  await failsToStart(server, () => truncateSync(file, 60_000));
  const plan = await run(server, 'run', 'repair-snapshot', '--dry-run');
  expect(plan).toMatchObject({ status: 0, stdout: expect.stringMatching(/ keys can't be read, and are lost\./) });
  expect(plan.stdout).toMatch(/The newest backup is .* old and has 5,000 keys/);
  expect(await run(server, 'run', 'repair-snapshot', '--yes')).toMatchObject({
    status: 3,
    stderr: expect.stringContaining('rediscue run repair-snapshot --set accept-data-loss=yes'),
  });
  const keys = await repairAndUndo(server, 'repair-snapshot');
  expect(keys).toBeGreaterThan(500);
  expect(keys).toBeLessThan(5000);
});

test('a damaged or incomplete append-only file ends where it can be read', async () => {
  const server = await start(6402, { config: { appendonly: 'yes' } });
  for (let id = 0; id < 50; id += 1) await server.call('SET', `order:${id}`, 'paid');
  const log = join(server.folder, 'data/appendonlydir/appendonly.aof.1.incr.aof');
  await failsToStart(server, () => overwrite(log, readFileSync(log).indexOf('order:30'), '~~~~~~~~~~~~~'));
  expect(await run(server, 'run', 'repair-log', '--yes')).toMatchObject({
    status: 3,
    stderr: expect.stringContaining('rediscue run repair-log --set accept-data-loss=yes'),
  });
  expect(await repairAndUndo(server, 'repair-log')).toBe(30);

  rmSync(log);
  expect(await run(server, 'run', 'repair-log', ...accepted, '--yes')).toMatchObject({ status: 0 });
  await server.call('SHUTDOWN', 'NOSAVE').catch(() => undefined);
});

test.each([
  ['no', 6431],
  ['yes', 6432],
])('a damaged length is no torn command, with aof-load-truncated %s', async (loadsTruncated, port) => {
  const server = await start(port, { config: { appendonly: 'yes', 'aof-load-truncated': loadsTruncated } });
  for (let id = 0; id < 50; id += 1) await server.call('SET', `order:${id}`, 'x'.repeat(id === 30 ? 1000 : 4));
  const log = join(server.folder, 'data/appendonlydir/appendonly.aof.1.incr.aof');
  const damage = () => overwrite(log, readFileSync(log).indexOf('$1000'), '$9000');
  // With `yes`, a start would cut the file there.
  if (loadsTruncated === 'no') await failsToStart(server, damage);
  else await server.stop('SIGTERM').then(damage);
  const refused = await run(server, 'run', 'repair-log', '--yes');
  expect(refused).toMatchObject({ status: 3, stderr: expect.stringContaining('--set accept-data-loss=yes') });
  expect(refused.stderr).toMatch(/1\.7\s+KiB\s+after\s+the\s+damage/);
  expect((await run(server, 'diagnose')).stdout).toMatch(/without\s+losing\s+writes.*1\.7\s+KiB\s+after/s);
  expect(await repairAndUndo(server, 'repair-log')).toBe(30);
});

test('a torn last command is removed without a question, also if its value has commands', async () => {
  const server = await start(6433, { config: { appendonly: 'yes', 'aof-load-truncated': 'no' } });
  await server.call('SET', 'order:1', 'paid');
  await server.call('SET', 'capture', '*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1\r\n1\r\n'.repeat(20));
  const log = join(server.folder, 'data/appendonlydir/appendonly.aof.1.incr.aof');
  await failsToStart(server, () => truncateSync(log, readFileSync(log).length - 100));
  expect(await run(server, 'run', 'repair-log', '--yes')).toMatchObject({ status: 0 });
  expect(await server.call('DBSIZE')).toBe(1);
  await server.call('SHUTDOWN', 'NOSAVE').catch(() => undefined);
});

test('a log of one file that is cut between two keys of its snapshot has lost the others', async () => {
  const server = await start(6434, { config: { appendonly: 'yes' } });
  await server.call('DEBUG', 'POPULATE', '100', 'order');
  await server.call('SAVE');
  const data = join(server.folder, 'data');
  const log = join(data, 'appendonly.aof');
  await server.stop('SIGTERM');
  rmSync(join(data, 'appendonlydir'), { recursive: true });
  renameSync(join(data, 'dump.rdb'), log);
  // A key begins with its type and the length of its name.
  truncateSync(log, readFileSync(log).indexOf('order:', 500) - 2);
  const refused = await run(server, 'run', 'repair-log', '--yes');
  expect(refused).toMatchObject({ status: 3, stderr: expect.stringMatching(/Only \d+ keys can be read/) });
});

test('a backup replaces the data of a server, running or not, and undo brings the old data back', async () => {
  const server = await start(6403);
  await server.call('SET', 'order:1', 'then');
  expect(await run(server, 'backup', 'create')).toMatchObject({ status: 0 });
  await server.call('SET', 'order:1', 'now');
  const value = async () => String(await server.call('GET', 'order:1'));

  for (const args of [
    ['backup', 'restore', 'latest', '--to', `redis://127.0.0.1:${server.port}`, '--yes'],
    ['run', 'restore-backup', '--yes'],
  ]) {
    const done = await run(server, ...args);
    expect(done).toMatchObject({ status: 0, stderr: '' });
    expect(await value()).toBe('then');
    const [, undo = ''] = /rediscue (undo restore-backup-\d)\n/.exec(done.stdout) ?? [];
    expect(await run(server, ...undo.split(' '), '--yes')).toMatchObject({ status: 0 });
    expect(await value()).toBe('now');
  }

  // The restore may have made the server save in the background.
  await eventually('it saves', () => server.call('SAVE').catch(() => null));
  await failsToStart(server, () => overwrite(join(server.folder, 'data/dump.rdb'), 30, 'X'.repeat(50)));
  const before = filesOf(join(server.folder, 'data'));
  expect(await run(server, 'run', 'repair-snapshot', '--yes')).toMatchObject({
    status: 3,
    stderr: expect.stringContaining('rediscue run restore-backup'),
  });
  expect(await run(server, 'run', 'restore-backup', '--yes')).toMatchObject({ status: 0 });
  expect(await value()).toBe('then');
  expect(await run(server, 'undo', '--yes')).toMatchObject({ status: 0 });
  expect(filesOf(join(server.folder, 'data'))).toEqual(before);
});

test('a rehearsal repairs a copy of the newest backup, and leaves nothing behind', async () => {
  const server = await start(6404);
  await server.call('DEBUG', 'POPULATE', '3000', 'order', '100');
  expect(await run(server, 'backup', 'create')).toMatchObject({ status: 0 });
  // It notices a moment later that the transfer is over, and logs that.
  await eventually('the server is done with the backup', async () =>
    /rdb_bgsave_in_progress:0[\s\S]*connected_slaves:0/.test(String(await server.call('INFO'))),
  );
  const before = filesOf(server.folder);
  for (const runbook of ['repair-log', 'raise-memory-limit']) {
    const { status, stdout } = await run(server, 'run', 'rehearse', runbook, '--scratch', world.folder, '--json');
    const found = RehearsalDocument.parse(JSON.parse(stdout));
    expect(found).toMatchObject({ outcome: 'done', keys: 3000, backup: expect.any(String), left: [], remaining: [] });
    expect({ status, runbook }).toEqual({ status: 0, runbook });
  }
  expect(filesOf(server.folder)).toEqual(before);
  expect(readdirSync(world.folder).filter((name) => name.startsWith('rediscue-'))).toEqual([]);
});

test('keys of a snapshot that the server has ignored come back, beside newer ones', async () => {
  const server = await start(6405);
  await server.call('DEBUG', 'POPULATE', '1000', 'order', '20');
  await server.call('SAVE');
  await server.stop('SIGKILL');
  appendFileSync(server.configFile, 'appendonly yes\n');
  await server.start();
  await server.call('SET', 'order:1', 'new');
  const done = await run(server, 'run', 'repair-snapshot', '--yes', '--json');
  expect(document(done)).toMatchObject({ outcome: 'done', remaining: [] });
  expect([await server.call('DBSIZE'), String(await server.call('GET', 'order:1'))]).toEqual([1000, 'new']);
  expect(await run(server, 'undo', '--yes')).toMatchObject({ status: 0 });
  expect(await server.call('DBSIZE')).toBe(1);
});

test('the user chooses between a damaged snapshot and a whole copy', async () => {
  const server = await start(6421);
  const data = join(server.folder, 'data');
  const file = join(data, 'dump.rdb');
  await server.call('DEBUG', 'POPULATE', '5000', 'page', '100');
  await server.call('SAVE');
  copyFileSync(file, `${file}.bak`);
  await server.call('FLUSHALL');
  await server.call('DEBUG', 'POPULATE', '1000', 'order', '100');
  await server.call('SAVE');
  await failsToStart(server, () => truncateSync(file, readFileSync(file).length - 20));
  const before = filesOf(data);
  const both = /5,000\s+keys,\s+written.*--set use=copy\n.*999\s+keys,\s+written.*--set use=readable\n/s;
  expect((await run(server, 'diagnose')).stdout).toMatch(both);
  const asked = await run(server, 'run', 'repair-snapshot', '--yes');
  expect(asked).toMatchObject({ status: 3, stderr: expect.stringMatching(both) });
  expect(await run(server, 'run', 'repair-snapshot', '--set', 'use=both', '--yes')).toMatchObject({ status: 2 });
  expect(filesOf(data)).toEqual(before);
  expect(await repairAndUndo(server, 'repair-snapshot', '--set', 'use=readable')).toBe(999);
  expect(await repairAndUndo(server, 'repair-snapshot', '--set', 'use=copy')).toBe(5000);
  truncateSync(file, 20);
  expect(await repairAndUndo(server, 'repair-snapshot')).toBe(5000);
});
