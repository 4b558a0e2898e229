import { expect, it } from 'vitest';
import { answerUnattended } from './answer-unattended.ts';

const answer = (line: string) =>
  answerUnattended(line.split(' '), { folder: '.', environment: {}, signal: new AbortController().signal });

it.each([
  ['-h db.example -p 6380 -a hunter22', 'diagnose redis://db.example:6380'],
  ['-h db -p 6380 top --once -a hunter22', 'top --once redis://db:6380'],
  ['status --host db --port 7', 'status --target redis://db:7'],
  ['keys -p 7 delete cache', 'keys delete cache redis://127.0.0.1:7'],
  ['keys expire cache -h db -p 7 -n 2', 'keys expire cache redis://db:7/2'],
  ['failover -u redis://db:7', 'failover --target redis://db:7'],
  ['backup create -s /run/redis.sock', 'backup create unix:///run/redis.sock'],
  ['keys -u redis://app:hunter22@db:1/2 --tls', 'keys rediss://app@db:1/2'],
  ['config apply masterauth=s3same -p 7', "config apply 'masterauth=***' --target redis://127.0.0.1:7"],
  ['config apply requirepass s3same -p 7', "config apply requirepass '***' --target redis://127.0.0.1:7"],
])('answers %s with the right command', async (typed, right) => {
  const { status, stderr } = await answer(typed);
  expect(status).toBe(2);
  expect(stderr).toContain(`  rediscue ${right}\n`);
  expect(stderr).not.toContain('hunter22');
});

it.each([
  ['status -h db -phunter22', 'cli/missing-value'],
  ['keys -u hunter22', 'cli/missing-value'],
  ['top -p 70000', 'cli/missing-value'],
  ['top -n shop', 'cli/missing-value'],
  ['top -p 7 -u redis://db', 'cli/conflicting-options'],
  ['top -h db:6381 -p 6380', 'cli/conflicting-options'],
  ['keys -p 7 redis://db', 'cli/conflicting-options'],
  ['diagnose -n 2 --service web', 'cli/conflicting-options'],
  ['diagnose -n 2 -- npm start', 'cli/conflicting-options'],
  ['diagnose -p 7 --user app', 'cli/unknown-option'],
  ['keys delete cache -n 2', 'cli/unknown-option'],
])('refuses %s', async (typed, code) => {
  const { status, stderr } = await answer(typed);
  expect([status, stderr]).toEqual([2, expect.stringContaining(code)]);
  expect(stderr).not.toContain('hunter22');
});

it.each([
  '-h top',
  'top -h --once',
  'keys -h',
  'keys -h delete',
  'top -p 7 -h',
  'run -h repair-log',
  'backup -h create',
])('%s still shows help', async (typed) => {
  expect(await answer(typed)).toMatchObject({ status: 0, stderr: '', stdout: expect.stringContaining('Usage') });
});

it('begins the help of diagnose with its everyday uses', async () => {
  const [start] = (await answer('diagnose --help')).stdout.split('Usage');
  expect(start?.match(/^ {4}rediscue diagnose/gm)).toHaveLength(5);
});
