import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  can,
  capabilities,
  leaksIn,
  type Managed,
  type ManagedName,
  startManaged,
  World,
} from '../../../../testbed/index.ts';
import { probeOf } from '../../src/watch/probes/probe.fixture.ts';
import { runCommand } from '../run.ts';
import { columns, reasons, rows } from './matrix.ts';

const fill = [
  'SET text:1 a',
  'SET text:2 b EX 90000',
  'HSET hash f v',
  'RPUSH list 1 2',
  'SADD set a',
  'ZADD zset 1.5 a',
  'XADD stream 1-1 f v',
  'XGROUP CREATE stream group 0',
  'XREADGROUP GROUP group ana STREAMS stream >',
];
const questions = [
  'GET text:1',
  'GET text:2',
  'HGETALL hash',
  'LRANGE list 0 -1',
  'TTL list',
  'SMEMBERS set',
  'ZRANGE zset 0 -1 WITHSCORES',
  'XRANGE stream - +',
  'XPENDING stream group',
];
const dataOf = ({ call }: Managed) => Promise.all(questions.map((question) => call(...question.split(' '))));

/** On a busy machine, Rediscue says that it ran late instead of giving a verdict. Then it is asked again. */
async function runInTime(world: World, argv: string[]): ReturnType<typeof runCommand> {
  for (let tries = 1; ; tries++) {
    const answer = await runCommand(world, argv);
    const isLate = answer.status !== 0 && /itself\s+ran\s.*\slate/s.test(answer.stdout + answer.stderr);
    if (!isLate || tries === 5) return answer;
  }
}

/** Why a real program's column can't run here. */
const missing = (name: ManagedName): string | null =>
  (name === 'kvrocks' || name === 'twemproxy') && !can(name) ? capabilities[name].how : null;

for (const [name, title] of Object.entries(columns) as [ManagedName, string][])
  test(`${title}: each command works, or is refused with the reason`, { timeout: 600_000 }, async ({ skip }) => {
    skip(missing(name) !== null, missing(name) ?? '');
    await using world = new World();
    const password = world.secret();
    const service = await startManaged(world, name, { password });
    for (const command of fill) await service.call(...command.split(' '));
    const data = await dataOf(service);
    writeFileSync(join(world.folder, '.env'), `REDIS_URL=${service.url}\n`, { mode: 0o600 });

    const probe = probeOf(world, service, { limitMs: 30_000, renewMs: 0 }, `:${password}@`);
    for (let probes = 0; probes < 3; probes++) expect(await probe.probe()).toMatchObject({ isUp: true });
    probe.close();

    for (const { command, says, refused, needsBackup } of rows) {
      const lack = refused[name];
      if (needsBackup && lack !== undefined) continue;
      const { status, stdout, stderr } = await runInTime(world, command.replace('URL', service.url).split(' '));
      const output = `${stdout}${stderr}`;
      const what = `${command}\n${output}`;
      expect(leaksIn(output, world.secrets), what).toEqual([]);
      expect(output, what).toMatch(lack === undefined ? says : reasons[lack]);
      expect(status === 0, what).toBe(lack === undefined);
      // No other user, and no right, brings a command back.
      if (lack !== undefined) expect(output, what).not.toMatch(/rediscue\/bug|user needs|REDIS_ADMIN_URL/);
      if (command.startsWith('backup restore')) expect(await dataOf(service)).toEqual(data);
    }
  });

test.skipIf(!can('kvrocks'))('a backup with two databases is not merged into the one of Kvrocks', async () => {
  await using world = new World();
  const [from, to] = await Promise.all([startManaged(world, 'elasticache'), startManaged(world, 'kvrocks')]);
  await from.call('EVAL', "redis.call('SET', 'a', 0) redis.call('SELECT', 1) redis.call('SET', 'a', 1)", '0');
  await to.call('SET', 'a', 'old');
  expect(await runCommand(world, ['backup', 'create', from.url])).toMatchObject({ status: 0 });
  const { status, stderr } = await runCommand(world, ['backup', 'restore', 'latest', '--to', to.url, '--yes']);
  expect([status, stderr]).toEqual([3, expect.stringContaining('has only one database')]);
  expect(String(await to.call('GET', 'a'))).toBe('old');
});

test.skipIf(!can('kvrocks'))('no backup is made without a value that Kvrocks gives in no way', async () => {
  await using world = new World();
  const service = await startManaged(world, 'kvrocks');
  await service.call('PFADD', 'visitors', 'ana');
  const { status, stderr } = await runCommand(world, ['backup', 'create', service.url]);
  expect([status, stderr]).toEqual([3, expect.stringContaining('a key of the type hyperloglog')]);
});
