import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import {
  eventually,
  patientReplicas,
  patientSentinels,
  type Server,
  startCluster,
  startReplicated,
  startSentinels,
  World,
} from '../../../../testbed/index.ts';
import { Site } from '../watch/site.ts';
import { Emergency } from './emergency.ts';

let site: Site;
let world: World;
let password: string;
beforeAll(() => {
  site = new Site(new World());
});
afterAll(() => site.world.end());
beforeEach(() => {
  world = new World();
  password = site.world.secret();
});
afterEach(() => world.end());

const at = ({ port }: Server): string => `${site.network.inside}:${port}`;
const urlOf = (server: Server): string => `redis://app:${password}@${at(server)}`;
const adminOf = ({ port }: Server): string => site.url(port, site.network.inside);
const addUser = (server: Server, name = 'app', secret = password) =>
  server.call('ACL', 'SETUSER', name, 'on', `>${secret}`, '~*', '&*', '+@all');
/** A failover closes connections. */
const ask = async (server: Server, command: string, ...words: string[]): Promise<string> =>
  String(await eventually('it answers', () => server.call(command, ...words)));

const project = (url: string, admin?: Server, folder = 'project'): Emergency =>
  new Emergency(
    site.world,
    site.network.exec,
    { REDIS_URL: url, ...(admin && { REDIS_ADMIN_URL: adminOf(admin) }) },
    join(world.folder, folder),
  );

async function startPair(): Promise<[Server, Server]> {
  const { primary, replicas } = await startReplicated(world, { primary: site.options(), replica: site.options() });
  await addUser(primary);
  return [primary, replicas[0] as Server];
}

async function copiesUser(url: string, primary: Server, replica: Server, ...to: string[]): Promise<void> {
  const words = ['promote-replica', ...to, '--target', url];
  expect(await project(url).refusal(...words)).toMatch(/rejects your app's user app.*Set REDIS_ADMIN_URL/s);
  const admin = project(url, primary);
  const done = await admin.run(...words);
  expect(done.notes).toEqual([]);
  expect(JSON.stringify(done)).not.toMatch(/[0-9a-f]{64}/);
  expect(await ask(replica, 'ROLE')).toMatch(/^master/);
  for (const { configFile } of [primary, replica]) expect(readFileSync(configFile, 'utf8')).toMatch(/^user app on/m);
  await admin.run('undo', '--target', url);
  expect(await ask(replica, 'ROLE')).toMatch(/^slave/);
  expect(readFileSync(replica.configFile, 'utf8')).not.toMatch(/^user app/m);
}

test("a replica gets the app's user before it is promoted", async () => {
  const [primary, replica] = await startPair();
  await copiesUser(urlOf(primary), primary, replica, at(replica));
});

test('the same on servers without a password, which need no administrator', async () => {
  const open = { host: site.network.inside, through: site.network.exec };
  const options = { ...open, config: { bind: '0.0.0.0', 'protected-mode': 'no' } };
  const { primary, replicas } = await startReplicated(world, { primary: options, replica: options });
  await addUser(primary);
  await project(urlOf(primary)).run('promote-replica');
  expect(await ask(replicas[0] as Server, 'ACL', 'USERS')).toBe('app,default');
  await project(urlOf(primary)).run('undo');
  expect(await ask(replicas[0] as Server, 'ACL', 'USERS')).toBe('default');
});

test('the same with Sentinel', async () => {
  const { primary, replicas, target } = await startSentinels(world, {
    primary: site.options(),
    replica: site.options(),
    sentinel: { host: site.network.inside, through: site.network.exec, config: { bind: '0.0.0.0' } },
    lines: { ...patientSentinels, 'sentinel auth-pass': `mymaster ${site.password}` },
  });
  await addUser(primary);
  await copiesUser(target('mymaster', password).replace('//:', '//app:'), primary, replicas[0] as Server);
});

test('the same in a cluster', async () => {
  const { nodes } = await startCluster(world, {
    primaries: 3,
    replicas: 1,
    ...site.options({ config: patientReplicas }),
  });
  const [primary, , , replica] = nodes as [Server, Server, Server, Server];
  for (const node of nodes) if (node !== replica) await addUser(node);
  await copiesUser(`cluster://app:${password}@${nodes.map(at).join()}`, primary, replica, at(replica));
});

test('other differences are named, other passwords stay, and an undo locks nobody out', async () => {
  const [primary, replica] = await startPair();
  await addUser(replica, 'app', world.secret());
  await addUser(primary, 'worker');
  await (await primary.client({ username: 'worker', password })).call('PING');
  await primary.call('CONFIG', 'SET', 'save', '3600 1');
  await replica.call('CONFIG', 'SET', 'save', '');
  await replica.call('CONFIG', 'SET', 'maxmemory', '64mb');
  const digests = async () => (await ask(replica, 'ACL', 'GETUSER', 'app')).match(/[0-9a-f]{64}/g);
  const [before, admin] = [await digests(), project(urlOf(primary), primary)];
  expect((await admin.run('promote-replica')).notes.join()).toMatch(/worker.*persistence off.*lower memory limit/);
  expect(await digests()).toHaveLength(2);
  await ask(primary, 'ACL', 'DELUSER', 'app');
  await expect(admin.run('undo')).rejects.toThrow(/Nothing was undone.*rejects your app's user/s);
  await addUser(primary);
  await admin.run('undo');
  expect(await digests()).toEqual(before);
});

test('a dead primary is replaced, and the run is not done until the app can log in', async () => {
  const [primary, replica] = await startPair();
  await primary.stop('SIGKILL');
  const admin = project(urlOf(replica), replica);
  await expect(admin.run('promote-replica', '--set', 'fenced=yes')).rejects.toThrow(/new primary .* rejects your app/);
  expect(await ask(replica, 'ROLE')).toMatch(/^master/);
  await addUser(replica);
  await admin.run('resume');
});

test('allow-writes names a stopped replica, and an old value that it does not know', async () => {
  const [primary, replica] = await startPair();
  const here = project(adminOf(primary));
  expect((await here.run('stop-writes')).notes).toEqual([]);
  await replica.stop('SIGTERM');
  expect((await here.run('allow-writes')).notes).toEqual([expect.stringContaining(`not changed: ${at(replica)}`)]);
  await replica.start();
  await eventually('it is back', async () => (await ask(primary, 'INFO')).includes('state=online'));
  const { notes } = await project(adminOf(primary), undefined, 'other').run('allow-writes');
  expect(notes).toEqual([expect.stringContaining(`min-replicas-to-write of ${at(replica)} is unknown`)]);
});

test('keys that a lagging replica lacks are deleted', async () => {
  const [primary, replica] = await startPair();
  await replica.call('CLIENT', 'PAUSE', '60000', 'WRITE');
  await primary.call('SET', 'cache:1', 'old');
  await project(adminOf(primary)).run('delete-keys', 'cache:*');
  expect(await primary.call('EXISTS', 'cache:1')).toBe(0);
});
