import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { eventually, projectFolder, type Server, startServer, World } from '../../../../testbed/index.ts';
import { runCommand } from '../run.ts';
import { Emergency } from './emergency.ts';

/** A project whose replica has a wrong `masterauth`. */
async function start(world: World, config: Record<string, string> = {}) {
  const [password, wrong] = [world.secret(), world.secret()];
  const both = { requirepass: password, 'repl-diskless-sync-delay': '0' };
  const primary = await startServer(world, { config: both, login: { password } });
  const replica = await startServer(world, { config: { ...both, masterauth: wrong, ...config }, login: { password } });
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://:${password}@127.0.0.1:${replica.port}\n` });
  const follow = async () => {
    await replica.call('REPLICAOF', '127.0.0.1', String(primary.port));
    await eventually('it is refused twice', async () =>
      /count,([2-9]|\d\d)/.test(String(await primary.call('ACL', 'LOG'))),
    );
  };
  return { primary, replica, password, wrong, folder, follow, emergency: new Emergency(world) };
}

test('a replica gets the password that works, keeps it after a restart, and the undo sets the old one', async () => {
  await using world = new World();
  const { primary, replica, password, wrong, folder, follow, emergency } = await start(world);
  await primary.call('SET', 'order:1', 'paid');
  await follow();
  const run = await emergency.run('set-replica-password');
  expect(run).toMatchObject({ outcome: 'done', cured: ['auth/replica-credentials-missing'] });
  expect(String(await replica.call('GET', 'order:1'))).toBe('paid');
  expect(readFileSync(replica.configFile, 'utf8')).toContain(`masterauth "${password}"`);
  const journal = readFileSync(join(folder, '.rediscue/runs/set-replica-password-1/journal.jsonl'), 'utf8');
  for (const secret of [password, wrong]) expect(`${journal}${JSON.stringify(run)}`).not.toContain(secret);
  expect(await emergency.refusal('set-replica-password')).toMatch(/no known replica/);
  await emergency.run('undo');
  expect(String(await replica.call('CONFIG', 'GET', 'masterauth'))).toBe(`masterauth,${wrong}`);
});

test('the only copy of the data is not replaced by an empty primary', async () => {
  await using world = new World();
  const { replica, follow, emergency } = await start(world);
  await replica.call('SET', 'order:1', 'paid');
  await follow();
  expect(await emergency.refusal('set-replica-password')).toMatch(/is empty, so .* would lose its 1 key/);
  expect(await replica.call('DBSIZE')).toBe(1);
});

test('a password that is not known here comes from a file', async () => {
  await using world = new World();
  const { primary, replica, folder, follow, emergency } = await start(world, { masteruser: 'copier' });
  const own = world.secret();
  await primary.call('ACL', 'SETUSER', 'copier', 'on', `>${own}`, '+psync', '+replconf', '+ping');
  await follow();
  expect(await emergency.refusal('set-replica-password')).toMatch(/no password that is known here for the user copier/);
  writeFileSync(join(folder, 'redis-password.txt'), `${own}\n`);
  await emergency.run('set-replica-password', '--set', 'file=redis-password.txt');
  expect(String(await replica.call('INFO', 'replication'))).toContain('master_link_status:up');
});

const fill = (server: Server, prefix: string, keys: number) =>
  server.call('MSET', ...Array.from({ length: keys }, (_, index) => [`${prefix}:${index}`, 'x']).flat());

/** The replica has copied 500 orders, and can't log in any more. */
async function lockedOut(world: World) {
  const started = await start(world);
  const { primary, replica, password, wrong } = started;
  await primary.call('FLUSHDB');
  await fill(primary, 'order', 500);
  await replica.call('CONFIG', 'SET', 'masterauth', password);
  await replica.call('REPLICAOF', '127.0.0.1', String(primary.port));
  await eventually('it is in sync', async () => String(await replica.call('INFO')).includes('link_status:up'));
  await replica.call('CONFIG', 'SET', 'masterauth', wrong);
  await primary.call('CLIENT', 'KILL', 'TYPE', 'replica');
  return started;
}

test.each([1, 900])('the only copy stays, though the app wrote %i keys to the restarted primary', async (keys) => {
  await using world = new World();
  const { primary, replica, password, folder, follow, emergency } = await lockedOut(world);
  await primary.stop('SIGKILL');
  rmSync(join(primary.folder, 'data/dump.rdb'), { force: true });
  await primary.start();
  await fill(primary, 'visit', keys);
  await follow();
  for (const runbook of ['set-replica-password', 'rotate-passwords'])
    expect(await emergency.refusal(runbook)).toMatch(/may lose its 500 keys.*accept-data-loss=yes/s);
  expect((await runCommand(world, ['diagnose', '--json'], { folder })).stdout).toContain('may be the only copy');
  expect(await replica.call('DBSIZE')).toBe(500);

  const plan = ['run', 'set-replica-password', '--set', 'accept-data-loss=yes', '--dry-run', '--json'];
  expect((await runCommand(world, plan, { folder })).stdout).toMatch(/may lose 500 keys .* A copy is saved first/);
  const run = await emergency.run('set-replica-password', '--set', 'accept-data-loss=yes');
  expect(run.steps).toMatchObject([{ effect: 'destructive' }]);
  expect(await replica.call('DBSIZE')).toBe(keys);
  await expect(emergency.run('undo')).rejects.toThrow(/500 keys that .* had are not back/);
  const restore = (run.copies?.[0]?.restore ?? '').replaceAll("'", '').split(' ').slice(1);
  expect(run.notes.join('\n')).toContain('with the password in REDISCLI_AUTH');
  const environment = { REDISCLI_AUTH: password };
  expect(await runCommand(world, [...restore, '--yes'], { folder, environment })).toMatchObject({
    status: 0,
    stderr: '',
  });
  expect(await primary.call('DBSIZE')).toBe(keys + 500);
});

test('the only copy stays if the primary was flushed and filled again', async () => {
  await using world = new World();
  const { primary, folder, follow, emergency } = await lockedOut(world);
  await primary.call('FLUSHALL');
  await fill(primary, 'visit', 900);
  await follow();
  expect(await emergency.refusal('set-replica-password')).toMatch(/was flushed, so .* may lose its 500 keys/);
  expect((await runCommand(world, ['diagnose', '--json'], { folder })).stdout).toContain('check first');
});

test('a replica that only lags needs no waiver', async () => {
  await using world = new World();
  const { primary, replica, folder, follow, emergency } = await lockedOut(world);
  await primary.call('DEL', 'order:1', 'order:2');
  await fill(primary, 'visit', 1);
  await follow();
  expect((await runCommand(world, ['diagnose', '--json'], { folder })).stdout).not.toContain('only copy');
  await emergency.run('set-replica-password');
  await eventually('it has caught up', async () => (await replica.call('DBSIZE')) === 499);
});
