import { afterAll, beforeEach, expect, test } from 'vitest';
import { type Server, startServer, World } from '../../../../../testbed/index.ts';
import type { AclDriftDocument, AclPlanDocument } from '../../../src/run/acl/contract.ts';
import { callInGroup, runCommand } from '../../run.ts';

const world = new World();
let server: Server;
beforeEach(async () => {
  server = await startServer(world);
  await server.call('ACL', 'SETUSER', 'app', 'on', '>old', '~*', '&*', '+@all');
  await server.call('CONFIG', 'REWRITE');
});
afterAll(() => world.end());

const acl = (...words: string[]) =>
  runCommand(world, callInGroup('acl', words), {
    environment: { REDIS_URL: `redis://127.0.0.1:${server.port}`, DOCKER_HOST: 'unix:///nonexistent' },
  });
const document = async <Document>(...words: string[]): Promise<Document> =>
  JSON.parse((await acl(...words, '--json')).stdout);

test('a server that could not start with its users does not save them', async () => {
  const refused = await acl('plan', 'app', 'resetkeys', "~it's:*");
  expect(refused).toMatchObject({ status: 2, stderr: expect.stringContaining("'~it?s:*'") });
  expect((await acl('plan', "o'neil", '+get')).stderr).toContain('quotation mark');
  // Somebody else has set this, and not saved it.
  await server.call('ACL', 'SETUSER', 'other', "~it's:*");
  const run = await acl('apply', 'app', '-@hash', '--observe', '0s', '--yes');
  expect(run).toMatchObject({ status: 3, stderr: expect.stringContaining('the user other') });
  expect(String(await server.call('ACL', 'LIST'))).not.toContain('-@hash');
  await server.stop('SIGKILL');
  await server.start();
});

test('what a restart would change is found, and a file that nobody can read is no proof', async () => {
  expect(await acl('drift')).toMatchObject({ status: 0 });
  await server.call('ACL', 'SETUSER', 'app', '>new', '<old');
  await server.call('ACL', 'SETUSER', 'ops', 'on');
  const { differences } = await document<AclDriftDocument>('drift');
  expect(differences.map(({ user, what }) => [user, what])).toEqual([
    ['app', 'passwords-in-file'],
    ['ops', 'not-in-file'],
  ]);
  expect((await acl('drift')).stdout).toContain('there is no user ops');
  // It has these rights already, but not after a restart.
  expect(await acl('apply', 'ops', 'on', '--observe', '0s', '--yes')).toMatchObject({ status: 0 });
  expect(await acl('drift')).toMatchObject({ status: 0 });
  expect(await acl('plan', 'ops', 'on', '--observe', '0s')).toMatchObject({
    stdout: 'ops has these rights already.\n',
  });

  // It reads its settings from its standard input, and has no file.
  server = await startServer(world, { through: ['sh', '-c', 'exec "$0" - < "$1"'] });
  expect(await acl('drift')).toMatchObject({ status: 3, stdout: expect.stringContaining('Nothing could be compared') });
});

test('a plan is called safe only if a client was seen', async () => {
  const plan = await acl('plan', 'app', '-@hash', '--observe', '1s');
  expect(plan).toMatchObject({ status: 0, stdout: expect.stringContaining('No client of app was seen') });
  expect(plan.stdout).not.toContain('still works');
  expect((await acl('plan', 'app', '(~x +get)', '--observe', '0s')).stdout).not.toContain('No client');
  expect((await document<AclPlanDocument>('plan', 'app', '-@hash', '--observe', '0s')).checked).toBe(0);
});

test('a plan says if rediscue watch would see less', async () => {
  const agent = await server.client({ username: 'app', password: 'old' });
  await agent.call('CLIENT', 'SETNAME', 'rediscue-watch');
  const notes = async (rule: string) =>
    (await document<AclPlanDocument>('plan', 'app', rule, '--observe', '0s')).notes.join();
  expect(await notes('-info')).toContain('rediscue watch logs in as app');
  expect(await notes('-@hash')).not.toContain('rediscue watch');
  agent.close();
});

test('the connections of a user that somebody has switched off can be closed later', async () => {
  const client = await server.client({ username: 'app', password: 'old' });
  await client.call('PING');
  await server.call('ACL', 'SETUSER', 'app', 'off');
  expect(await client.refusal('PING')).toBeNull();
  expect(await acl('apply', 'app', 'off', '--disconnect', '--observe', '0s', '--yes')).toMatchObject({ status: 0 });
  await expect(client.call('PING')).rejects.toThrow();
});

test('without transactions, no temporary user is made', async () => {
  await server.call('ACL', 'SETUSER', 'admin', 'on', '>admin', '~*', '&*', '+@all', '-multi', '-acl|deluser');
  const answer = await runCommand(world, ['acl', 'plan', 'app', '+get', '--observe', '0s'], {
    environment: { REDIS_URL: `redis://admin:admin@127.0.0.1:${server.port}`, DOCKER_HOST: 'unix:///nonexistent' },
  });
  expect(answer).toMatchObject({ status: 3, stderr: expect.stringContaining('multi') });
  expect(((await server.call('ACL', 'USERS')) as Buffer[]).map(String)).toEqual(['admin', 'app', 'default']);
});

test('an administrator does not take away its own rights by undoing a change', async () => {
  await server.call('ACL', 'SETUSER', 'ops', 'on', '>ops', '~*', '&*', '+@all', '-acl');
  expect(await acl('apply', 'ops', '+acl', '--observe', '0s', '--yes')).toMatchObject({ status: 0 });
  const answer = await runCommand(world, ['undo', '--yes'], {
    environment: { REDIS_URL: `redis://ops:ops@127.0.0.1:${server.port}`, DOCKER_HOST: 'unix:///nonexistent' },
  });
  expect(answer).toMatchObject({ status: 1, stdout: expect.stringContaining('logged in as ops') });
  const again = /rediscue undo (\S+)$/m.exec(answer.stdout)?.slice(1) ?? [];
  expect(again).toHaveLength(1);
  expect(await acl('undo', ...again, '--yes')).toMatchObject({ status: 0 });
  expect(String(await server.call('ACL', 'LIST'))).toMatch(/user ops .*-acl/);
});

test('a word that may be a password is not repeated', async () => {
  const secret = world.secret();
  for (const rule of [secret, `(~a >${secret})`]) expect((await acl('plan', 'app', rule)).stderr).not.toContain(secret);
  expect((await acl('plan', 'app', 'resetkey')).stderr).toContain('resetkeys');
});
