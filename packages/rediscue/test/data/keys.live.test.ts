import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type Server, startCluster, startReplicated, startServer, World } from '../../../../testbed/index.ts';
import { goneRecord } from '../../src/data/keys/change/newest-copies.ts';
import { KeysDifference, KeysReport } from '../../src/data/keys/report/contract.ts';
import { encodeCommands } from '../../src/redis/index.ts';
import type { Answer } from '../../src/watch/agent/session-messages.ts';
import { rediscue, runCommand } from '../run.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

const url = ({ port }: Server): string => `redis://127.0.0.1:${port}`;
const document = ({ stdout }: Pick<Answer, 'stdout'>) => JSON.parse(stdout);

describe('rediscue keys', () => {
  it('reports the same about a server, its replication and its snapshot', async () => {
    const secret = world.secret();
    const { primary, replicas } = await startReplicated(world, {
      primary: { config: { requirepass: secret }, login: { password: secret } },
      replica: { config: { requirepass: secret, masterauth: secret }, login: { password: secret } },
    });
    const client = await primary.client();
    for (let id = 0; id < 60; id++) {
      await client.call('HSET', `user:${id}:profile`, 'name', 'somebody');
      await client.call('SET', `session:${id}`, 'x'.repeat(1000), 'EX', '100000');
    }
    await client.call('SET', 'crackit', 'innocent');
    await client.call('WAIT', '1', '30000');
    await client.call('SAVE');
    const environment = { REDIS_PASSWORD: secret };
    const file = join(primary.folder, 'data/dump.rdb');
    const reports = await Promise.all(
      [[url(primary)], [url(primary), '--via-replication'], [file, '--html', 'keys.html']].map(async (args) => {
        const run = await runCommand(world, ['keys', ...args, '--json'], { environment });
        expect(run.stdout + run.stderr).not.toContain(secret);
        expect({ status: run.status, args }).toMatchObject({ status: 0 });
        return KeysReport.parse(document(run));
      }),
    );
    for (const report of reports) {
      expect(report).toMatchObject({ keys: 121, withoutExpiry: { keys: 61 }, attackKeys: [{ key: 'crackit' }] });
      expect(report.databases[0]?.prefixes.map(({ prefix, keys }) => [prefix, keys])).toEqual([
        ['session:*', 60],
        ['user:*:profile', 60],
        ['crackit', 1],
      ]);
    }
    for (const source of [url(primary), file, `${url(primary)}/0 --via-replication`]) {
      const run = await runCommand(world, ['keys', ...source.split(' '), '--match', 'user:*', '--json'], {
        environment,
      });
      expect(document(run)).toMatchObject({ keys: 60 });
    }
    expect(await runCommand(world, ['keys', 'missing.rdb'])).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(/no such file.*keys\/no-file/),
    });
    // A replica has the time.
    for (const report of reports.slice(0, 2))
      expect(report.source.servers).toEqual([`replica 127.0.0.1:${replicas[0]?.port}`]);
    expect(readFileSync(join(world.folder, 'keys.html'), 'utf8')).toContain('user:*:profile');
    client.close();
  });

  it('reads backups, encrypted ones too, and shows what grew between two', async () => {
    const server = await startServer(world);
    await server.call('DEBUG', 'POPULATE', '500', 'page', '200');
    writeFileSync(join(world.folder, 'rediscue.yaml'), 'backup:\n  store: saved\n');
    writeFileSync(join(world.folder, 'passphrase'), 'a horse that nobody knows\n');
    const key = ['--passphrase-file', 'passphrase'];
    const create = async () =>
      document(await runCommand(world, ['backup', 'create', url(server), ...key, '--json'])).id as string;
    const before = await create();
    await server.call('DEBUG', 'POPULATE', '900', 'mail', '200');
    const after = await create();
    expect(KeysReport.parse(document(await runCommand(world, ['keys', after, ...key, '--json'])))).toMatchObject({
      source: { kind: 'backup', name: after, servers: [`127.0.0.1:${server.port}`] },
      keys: 1400,
      notChecked: [],
    });
    const difference = document(
      await runCommand(world, ['keys', '--diff', before.slice(-6), 'latest', ...key, '--json']),
    );
    expect(KeysDifference.parse(difference).prefixes).toMatchObject([{ prefix: 'mail:*', growthKeys: 900 }]);
    expect(await runCommand(world, ['keys', after])).toMatchObject({
      status: 2,
      stderr: expect.stringContaining('encrypted'),
    });
  });

  it('shows what grew between two snapshots, and reports a damaged one', async () => {
    const server = await startServer(world);
    const file = join(server.folder, 'data/dump.rdb');
    await server.call('DEBUG', 'POPULATE', '500', 'page', '200');
    await server.call('SAVE');
    writeFileSync(join(world.folder, 'before.rdb'), readFileSync(file));
    await server.call('DEBUG', 'POPULATE', '900', 'mail', '200');
    await server.call('SAVE');
    const run = await runCommand(world, ['keys', '--diff', 'before.rdb', file, '--json']);
    expect(KeysDifference.parse(document(run)).prefixes).toMatchObject([
      { prefix: 'mail:*', growthKeys: 900, before: { keys: 0 } },
    ]);
    expect((await runCommand(world, ['keys', '--diff', 'before.rdb', file])).stdout).toMatch(
      /\+\S+ KiB {2}mail:\* {2}\+900 keys/,
    );
    const whole = readFileSync(file);
    writeFileSync(join(world.folder, 'torn.rdb'), whole.subarray(0, whole.length / 2));
    const torn = await runCommand(world, ['keys', 'torn.rdb', '--json']);
    expect(torn.status).toBe(1);
    expect(document(torn).keys).toBeGreaterThan(100);
    expect(document(torn).notChecked).toMatchObject([{ what: expect.stringMatching(/^torn\.rdb from byte \d+ on$/) }]);
    // What is missing of it looks like a loss.
    const loss = await runCommand(world, ['keys', '--diff', file, 'torn.rdb', '--json']);
    expect(loss.status).toBe(1);
    expect(KeysDifference.parse(document(loss)).notChecked).toEqual(document(torn).notChecked);
    expect(await runCommand(world, ['keys', '--diff', 'torn.rdb', file])).toMatchObject({
      status: 1,
      stdout: expect.stringMatching(/\nNot checked\n {2}torn\.rdb from byte/),
    });
  });

  it('reports that a log has more than the snapshot at its beginning', async () => {
    // As servers before 7.0 write it: one file.
    const server = await startServer(world);
    await server.call('SET', 'a', '1');
    await server.call('SAVE');
    const snapshot = readFileSync(join(server.folder, 'data/dump.rdb'));
    writeFileSync(join(world.folder, 'appendonly.aof'), Buffer.concat([snapshot, encodeCommands([['SET', 'b', '1']])]));
    const run = await runCommand(world, ['keys', 'appendonly.aof', '--json']);
    expect(run.status).toBe(1);
    expect(KeysReport.parse(document(run))).toMatchObject({
      keys: 1,
      notChecked: [{ what: `appendonly.aof from byte ${snapshot.length} on` }],
    });
    expect((await runCommand(world, ['keys', 'appendonly.aof'])).stdout).toMatch(/^1 key, .*\n[\s\S]*\nNot checked\n/);
  });
});

