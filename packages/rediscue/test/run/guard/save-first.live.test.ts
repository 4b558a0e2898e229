import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { eventually, linkUp, projectFolder, type Server, startServer, World } from '../../../../../testbed/index.ts';
import type { RunDocument } from '../../../src/run/contract.ts';
import { startWriting } from '../../../src/run/operations/replication/writers.fixture.ts';
import { runCommand } from '../../run.ts';
import { Site } from '../../watch/site.ts';

/** A primary with 500 orders, and its replica. */
async function start(world: World) {
  const config = { 'repl-diskless-sync-delay': '0', save: '""' };
  const [primary, replica] = [await startServer(world, { config }), await startServer(world, { config })];
  await primary.call('MSET', ...Array.from({ length: 500 }, (_, index) => [`order:${index}`, 'paid']).flat());
  await replica.call('REPLICAOF', '127.0.0.1', String(primary.port));
  await linkUp(replica);
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://127.0.0.1:${replica.port}\n` });
  const call = (line: string) =>
    runCommand(world, [...line.replace(/^rediscue |'/g, '').split(' '), '--yes', '--json'], { folder });
  const run = async (line: string) => {
    const { status, stdout, stderr } = await call(line);
    return { status, ...(JSON.parse(stdout || JSON.stringify({ why: stderr })) as RunDocument) };
  };
  return { primary, replica, call, run };
}

const hasNoLink = (replica: Server) =>
  eventually('the link is down', async () => String(await replica.call('INFO')).includes('link_status:down'));

test('an ordinary failover and its undo save nothing, and say what they compared', async () => {
  await using world = new World();
  const { primary, replica, run } = await start(world);
  const writing = await startWriting([primary, replica]);
  const expected = { status: 0, copies: [], gone: [], checked: expect.arrayContaining(['steps', 'key-counts']) };
  expect(await run('run promote-replica')).toMatchObject(expected);
  expect(await run('undo')).toMatchObject({ ...expected, sentence: expect.stringMatching(/^Undone. Checked: each/) });
  expect(await writing.lostAt(primary)).toBe(0);
});

test('the undo of a promotion saves every write of a busy app, and the printed command restores them', async () => {
  await using world = new World();
  const { primary, replica, call, run } = await start(world);
  await primary.stop('SIGKILL');
  await hasNoLink(replica);
  const promoted = await run('run promote-replica --set fenced=yes');
  expect(promoted).toMatchObject({ status: 0, copies: [], gone: [`writes that only 127.0.0.1:${primary.port} had`] });
  const writing = await startWriting([replica]);
  const { copies = [], notes } = await run('undo');
  expect(copies).toMatchObject([{ server: `127.0.0.1:${replica.port}` }]);
  expect(notes.join('\n')).toContain(copies[0]?.restore);
  await primary.start();
  await linkUp(replica);
  expect(await call(copies[0]?.restore ?? '')).toMatchObject({ status: 0 });
  expect(await writing.lostAt(primary)).toBe(0);
});

test('an undo stops if it can save no copy, and goes on only with the printed waiver', async () => {
  await using world = new World();
  const { primary, replica, run } = await start(world);
  await primary.stop('SIGKILL');
  await hasNoLink(replica);
  await run('run promote-replica --set fenced=yes');
  await replica.call('ACL', 'SETUSER', 'default', '-psync', '-sync', '-scan');
  const waiver = 'rediscue undo promote-replica-1 --accept-data-loss';
  const stopped = await run('undo');
  expect(stopped).toMatchObject({ status: 1, why: expect.stringMatching(/may lose 500 keys .* no copy can be saved/) });
  expect(stopped.notes).toContain(`If you can lose these keys: ${waiver}`);
  // It is still the primary, and its writes aren't paused.
  expect(String(await replica.call('SET', 'order:500', 'paid'))).toBe('OK');
  expect((await run(waiver)).gone).toContain(`501 keys that 127.0.0.1:${replica.port} had (no copy could be saved)`);
  expect(String(await replica.call('ROLE'))).toMatch(/^slave/);
});

/** A primary that saves nothing has crashed, and its replica has the only order. */
async function crashed(world: World) {
  const site = new Site(world);
  const primary = await site.server(6401, { config: { 'repl-diskless-sync-delay': '0' } });
  const replica = await site.server(6402, { config: { replicaof: '127.0.0.1 6401' } });
  await primary.call('SET', 'order', 'paid');
  await eventually('the replica has it', async () => String(await replica.call('GET', 'order')) === 'paid');
  await primary.stop('SIGKILL');
  await hasNoLink(replica);
  const call = (line: string) =>
    runCommand(world, [...line.replace(/^rediscue |'/g, '').split(' '), '--yes'], {
      folder: primary.folder,
      through: site.network.exec,
      environment: { REDISCLI_AUTH: decodeURIComponent(new URL(site.url(6401)).password) },
    });
  return { site, primary, replica, call };
}

test('a replica is saved before its primary starts empty, and the primary before the undo stops it', async () => {
  await using world = new World();
  const { site, primary, replica, call } = await crashed(world);
  const { stdout } = await call(`run restart-redis --target ${site.url(6402)} --set server=127.0.0.1:6401 --json`);
  const { copies = [] } = JSON.parse(stdout) as RunDocument;
  expect(copies).toMatchObject([{ server: '127.0.0.1:6402', keys: 1 }]);
  await linkUp(replica);
  expect(await call(copies[0]?.restore ?? '')).toMatchObject({ status: 0 });
  expect(String(await primary.call('GET', 'order'))).toBe('paid');
  expect((await call('undo restart-redis-1')).stdout).toContain('Saved first: 1 key of 127.0.0.1:6401');
});

test("a primary doesn't start empty under a replica that the run can't reach, without the waiver", async () => {
  await using world = new World();
  const { site, primary, replica, call } = await crashed(world);
  const targets = `targets: { cache: '${site.url(6401)}', copy: '${site.url(6402)}' }`;
  writeFileSync(join(primary.folder, 'rediscue.yaml'), `${targets}\n`);
  const waiver = 'rediscue run resume restart-redis-1 --accept-data-loss';
  expect((await call('run restart-redis --dry-run --json')).stdout).toContain("can't be asked for a copy");
  const stopped = await call('run restart-redis');
  expect(stopped).toMatchObject({ status: 3, stdout: expect.stringContaining(waiver) });
  expect(String(await replica.call('GET', 'order'))).toBe('paid');
  expect((await call(waiver)).stdout).toContain("Can't come back: the keys that 127.0.0.1:6402 had");
  await call('undo');
});
