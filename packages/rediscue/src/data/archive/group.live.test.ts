import { setTimeout as sleep } from 'node:timers/promises';
import { expect, it } from 'vitest';
import {
  detectSoon,
  eventually,
  linkUp,
  patientReplicas,
  patientSentinels,
  type Server,
  startCluster,
  startReplicated,
  startSentinels,
  startServer,
  World,
} from '../../../../../testbed/index.ts';
import { listBackups } from '../backup/catalogue/index.ts';
import { contentsOf, restored, startArchive } from './archive.fixture.ts';
import { archivedSpan, completenessOf } from './format/archived-until.ts';

const timeout = 120_000;
const config = { 'repl-diskless-sync-delay': '0' };
const limited = { config: { ...config, 'min-replicas-to-write': '1' } };

type Archive = Awaited<ReturnType<typeof startArchive>>;
const following = ({ events }: Archive) => events.filter((each) => each.event === 'following');
const infoOf = async (server: Server) => String(await server.call('INFO', 'replication'));
const followers = async (server: Server) => Number(/connected_slaves:(\d+)/.exec(await infoOf(server))?.[1]);

async function archivedGroup(world: World, by: string) {
  const servers = { primary: { config }, replica: { config } };
  const group = await startSentinels(world, { sentinels: 1, quorum: 1, lines: patientSentinels, ...servers });
  const [{ primary }, [replica], [sentinel]] = [group, group.replicas as [Server], group.sentinels as [Server]];
  await primary.call('SET', 'first', '1');
  await eventually('the replica has the key', () => replica.call('GET', 'first'));
  for (const server of [primary, replica])
    await server.call('ACL', 'SETUSER', 'narrow', 'on', '>secret', '+ping', '+info', '+replconf', '+psync');
  const login = by === 'a narrow user' ? 'narrow:secret@' : '';
  const archive = await startArchive(
    world,
    by === 'URL' ? group.target() : `redis://${login}127.0.0.1:${primary.port}`,
  );
  await archive.seen('backup');
  const isReplaced = async () =>
    String(await sentinel.call('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'mymaster')).includes(`${replica.port}`);
  const failOver = async () => {
    await eventually('it begins', () => sentinel.call('SENTINEL', 'FAILOVER', 'mymaster').catch(() => false));
    await eventually('the replica is promoted', async () => (await infoOf(replica)).includes('role:master'));
    await primary.call('SET', 'lost', 'with the former primary').catch(() => undefined);
    await eventually('the Sentinel names it', isReplaced);
  };
  return { primary, replica, sentinel, archive, failOver, isReplaced };
}

const ways = ['URL', 'address', 'a narrow user'];

it.for(ways)("has the new primary's writes when it stops right after a failover, by %s", { timeout }, async (by) => {
  await using world = new World();
  const { replica, archive, failOver } = await archivedGroup(world, by);
  await failOver();
  await replica.call('SET', 'order', '1');
  const at = new Date();
  await sleep(600);
  await archive.end();
  expect(following(archive)).toMatchObject([{ isContinued: false }, { isContinued: true }]);
  const { contents } = await contentsOf(replica);
  expect(await restored(world, archive.store, { at: 'latest' })).toEqual(contents);
  expect(await restored(world, archive.store, { at })).toEqual(contents);
});

it("fails at a stop if it can't get the writes of the new primary", { timeout }, async () => {
  await using world = new World();
  const { replica, archive, failOver } = await archivedGroup(world, 'URL');
  await replica.call('ACL', 'SETUSER', 'default', '-psync', '-sync');
  await failOver();
  await replica.call('SET', 'order', '1');
  const writtenAt = Date.now();
  await expect(archive.end()).rejects.toMatchObject({ code: 'archive/not-stored' });
  const [readable, { signal }] = [{ store: archive.store, decrypt: null }, new AbortController()];
  const { backups } = await listBackups(archive.store, signal);
  const span = { from: new Date(0), until: new Date((await archivedSpan(readable, backups, signal))?.until ?? 0) };
  expect(Number((await completenessOf(readable, backups, span, signal)).completeUntil)).toBeLessThanOrEqual(writtenAt);
});

it('fails at a stop after a gap, unless its new backup is made', { timeout }, async () => {
  await using world = new World();
  const server = await startServer(world, { config });
  await server.call('SET', 'first', '1');
  const archive = await startArchive(world, server.port);
  await archive.seen('backup');
  // The stream goes on at once, and a snapshot has to wait.
  await server.call('CONFIG', 'SET', 'repl-diskless-sync-delay', '60');
  await server.call('DEBUG', 'CHANGE-REPL-ID');
  await server.call('CLIENT', 'KILL', 'TYPE', 'replica');
  await archive.seen('following', 2);
  await server.call('SET', 'order', '1');
  await expect(archive.end()).rejects.toThrow('no backup after it yet');
});

it.for(ways)('leaves a primary that hangs and is replaced, by %s', { timeout }, async (by) => {
  await using world = new World();
  const { primary, replica, sentinel, archive, isReplaced } = await archivedGroup(world, by);
  primary.child?.kill('SIGSTOP');
  try {
    await detectSoon(sentinel);
    await eventually('the Sentinel names the replica', isReplaced);
    await replica.call('SET', 'order', '1');
    await eventually('the archive follows', () => following(archive).length > 1, { withinMs: 20_000 });
    await archive.end();
  } finally {
    primary.child?.kill('SIGCONT');
  }
  expect(await restored(world, archive.store, { at: 'latest' })).toEqual((await contentsOf(replica)).contents);
});

it('stays with its primary when a replica is detached by hand', { timeout }, async () => {
  await using world = new World();
  const { primary, replicas } = await startReplicated(world, { primary: { config } });
  await primary.call('SET', 'first', '1');
  await (await primary.client()).call('SUBSCRIBE', 'news');
  const archive = await startArchive(world, primary.port);
  await replicas[0]?.call('REPLICAOF', 'NO', 'ONE');
  await primary.call('SET', 'last', '1');
  await archive.end();
  expect(await restored(world, archive.store, { at: 'latest' })).toEqual((await contentsOf(primary)).contents);
});

it('leaves a primary that gets min-replicas-to-write, and waits for a replica', { timeout }, async () => {
  await using world = new World();
  const { primary, replicas } = await startReplicated(world, { primary: { config }, replica: { config } });
  const [replica] = replicas as [Server];
  await primary.call('SET', 'first', '1');
  const archive = await startArchive(world, primary.port);
  await archive.seen('backup');
  await primary.call('CONFIG', 'SET', 'min-replicas-to-write', '1');
  await eventually('it has moved', async () => (await followers(primary)) === 1 && (await followers(replica)) === 1);
  await primary.call('SET', 'second', '1');
  await replica.call('REPLICAOF', '127.0.0.1', '1');
  await replica.call('CLIENT', 'KILL', 'TYPE', 'replica');
  await eventually('writes are refused', () => primary.call('SET', 'third', '1').then(() => false, Boolean));
  await eventually('the server shows it as late', async () =>
    /late-since/.test(`${await primary.call('CLIENT', 'LIST')}`),
  );
  expect(archive.events.findLast(({ event }) => event === 'trouble')).toMatchObject({
    error: { code: 'archive/no-replica' },
  });
  expect(await followers(primary)).toBe(0);
  await replica.call('REPLICAOF', '127.0.0.1', `${primary.port}`);
  await linkUp(replica);
  await archive.seen('recovered');
  await primary.call('SET', 'last', '1');
  await archive.end();
  expect(await restored(world, archive.store, { at: 'latest' })).toEqual((await contentsOf(primary)).contents);
});

it('has every write, and none of its own, from a replica that evicts and takes writes', { timeout }, async () => {
  await using world = new World();
  const { primary, replicas } = await startReplicated(world, { primary: limited, replica: limited });
  const replica = replicas[0] as Server;
  await eventually('it takes writes', () => primary.call('SET', 'first', '1').catch(() => false));
  const evicting = { 'replica-ignore-maxmemory': 'no', 'maxmemory-policy': 'allkeys-random', maxmemory: '4mb' };
  await replica.call('CONFIG', 'SET', 'replica-read-only', 'no', ...Object.entries(evicting).flat());
  const archive = await startArchive(world, primary.port);
  await archive.seen('backup');
  await replica.call('SET', 'own', '1');
  for (let id = 0; id < 100; id += 1) await primary.call('SETRANGE', `page:${id}`, '100000', 'x');
  await eventually('it evicts', async () => /evicted_keys:[1-9]/.test(`${await replica.call('INFO')}`));
  await archive.end();
  expect(await restored(world, archive.store, { at: 'latest' })).toEqual((await contentsOf(primary)).contents);
});

it('says at a stop that it had no replica to read from', { timeout }, async () => {
  await using world = new World();
  const { primary, replicas } = await startReplicated(world, { primary: limited, replica: limited });
  await eventually('it takes writes', () => primary.call('SET', 'first', '1').catch(() => false));
  const archive = await startArchive(world, primary.port);
  await replicas[0]?.call('ACL', 'SETUSER', 'default', '-psync');
  await replicas[0]?.call('CLIENT', 'KILL', 'TYPE', 'replica');
  await eventually('it waits', () => JSON.stringify(archive.events).includes('archive/no-replica'));
  await primary.call('SET', 'last', '1');
  await expect(archive.end()).rejects.toThrow('no replica that the archive can read from');
});

it("fails at a stop if its replica hangs, and lacks the primary's writes", { timeout }, async () => {
  await using world = new World();
  const { primary, replicas } = await startReplicated(world, { primary: limited, replica: limited });
  await eventually('it takes writes', () => primary.call('SET', 'first', '1').catch(() => false));
  const archive = await startArchive(world, primary.port);
  replicas[0]?.child?.kill('SIGSTOP');
  try {
    await primary.call('SET', 'last', '1');
    await expect(archive.end()).rejects.toMatchObject({ code: 'archive/not-stored' });
  } finally {
    replicas[0]?.child?.kill('SIGCONT');
  }
});

it('moves to another replica when its own is promoted', { timeout }, async () => {
  await using world = new World();
  const { primary, replicas } = await startReplicated(world, { replicas: 2, primary: limited, replica: limited });
  await eventually('it takes writes', () => primary.call('SET', 'first', '1').catch(() => false));
  const archive = await startArchive(world, primary.port);
  await archive.seen('backup');
  await eventually('the backup has left', async () => (await Promise.all(replicas.map(followers))).includes(0));
  const own = (await followers(replicas[0] as Server)) > 0 ? (replicas[0] as Server) : (replicas[1] as Server);
  await primary.call('FAILOVER', 'TO', '127.0.0.1', `${own.port}`);
  await archive.seen('following', 2);
  await eventually('it takes writes', () => own.call('SET', 'last', '1').catch(() => false));
  expect(await followers(own)).toBe(1);
  await archive.end();
  expect(await restored(world, archive.store, { at: 'latest' })).toEqual((await contentsOf(own)).contents);
});

it('fails at a stop if it was given a replica that has lost its primary', { timeout }, async () => {
  await using world = new World();
  const { primary, replicas } = await startReplicated(world, { primary: { config }, replica: { config } });
  const [replica] = replicas as [Server];
  await primary.call('SET', 'first', '1');
  const archive = await startArchive(world, replica.port);
  await replica.call('REPLICAOF', '127.0.0.1', '1');
  await primary.call('SET', 'last', '1');
  await expect(archive.end()).rejects.toMatchObject({ code: 'archive/not-stored' });
});

it("asks for no snapshot of its own when the server has lost the archive's place", { timeout }, async () => {
  await using world = new World();
  const { primary } = await startReplicated(world, {
    primary: { config: { ...config, 'repl-backlog-size': '16384' } },
  });
  await primary.call('SET', 'first', '1');
  await (await startArchive(world, primary.port)).end();
  const client = await primary.client();
  const end = Number(await client.info('master_repl_offset'));
  // The server keeps what its replica hasn't read yet, and trims only when it writes.
  await eventually('the place is gone', async () => {
    await client.call('SET', 'large', 'x'.repeat(20_000));
    return Number(await client.info('repl_backlog_first_byte_offset')) > end + 1;
  });
  await primary.call('CONFIG', 'RESETSTAT');
  const archive = await startArchive(world, primary.port);
  expect(following(archive)).toMatchObject([{ isContinued: false }]);
  expect(String(await primary.call('INFO', 'stats'))).toContain('sync_partial_err:0');
  await archive.end();
});

it('leaves a cluster node that hangs and is replaced, although its URL names only that node', { timeout }, async () => {
  await using world = new World();
  const { nodes } = await startCluster(world, { primaries: 3, replicas: 1, config: { ...config, ...patientReplicas } });
  const [primary] = nodes as [Server];
  const infos = await Promise.all(nodes.map(infoOf));
  const replica = nodes.find((_, index) => infos[index]?.includes(`master_port:${primary.port}\r`)) as Server;
  await linkUp(replica);
  await eventually('the replica is listed', async () =>
    String(await primary.call('CLUSTER', 'SLOTS')).includes(`,${replica.port},`),
  );
  const archive = await startArchive(world, primary.port);
  await archive.seen('backup');
  primary.child?.kill('SIGSTOP');
  try {
    await replica.call('CLUSTER', 'FAILOVER', 'TAKEOVER');
    const isFollowed = () => following(archive).some(({ server }) => server.endsWith(`:${replica.port}`));
    await eventually('the archive follows', isFollowed, { withinMs: 20_000 });
    await archive.end();
  } finally {
    primary.child?.kill('SIGCONT');
  }
});

it('names the rights that its user lacks', async () => {
  await using world = new World();
  const { primary } = await startReplicated(world, { primary: { config } });
  await primary.call('SET', 'first', '1');
  await primary.call('ACL', 'SETUSER', 'narrow', 'on', '>secret', '+ping', '+info', '+psync');
  await expect(startArchive(world, `redis://narrow:secret@127.0.0.1:${primary.port}`)).rejects.toMatchObject({
    code: 'archive/needs-rights',
    hint: expect.stringContaining('ACL SETUSER narrow +ping +info +replconf +psync'),
  });
});
