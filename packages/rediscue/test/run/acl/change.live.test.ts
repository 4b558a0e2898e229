import { appendFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { eventually, linkUp, type Server, startServer, World } from '../../../../../testbed/index.ts';
import { AclDriftDocument, AclPlanDocument, AclProposalDocument } from '../../../src/run/acl/contract.ts';
import type { RunDocument } from '../../../src/run/contract/documents.ts';
import { callInGroup, runCommand } from '../../run.ts';
import { Application } from './application.ts';

const world = new World();
const login = { username: 'app', password: world.secret() };
const usersFile = join(world.folder, 'users.acl');
let primary: Server;
let replica: Server;
let applications: Application[] = [];

/** One server keeps its users in an ACL file, the other in redis.conf. */
beforeAll(async () => {
  writeFileSync(usersFile, 'user default on nopass ~* &* +@all\n');
  primary = await startServer(world, { config: { aclfile: usersFile, appendonly: 'yes' } });
  replica = await startServer(world, { config: { replicaof: `127.0.0.1 ${primary.port}` } });
  await linkUp(replica);
});
afterEach(async () => {
  await Promise.all(applications.map((each) => each.stop()));
  applications = [];
});
afterAll(() => world.end());

const servers = () => [primary, replica];
const rights = async (server: Server) =>
  ((await server.call('ACL', 'LIST')) as Buffer[])
    .map(String)
    .find((user) => user.startsWith('user app '))
    ?.replace(/ #\w+/, '');
const saved = () => [readFileSync(usersFile, 'utf8'), readFileSync(replica.configFile, 'utf8')];

/** Both servers have the same user, in memory and in their files. */
async function reset(...rules: string[]): Promise<void> {
  for (const server of servers())
    await server.call('ACL', 'SETUSER', 'app', 'reset', 'on', `>${login.password}`, '~*', '&*', ...rules);
  await primary.call('ACL', 'SAVE');
  await replica.call('CONFIG', 'REWRITE');
}

const acl = (...args: string[]) =>
  runCommand(world, callInGroup('acl', args), {
    environment: { REDIS_URL: `redis://127.0.0.1:${primary.port}`, DOCKER_HOST: 'unix:///nonexistent' },
  });

async function document<Document>(status: number, ...args: string[]): Promise<Document> {
  const answer = await acl(...args, '--json');
  expect(answer).toMatchObject({ status, stderr: '' });
  return JSON.parse(answer.stdout);
}

async function start(name: string, ...commands: string[][]): Promise<Application> {
  const application = await Application.start(primary, login, name, commands);
  applications.push(application);
  return application;
}

test('a narrower user breaks nothing under load, is saved everywhere, and can be rolled back', async () => {
  await reset('+@all');
  const before = await Promise.all(servers().map(rights));
  const shop = await start(
    'shop',
    ['SET', 'shop:1', 'x'],
    ['GET', 'shop:1'],
    ['EVAL', "redis.call('INCR', KEYS[1])", '1', 'shop:count'],
  );
  const run = await document<RunDocument>(
    0,
    'apply',
    'app',
    '-@dangerous',
    'resetkeys',
    '~shop:*',
    '--observe',
    '1s',
    '--yes',
  );
  expect(run).toMatchObject({ outcome: 'done', steps: Array.from({ length: 5 }, () => ({ state: 'done' })) });
  for (const server of servers()) expect(await rights(server)).toMatch(/ on .*~shop:\* .*\+@all -@dangerous$/);
  for (const text of saved()) expect(text).toMatch(/^user app on .*-@dangerous$/m);
  expect(shop.failed).toEqual([]);
  expect(shop.done).toBeGreaterThan(100);

  expect(await acl('undo', '--yes')).toMatchObject({ status: 0 });
  expect(await Promise.all(servers().map(rights))).toEqual(before);
  for (const text of saved()) expect(text).not.toContain('-@dangerous');
  expect(shop.failed).toEqual([]);
});

test('what a connected client uses is refused, with client, command and key', async () => {
  await reset('+@all');
  const before = await Promise.all(servers().map(rights));
  const mailer = await start(
    'mailer',
    ['LPUSH', 'queue:mail', 'x'],
    ['LTRIM', 'queue:mail', '0', '5'],
    ['GET', 'shop:1'],
  );
  const rules = ['-lpush', 'resetkeys', '~shop:*'];
  const { losses } = AclPlanDocument.parse(await document(1, 'plan', 'app', ...rules, '--observe', '1s'));
  expect(losses).toContainEqual(expect.objectContaining({ client: 'mailer', command: 'lpush', what: 'command' }));
  expect(losses).toContainEqual(
    expect.objectContaining({ client: 'mailer', command: 'ltrim', what: 'key', object: 'queue:mail' }),
  );
  const refused = await acl('apply', 'app', ...rules, '--observe', '1s', '--yes');
  expect(refused).toMatchObject({ status: 1, stdout: expect.stringContaining('Nothing was changed') });
  expect(refused.stdout).toContain("rediscue acl plan app resetkeys '~shop:*' '~queue:*' +lpush");
  expect(await Promise.all(servers().map(rights))).toEqual(before);
  expect(mailer.failed).toEqual([]);
  await document(0, 'apply', 'app', ...rules, '--observe', '0s', '--yes', '--break-clients');
  expect(await rights(primary)).toContain('-lpush');
});

test('a subscriber that listens since yesterday keeps its channel', async () => {
  await reset('+@all');
  const listener = await primary.client(login);
  await listener.call('CLIENT', 'SETNAME', 'listener');
  await listener.call('SUBSCRIBE', 'news:shop');
  const { losses } = await document<AclPlanDocument>(1, 'plan', 'app', 'resetchannels', '--observe', '0s');
  expect(losses).toMatchObject([{ client: 'listener', command: 'subscribe', what: 'channel', object: 'news:shop' }]);
  listener.close();
});

test('if a server refuses something afterwards that nobody had seen, everything is as before', async () => {
  await reset('+@all');
  const before = await Promise.all(servers().map(rights));
  // It does nothing while it is watched.
  const nightly = await primary.client(login);
  await nightly.call('PING');
  const change = document<RunDocument>(3, 'apply', 'app', '-@hash', '--observe', '0s', '--yes');
  await eventually('the rights change', async () => (await rights(primary))?.includes('-@hash') === true);
  expect(await nightly.refusal('HGETALL', 'report:1')).toMatch(/NOPERM/);
  expect(await change).toMatchObject({ outcome: 'undone' });
  expect(await Promise.all(servers().map(rights))).toEqual(before);
  expect(await nightly.refusal('HGETALL', 'report:1')).toBeNull();
  nightly.close();
});

test('a diagnosis that logs in as the application does not count as the application', async () => {
  await reset('+@all');
  const change = document<RunDocument>(0, 'apply', 'app', '-@all', '+get', '--observe', '0s', '--yes');
  await eventually('the rights change', async () => (await rights(primary))?.includes('-@all') === true);
  const client = await primary.client(login);
  // As each diagnosis begins. It has no name then.
  const refusals = [client.refusal('CLIENT', 'SETNAME', 'rediscue'), client.refusal('ACL', 'WHOAMI')];
  expect(await Promise.all(refusals)).toEqual([expect.stringMatching('NOPERM'), expect.stringMatching('NOPERM')]);
  expect(await change).toMatchObject({ outcome: 'done' });
  client.close();
});

test('proposed rights are enough, and no more than that', async () => {
  await reset('+@all');
  // What other clients did before would count, too.
  for (const server of servers()) await server.call('CONFIG', 'RESETSTAT');
  const shop = await start(
    'shop',
    ['SET', 'shop:1', 'x'],
    ['EVAL', "redis.call('INCR', KEYS[1])", '1', 'count:visits'],
    ['PUBLISH', 'news:shop', 'x'],
    ['ZUNIONSTORE', 'rank:all', '2', 'rank:1', 'rank:2'],
  );
  const { proposals } = AclProposalDocument.parse(await document(0, 'propose', 'app', '--observe', '1s'));
  const [{ rules, refused } = { rules: [], refused: [] }] = proposals;
  expect(refused).toEqual([]);
  for (const rule of [
    '~shop:*',
    '~count:*',
    '~rank:*',
    '&news:*',
    '+set',
    '+eval',
    '+incr',
    '+publish',
    '+zunionstore',
  ])
    expect(rules).toContain(rule);
  expect(rules).not.toContain('+hget');
  expect(await document(0, 'apply', 'app', ...rules, '--observe', '1s', '--yes')).toMatchObject({ outcome: 'done' });
  expect(shop.failed).toEqual([]);
  expect(await shop.client.refusal('FLUSHALL')).toMatch(/NOPERM/);
});

test('a user that differs between servers, or from its file, is found', async () => {
  await reset('+@all');
  expect(AclDriftDocument.parse(await document(0, 'drift'))).toMatchObject({ users: 2, differences: [] });
  await replica.call('ACL', 'SETUSER', 'app', '-get', '>another');
  await primary.call('ACL', 'SETUSER', 'app', '-set');
  await primary.call('ACL', 'SETUSER', 'ops', 'on');
  const { differences } = AclDriftDocument.parse(await document(1, 'drift'));
  expect(differences.map(({ user, server, what }) => [user, server === `127.0.0.1:${replica.port}`, what])).toEqual([
    ['app', true, 'rights'],
    ['app', false, 'file'],
    ['ops', true, 'missing'],
    ['ops', false, 'not-in-file'],
  ]);
  await primary.call('ACL', 'DELUSER', 'ops');
});

test('a mistake is named before anything is watched, and a password is never repeated', async () => {
  await reset('+@all');
  const wrong = async (...rules: string[]) => (await acl('plan', 'app', ...rules)).stderr;
  const secret = world.secret();
  expect(await wrong('+gett')).toContain('+get');
  expect(await wrong('~shop:*')).toContain('resetkeys');
  expect(await wrong('reset')).toContain('-@all');
  expect(await wrong('/root:*')).toContain('quotes');
  expect((await acl('plan', 'apq', '-@dangerous')).stderr).toContain('Did you mean app?');
  const refused = await wrong(`>${secret}`);
  expect(refused).toContain('rediscue acl rotate app');
  expect(refused).not.toContain(secret);
});

test('nobody locks out the administrator, the replicas, or loses data with the default user', async () => {
  await reset('+@all');
  const before = (await primary.call('ACL', 'LIST')) as Buffer[];
  const refusal = async (...args: string[]) => {
    const answer = await acl('apply', ...args, '--observe', '0s', '--yes', '--break-clients');
    expect(answer.status).toBe(3);
    return answer.stderr;
  };
  expect(await refusal('default', '-acl')).toContain('REDIS_ADMIN_URL');
  expect(await refusal('default', 'off')).toContain('REDIS_ADMIN_URL');
  // It could not save the change.
  expect(await refusal('default', '-config')).toContain('REDIS_ADMIN_URL');
  expect(await refusal('default', 'resetkeys')).toContain('append-only file');
  for (const rule of ['-set', '-@hash', '-xgroup', '-select'])
    expect(await refusal('default', rule)).toContain('append-only file');
  expect((await acl('plan', 'default', '-flushall', '-keys', '--observe', '0s')).stderr).not.toContain('append-only');
  expect(await refusal('default', '-psync')).toContain('replicas log in as default');
  expect(((await primary.call('ACL', 'LIST')) as Buffer[]).map(String)).toEqual(before.map(String));
});

test('a proposal sees a socket and a subscriber of patterns, and grants nothing that was refused', async () => {
  const path = join(world.folder, 'r.sock');
  const server = await startServer(world, { config: { unixsocket: path }, login: { path } });
  await server.call('ACL', 'SETUSER', 'app', 'on', `>${login.password}`, '~*', '&*', '+@all', '-flushall');
  applications.push(await Application.start(server, login, 'shop', [['GET', 'shop:1'], ['FLUSHALL']]));
  const subscriber = await server.client(login);
  await subscriber.call('PSUBSCRIBE', 'news:*');
  await subscriber.call('PING');
  const idle = await server.client(login);
  for (const command of ['MULTI', 'EXEC']) await idle.call(command);
  const found = await document(0, 'propose', 'app', '--observe', '1s', '--target', `unix://${path}`);
  const rules = AclProposalDocument.parse(found).proposals[0]?.rules;
  expect(rules).toEqual(expect.arrayContaining(['~shop:*', '&*', '+multi']));
  expect(rules).not.toContain('+flushall');
});

test('an edit of the ACL file that nobody has loaded is reported, and stays', async () => {
  await reset('+@all');
  writeFileSync(usersFile, `user default on nopass allkeys &* +@all\nuser app on >${login.password} ~* &* +@all\n`);
  expect((await acl('plan', 'app', '-keys', '--observe', '0s')).stdout).not.toContain('overwrites');
  appendFileSync(usersFile, `user staged on >${login.password} ~* +get\n`);
  const { differences } = AclDriftDocument.parse(await document(1, 'drift'));
  expect(differences).toContainEqual(expect.objectContaining({ user: 'staged', what: 'only-in-file' }));
  expect(await acl('apply', 'other', 'on', '--observe', '0s', '--yes')).toMatchObject({ status: 0 });
  expect(readFileSync(usersFile, 'utf8')).toMatch(/^user staged on >\S+ ~\* \+get\nuser other on /m);
  const { stdout, stderr } = await acl('apply', 'staged', 'on', '--observe', '0s', '--yes');
  expect(stdout + stderr).toMatch(/about\s+staged,/);
  const kept = readdirSync(world.folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('replaced-users.txt'))
    .map((file) => readFileSync(join(world.folder, file), 'utf8'));
  expect(kept.join()).toMatch(/user staged on #\w{64} ~\* \+get/);
});

test('a denial also holds for a selector, and its undo gives that back', async () => {
  await reset('+@all');
  for (const server of [primary, replica]) await server.call('ACL', 'SETUSER', 'app', '-publish', '(&news +publish)');
  const environment = { REDIS_URL: `redis://127.0.0.1:${primary.port}`, DOCKER_HOST: 'unix:///nonexistent' };
  const answer = async () => String(await primary.call('ACL', 'DRYRUN', 'app', 'PUBLISH', 'news', 'x'));
  const deny = ['run', 'deny-command', '--set', 'command=PUBLISH', '--set', 'user=app', '--yes'];
  expect(await runCommand(world, deny, { environment })).toMatchObject({ status: 0 });
  expect(await answer()).toMatch(/no permissions/);
  expect(await runCommand(world, ['undo', '--yes'], { environment })).toMatchObject({ status: 0 });
  expect(await answer()).toBe('OK');
});

test('undoing a denial also takes it out of the files that somebody has saved since', async () => {
  await reset('+@all');
  const environment = { REDIS_URL: `redis://127.0.0.1:${primary.port}`, DOCKER_HOST: 'unix:///nonexistent' };
  await runCommand(world, ['run', 'deny-command', '--set', 'command=KEYS', '--set', 'user=app', '--yes'], {
    environment,
  });
  await primary.call('ACL', 'SAVE');
  await replica.call('CONFIG', 'REWRITE');
  for (const text of saved()) expect(text).toContain(' -keys');
  expect(await runCommand(world, ['undo', '--yes'], { environment })).toMatchObject({ status: 0 });
  for (const text of saved()) expect(text).not.toContain(' -keys');
});

test('a user that is switched off loses its connections, also by an undo', async () => {
  await reset('+@all');
  const connect = async () => {
    const client = await primary.client();
    await client.call('AUTH', 'app', login.password);
    return client;
  };
  const first = await connect();
  expect(await acl('apply', 'app', 'off', '--break-clients', '--observe', '0s', '--yes')).toMatchObject({ status: 0 });
  await expect(first.quietly('PING')).rejects.toThrow();
  expect(await acl('apply', 'app', 'on', '--observe', '0s', '--yes')).toMatchObject({ status: 0 });
  const second = await connect();
  await acl('undo', '--yes');
  await expect(second.quietly('PING')).rejects.toThrow();
});