describe('rediscue keys delete', () => {
  it('takes the pattern alone, and can be taken back', async () => {
    const server = await startServer(world);
    const client = await server.client();
    await client.call('DEBUG', 'POPULATE', '2500', 'tmp', '50');
    await client.call('DEBUG', 'POPULATE', '100', 'kept', '50');
    await client.call('RPUSH', Buffer.from('tmp:\xff\x00\n', 'latin1'), 'a', 'b');
    await client.call('SET', 'tmp:soon', 'x', 'PX', '900000');
    await client.call('SET', 'tmp:huge', 'x'.repeat(2 ** 21));
    const digest = String(await client.call('DEBUG', 'DIGEST'));
    const args = ['keys', 'delete', 'tmp:*', url(server), '--json'];
    expect(await runCommand(world, args)).toMatchObject({
      status: 2,
      stdout: expect.stringContaining('fix/no-consent'),
    });
    expect(document(await runCommand(world, [...args, '--dry-run']))).toMatchObject({ keys: 2503, deleted: 0 });
    const replica = await startServer(world, { config: { replicaof: `127.0.0.1 ${server.port}` } });
    const refused = await runCommand(world, ['keys', 'delete', 'tmp:*', url(replica), '--yes']);
    expect(refused).toMatchObject({ status: 2, stderr: expect.stringContaining('is a replica') });
    await replica.stop();
    expect(String(await client.call('DEBUG', 'DIGEST'))).toBe(digest);

    const deleted = await runCommand(world, [...args, '--yes']);
    // A key that is too big to be copied quickly is skipped, and reported.
    expect({ status: deleted.status, ...document(deleted) }).toMatchObject({
      status: 1,
      deleted: 2502,
      tooBig: 1,
      failed: 0,
    });
    expect(await client.call('DBSIZE')).toBe(101);
    // Nobody commits them by mistake.
    execFileSync('git', ['init', '--quiet'], { cwd: world.folder });
    writeFileSync(join(world.folder, 'app.js'), '');
    const offered = execFileSync('git', ['add', '--dry-run', '.'], { cwd: world.folder, encoding: 'utf8' });
    expect(offered).toContain('app.js');
    expect(offered).not.toMatch(/deleted|resp/);
    const loaded = await runCommand(world, ['keys', 'load', document(deleted).kept, url(server), '--yes', '--json']);
    expect(document(loaded)).toMatchObject({ commands: 2503, failed: 0 });
    expect(String(await client.call('DEBUG', 'DIGEST'))).toBe(digest);
    expect(Number(await client.call('PTTL', 'tmp:soon'))).toBeGreaterThan(1000);

    expect(document(await runCommand(world, [...args, '--yes', '--no-keep']))).toMatchObject({
      deleted: 2503,
      kept: null,
    });
    expect(await client.call('DBSIZE')).toBe(100);
    // Nothing that holds up others: no KEYS, no DEL, and no script for more than one key.
    expect(String(await client.call('INFO', 'commandstats'))).not.toMatch(/cmdstat_(keys|del|flush\w+):/);
    expect(Number(/\d+/.exec(String(await client.info('cmdstat_eval'))))).toBeGreaterThanOrEqual(2502);
    client.close();
  });

  it('brings keys back into the database that they came from', async () => {
    const server = await startServer(world);
    const client = await server.client();
    await client.call('SELECT', '3');
    await client.call('SET', 'tmp:1', 'x');
    const { kept } = document(
      await runCommand(world, ['keys', 'delete', 'tmp:*', `${url(server)}/3`, '--yes', '--json']),
    );
    expect(await client.call('EXISTS', 'tmp:1')).toBe(0);
    await runCommand(world, ['keys', 'load', kept, url(server), '--yes']);
    expect(await client.call('EXISTS', 'tmp:1')).toBe(1);
    client.close();
  });

  it('names no file where it has kept nothing', async () => {
    const server = await startServer(world);
    const client = await server.client();
    await client.call('SET', 'tmp:1', 'x');
    await client.call('ACL', 'SETUSER', 'default', '-dump');
    const args = ['keys', 'delete', 'tmp:*', url(server), '--yes', '--keep', 'kept.resp'];
    expect(document(await runCommand(world, [...args, '--json']))).toMatchObject({ deleted: 0, failed: 1, kept: null });
    expect((await runCommand(world, args)).stdout).not.toContain('kept.resp');
    expect(existsSync(join(world.folder, 'kept.resp'))).toBe(false);
    client.close();
  });

  it('reaches every part of a cluster', async () => {
    const { nodes, target } = await startCluster(world);
    const text = Array.from({ length: 300 }, (_, id) => `SET tmp:${id} ${id}\n`).join('');
    writeFileSync(join(world.folder, 'commands.txt'), text);
    expect(
      document(await runCommand(world, ['keys', 'load', 'commands.txt', target, '--yes', '--json'])),
    ).toMatchObject({ commands: 300, failed: 0 });
    expect(document(await runCommand(world, ['keys', target, '--json']))).toMatchObject({ keys: 300 });
    expect(document(await runCommand(world, ['keys', 'delete', 'tmp:*', target, '--yes', '--json']))).toMatchObject({
      deleted: 300,
    });
    for (const node of nodes) expect(await node.call('DBSIZE')).toBe(0);
    expect(await runCommand(world, ['undo', '--yes'])).toMatchObject({
      status: 0,
      stdout: expect.stringContaining('300 keys restored'),
    });
  });
});

