import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { generateIdentity, identityToRecipient } from 'age-encryption';
import { expect, it } from 'vitest';
import {
  Authority,
  type Client,
  detectSoon,
  eventually,
  patientReplicas,
  patientSentinels,
  startCluster,
  startObjectStore,
  startSentinels,
  tlsOnly,
  World,
} from '../../../../testbed/index.ts';
import { rediscue, runCommand } from '../run.ts';

interface ArchiveEvent {
  event: string;
  offsets: number[];
  isContinued: boolean;
}

/** Runs the archive during `during`, which gets its events, and stops it as Ctrl-C does. */
async function archiving(
  world: World,
  args: readonly string[],
  environment: Record<string, string>,
  during: (told: () => ArchiveEvent[]) => Promise<void>,
): Promise<void> {
  let text = '';
  const told = () =>
    text
      .split('\n')
      .slice(0, -1)
      .map((line): ArchiveEvent => JSON.parse(line));
  const ended = await rediscue(world, ['archive', ...args, '--every', '200ms', '--json'], {
    environment,
    onStdout: (more) => {
      text += more;
    },
    during: async (pid) => {
      await eventually('the archive has its first backup', () => told().some(({ event }) => event === 'backup'), {
        withinMs: 120_000,
      });
      await during(told);
      process.kill(pid, 'SIGINT');
    },
  });
  expect({ status: ended.status, stderr: ended.stderr }).toEqual({ status: 0, stderr: '' });
}

const offsetOf = async (client: Client) => Number(await client.info('master_repl_offset'));

it('brings a cluster back to a time, out of a bucket, encrypted', async () => {
  await using world = new World();
  const bucket = await startObjectStore(world);
  const { nodes, target } = await startCluster(world, { primaries: 3, replicas: 1, config: patientReplicas });
  const clients = await Promise.all(nodes.slice(0, 3).map((node) => node.client()));
  const writeAll = async (from: number, to: number) => {
    // Each key is taken by the part that has its slot.
    for (let n = from; n < to; n += 1) for (const client of clients) await client.quietly('SET', `key:${n}`, String(n));
  };
  const identity = await generateIdentity();
  const keyFile = join(world.folder, 'key.txt');
  await writeFile(keyFile, `${identity}\n`);
  await writeAll(0, 50);
  let before = new Date();
  await archiving(
    world,
    [target, '--store', `${bucket.url}/redis`, '--recipient', await identityToRecipient(identity)],
    bucket.environment,
    async (told) => {
      await writeAll(50, 100);
      const offsets = await Promise.all(clients.map(offsetOf));
      const holds = (all: readonly number[]) =>
        eventually('everything is in the bucket', () => {
          const stored = told().findLast(({ event }) => event === 'stored')?.offsets ?? [];
          return (
            stored.length === all.length &&
            all.toSorted().every((offset, index) => (stored.toSorted()[index] ?? 0) >= offset)
          );
        });
      await holds(offsets);
      before = new Date();
      await eventually('the clock goes on', () => Date.now() > before.getTime() + 200);
      for (const client of clients) await client.call('FLUSHALL');
      await holds(await Promise.all(clients.map(offsetOf)));
    },
  );
  const restore = (...args: string[]) =>
    runCommand(
      world,
      [
        'backup',
        'restore',
        'latest',
        '--store',
        `${bucket.url}/redis`,
        '--at',
        before.toISOString(),
        '--to',
        target,
        '--yes',
        '--json',
        ...args,
      ],
      {
        environment: bucket.environment,
      },
    );
  expect(await restore()).toMatchObject({ status: 2, stdout: expect.stringContaining('encryption/no-key') });
  const { stdout, stderr } = await restore('--identity', keyFile);
  expect(stderr).toBe('');
  expect(JSON.parse(stdout)).toMatchObject({ restored: true, keys: 100 });
  const sizes = await Promise.all(clients.map((client) => client.call('DBSIZE')));
  expect(sizes.reduce<number>((sum, size) => sum + Number(size), 0)).toBe(100);
  for (const client of clients) client.close();
});

it('follows a Sentinel group through a failover, over TLS', async () => {
  await using world = new World();
  const authority = new Authority(world);
  const password = world.secret();
  const { port: _, 'tls-port': __, ...files } = tlsOnly(0, authority, authority.issue('redis'));
  const login = { password, tls: { ca: authority.certificate } };
  const server = {
    tls: true,
    config: { ...files, 'tls-replication': 'yes', requirepass: password, masterauth: password },
    login,
  };
  const group = await startSentinels(world, {
    primary: server,
    replica: server,
    sentinel: { tls: true, config: { ...files, 'tls-replication': 'yes' }, login: { tls: login.tls } },
    lines: { ...patientSentinels, 'sentinel auth-pass': `mymaster ${password}` },
  });
  const url = `${group.target('mymaster', password).replace('sentinel://', 'sentinels://')}?ssl_ca_certs=${authority.certificate}`;
  const [replica] = group.replicas as [typeof group.primary];
  const store = join(world.folder, 'store');
  await archiving(world, [url, '--store', store], {}, async (told) => {
    await group.primary.call('SET', 'written', 'before');
    // The replica has it before the primary dies.
    const client = await group.primary.client();
    await eventually('the write is in the archive and on the replica', async () => {
      await client.call('INCR', 'writes');
      return (await client.call('WAIT', '2', '1500')) === 2;
    });
    client.close();
    await group.primary.stop('SIGKILL');
    // Only one starts the failover: several could split the votes.
    const [sentinel] = group.sentinels as [typeof group.primary];
    await sentinel.call('SENTINEL', 'SET', 'mymaster', 'quorum', '1');
    await detectSoon(sentinel);
    await eventually(
      'the archive follows the new primary',
      () => told().filter(({ event }) => event === 'following').length >= 2,
    );
    await sentinel.call('SENTINEL', 'SET', 'mymaster', 'down-after-milliseconds', '60000');
    expect(told().filter(({ event }) => event === 'following')[1]).toMatchObject({ isContinued: true });
    const successor = await replica.client();
    await successor.call('SET', 'written', 'after');
    await successor.call('FLUSHALL');
    const offset = await offsetOf(successor);
    successor.close();
    await eventually(
      'everything is stored',
      () => (told().findLast(({ event }) => event === 'stored')?.offsets[0] ?? 0) >= offset,
    );
  });
  const { stdout, stderr } = await runCommand(world, [
    'backup',
    'restore',
    'latest',
    '--store',
    store,
    '--before-command',
    'FLUSHALL',
    '--to',
    url,
    '--yes',
    '--json',
  ]);
  expect(stderr).toBe('');
  expect(JSON.parse(stdout)).toMatchObject({ restored: true, keys: 2 });
  expect(String(await replica.call('GET', 'written'))).toBe('after');
});
