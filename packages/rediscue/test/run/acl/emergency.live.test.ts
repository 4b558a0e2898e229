import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectFolder, startServer, World } from '../../../../../testbed/index.ts';
import { callInGroup, runCommand } from '../../run.ts';
import { Application } from './application.ts';

async function start(world: World) {
  const server = await startServer(world);
  const login = { username: 'importer', password: world.secret() };
  await server.call('ACL', 'SETUSER', 'importer', 'on', `>${login.password}`, '~*', '+@all');
  const folder = projectFolder(world, { '.env': `REDIS_URL=redis://127.0.0.1:${server.port}\n` });
  const acl = (...words: string[]) =>
    runCommand(world, callInGroup('acl', words), { folder, environment: { DOCKER_HOST: 'unix:///nonexistent' } });
  return { server, login, folder, acl };
}

test('users are checked and changed while the memory is full', async () => {
  await using world = new World();
  const { server, login, folder, acl } = await start(world);
  const application = await Application.start(server, login, 'import', [['GET', 'row:1']]);
  await server.call('CONFIG', 'SET', 'maxmemory', '1');
  expect(await acl('propose', 'importer', '--observe', '1s')).toMatchObject({
    stdout: expect.stringContaining('+get'),
  });
  expect(await acl('plan', 'importer', '-get', '--observe', '0s')).toMatchObject({ status: 1, stderr: '' });
  expect(await acl('plan', 'importer', '+gett')).toMatchObject({ status: 2, stderr: expect.stringContaining('+get?') });
  await application.stop();
  expect(await acl('rotate', 'importer', '--reconnect', '--yes')).toMatchObject({ status: 0 });
  const password = readFileSync(join(folder, '.rediscue/runs/rotate-passwords-1/password-importer'), 'utf8');
  const client = await server.client({ username: 'importer', password });
  expect(await acl('apply', 'importer', 'off', '--disconnect', '--observe', '0s', '--yes')).toMatchObject({
    status: 0,
  });
  await expect(client.call('PING')).rejects.toThrow();
  expect(String(await server.call('ACL', 'LIST'))).toContain('user importer off');
  expect(await acl('undo', '--yes')).toMatchObject({ status: 0 });
  expect(String(await server.call('ACL', 'LIST'))).toContain('user importer on');
  expect(String(await server.call('ACL', 'USERS'))).toBe('default,importer');
});

test('every idle client is named and counted, also those that share a name', async () => {
  await using world = new World();
  const { server, login, acl } = await start(world);
  for (const name of ['billing', 'mailer', 'search', ...Array.from({ length: 250 }, () => 'worker')]) {
    const client = await server.client(login);
    await client.call('CLIENT', 'SETNAME', name);
    await client.call('GET', 'row:1');
  }
  const { status, stdout } = await acl('plan', 'importer', '-get', '--observe', '0s');
  expect(status).toBe(1);
  expect(stdout).toContain('253 connected clients use');
  expect(stdout).toContain('Clients: worker (250 connections), billing, mailer, search');
});

test("the app's own user keeps its new password, and stays switched off", async () => {
  await using world = new World();
  const { server, login } = await start(world);
  const admin = world.secret();
  await server.call('ACL', 'SETUSER', 'admin', 'on', `>${admin}`, '~*', '+@all');
  await server.call('ACL', 'SETUSER', 'metrics', 'on', `>${world.secret()}`, '+info');
  const address = `127.0.0.1:${server.port}`;
  const environment = {
    REDIS_URL: `redis://importer:${login.password}@${address}`,
    REDIS_ADMIN_URL: `redis://admin:${admin}@${address}`,
  };
  const run = (...words: string[]) => runCommand(world, [...callInGroup('run', words), '--yes'], { environment });
  for (const user of ['importer', 'metrics']) await run('rotate-passwords', user);
  expect((await run('remove-old-passwords')).stderr).toContain('still has the old password');
  const words = 'acl apply importer off --disconnect --observe 0s --yes'.split(' ');
  expect(await runCommand(world, words, { environment })).toMatchObject({ status: 0 });
  expect(String(await server.call('ACL', 'LIST'))).toContain('user importer off');
});

test('each Redis has its own unfinished rotation', async () => {
  await using world = new World();
  const [other, own] = [await start(world), await start(world)];
  for (const { server, login } of [own, other]) await server.client(login);
  const rotate = async (...words: string[]) =>
    JSON.parse((await own.acl('rotate', 'importer', '--wait', '0s', '--yes', '--json', ...words)).stdout);
  const target = ['--target', `redis://127.0.0.1:${other.server.port}`];
  expect(await rotate(...target)).toMatchObject({ id: 'rotate-passwords-1', outcome: 'stopped' });
  expect(await rotate()).toMatchObject({ id: 'rotate-passwords-2' });
  expect(await rotate(...target)).toMatchObject({ id: 'rotate-passwords-1' });
});