it('rediscue keys expire only shortens', async () => {
  const server = await startServer(world);
  const client = await server.client();
  await client.call('SET', 's:never', 'x');
  await client.call('SET', 's:late', 'x', 'EX', '900000');
  await client.call('SET', 's:soon', 'x', 'EX', '500');
  const run = await runCommand(world, [
    'keys',
    'expire',
    's:*',
    url(server),
    '--in',
    '1h',
    '--jitter',
    '50%',
    '--yes',
    '--json',
  ]);
  expect(document(run)).toMatchObject({ keys: 3, shortened: 2, left: 1, failed: 0 });
  for (const [key, most] of Object.entries({ 's:never': 3600, 's:late': 3600, 's:soon': 500 })) {
    const seconds = Number(await client.call('TTL', key));
    expect(seconds).toBeGreaterThan(0);
    expect(seconds).toBeLessThanOrEqual(most);
  }
  expect((await runCommand(world, ['undo', document(run).run, '--yes'])).status).toBe(0);
  expect(await client.call('TTL', 's:never')).toBe(-1);
  expect(Number(await client.call('TTL', 's:late'))).toBeGreaterThan(3600);
  client.close();
});

it('rediscue keys load does what it can, and counts and names the rest', async () => {
  const server = await startServer(world);
  writeFileSync(
    join(world.folder, 'commands.txt'),
    'SET a 1\nINCR a\nLPUSH a x\nNON\x1b[1mSENSE\nSUBSCRIBE c\nSET b "two words"\n',
  );
  const plan = await runCommand(world, ['keys', 'load', 'commands.txt', url(server), '--dry-run']);
  expect(plan.stdout).toMatch(/has 6 commands: 2 SET, .*; 1 can't be loaded/);
  const run = await rediscue(world, ['keys', 'load', '-', url(server), '--yes'], {
    input: readFileSync(join(world.folder, 'commands.txt'), 'utf8'),
  });
  expect(run.status).toBe(1);
  expect(run.stdout).toMatch(
    /^Ran 3 commands, with 3 errors\.\n {2}3 LPUSH: WRONGTYPE.*\n {2}4 NON�\[1MSENSE: ERR unknown command.*\n {2}5 SUBSCRIBE: /,
  );
  expect(String(await server.call('GET', 'b'))).toBe('two words');
  // What was meant for a database that is not there does not land in another.
  writeFileSync(join(world.folder, 'commands.txt'), 'SELECT 99\nSET b lost\nSELECT 1\nSET c 1\n');
  const astray = await runCommand(world, ['keys', 'load', 'commands.txt', url(server), '--yes', '--json']);
  expect(document(astray)).toMatchObject({ commands: 4, failed: 2 });
  expect(String(await server.call('GET', 'b'))).toBe('two words');
});

it('rediscue keys load needs no right for the marks of keys delete', async () => {
  const server = await startServer(world);
  await server.call('ACL', 'SETUSER', 'default', '-exists');
  writeFileSync(join(world.folder, 'copy.resp'), encodeCommands([['SET', 'a', '1'], goneRecord(Buffer.from('b'))]));
  const run = await runCommand(world, ['keys', 'load', 'copy.resp', url(server), '--yes']);
  expect(run.status).toBe(0);
  expect(await server.call('DBSIZE')).toBe(1);
});

it('rediscue keys load sends nothing where only the plan is wanted, also with consent', async () => {
  const server = await startServer(world);
  const input = 'SET dry run\n';
  writeFileSync(join(world.folder, 'commands.txt'), input);
  for (const consent of [['--yes'], []]) {
    const load = (file: string) => ['keys', 'load', file, url(server), '--dry-run', ...consent];
    const says = (file: string) => ({
      status: 0,
      stdout: `${file} has 1 command: 1 SET.\nNothing was changed.\n`,
    });
    expect(await runCommand(world, load('commands.txt'))).toMatchObject(says('commands.txt'));
    expect(await rediscue(world, load('-'), { input })).toMatchObject(says('standard input'));
  }
  expect(await server.call('DBSIZE')).toBe(0);
});

it('rediscue keys load counts what fails inside a transaction, or with it', async () => {
  const server = await startServer(world);
  const load = (input: string) => {
    writeFileSync(join(world.folder, 'commands.txt'), input);
    return runCommand(world, ['keys', 'load', 'commands.txt', url(server), '--yes', '--json']);
  };
  const inside = await load('SET t x\nMULTI\nSELECT 1\nSELECT 0\nINCR t\nSET u 1\nEXEC\n');
  expect({ status: inside.status, ...document(inside) }).toMatchObject({
    status: 1,
    commands: 7,
    failed: 1,
    failures: [{ number: 5, command: 'INCR' }],
  });
  expect(String(await server.call('GET', 'u'))).toBe('1');
  // One that is refused takes the others along.
  const refused = document(await load('MULTI\nSET u 2\nNONSENSE\nEXEC\n'));
  expect(refused.failures.map(({ number }: { number: number }) => number)).toEqual([2, 3, 4]);
  expect(document(await load('MULTI\nSET u 2\nDISCARD\nMULTI\nSET u 3\n'))).toMatchObject({
    failed: 1,
    failures: [{ number: 5, why: 'its transaction was aborted' }],
  });
  expect(String(await server.call('GET', 'u'))).toBe('1');
});

it('rediscue keys load sends nothing of a snapshot, and says what it is', async () => {
  const server = await startServer(world);
  await server.call('SET', 'a', '1');
  await server.call('SAVE');
  const file = join(server.folder, 'data/dump.rdb');
  for (const way of ['--dry-run', '--yes']) {
    const run = await runCommand(world, ['keys', 'load', file, url(server), way]);
    expect(run, way).toMatchObject({
      status: 2,
      stdout: '',
      stderr: expect.stringContaining(`${file} is a snapshot, not a file of commands (keys/snapshot-not-loaded)`),
    });
  }
  expect(String(await server.call('INFO', 'errorstats'))).not.toContain('ERR');
});
