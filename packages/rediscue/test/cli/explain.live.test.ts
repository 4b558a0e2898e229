import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { startServer, World } from '../../../../testbed/index.ts';
import { Explanation } from '../../src/diagnose/sources/error-text/contract.ts';
import { replyRow } from '../../src/redis/errors/reply.ts';
import { RedisError } from '../../src/redis/index.ts';
import { program, rediscue } from '../run.ts';

const world = new World();
afterAll(() => world.end());

const refused = 'Error: connect ECONNREFUSED 10.0.0.7:6379';

test('a text is explained as an argument, without quotes, from a pipe and from a file', async () => {
  writeFileSync(join(world.folder, 'app.log'), `\ufeff${refused}\r\n`, 'utf16le');
  const quoted = await rediscue(world, ['explain', refused]);
  expect(quoted).toMatchObject({ status: 0, stdout: expect.stringContaining('diagnose redis://10.0.0.7:6379') });
  for (const args of [refused.split(' '), [], ['-'], ['app.log']])
    expect((await rediscue(world, ['explain', ...args], { input: refused })).stdout).toBe(quoted.stdout);
});

test.each([
  ['-NOAUTH Authentication required.', 0, 'needs a password'],
  ['OOM', 0, 'memory is full'],
  ['reply/moved', 0, 'cluster'],
  ['nothing that anybody knows', 1, 'knows no error'],
  ['tls/nxdomain', 2, 'explain/unknown-code'],
  ['', 2, 'cli/missing-argument'],
])('explain %j exits with %d', async (text, status, says) => {
  const run = await rediscue(world, ['explain', text]);
  expect({ status: run.status, said: run.stdout + run.stderr }).toEqual({
    status,
    said: expect.stringContaining(says),
  });
});

test('a password that a log has named is hidden in its other lines', async () => {
  const input = 'REDIS_PASSWORD=Tq8vLw2Zr4\nredis: Tq8vLw2Zr4: connection refused\n';
  expect((await rediscue(world, ['explain', '--json'], { input })).stdout).not.toContain('Tq8vLw2Zr4');
});

test.each([
  ['lines are read', `${'x'.repeat(999)}\n`, { errors: [{ id: 'connection/refused', count: 100 }] }],
  ['one line are cut', 'x'.repeat(1000), { errors: [{ id: 'connection/refused', count: 33 }], cutLines: 1 }],
])('100 MB in %s, with a heap of 48 MB', async (_, filler, expected) => {
  const [node = '', ...rest] = program;
  const child = spawn(node, ['--max-old-space-size=48', ...rest, 'explain', '--json'], { env: { HOME: world.folder } });
  world.defer(() => child.kill('SIGKILL'));
  const printed = child.stdout.toArray();
  const megabyte = filler.repeat(1000);
  for (let index = 0; index < 100; index += 1)
    if (!child.stdin.write(`${megabyte} ${refused} `)) await once(child.stdin, 'drain');
  child.stdin.end();
  expect(Explanation.parse(JSON.parse((await printed).join('')))).toMatchObject(expected);
});

test('the replies of a real server are in the table', async () => {
  const server = await startServer(world);
  const client = await server.client();
  const rowOf = async (command: string) => {
    const reply = await client.quietly(...command.split(' '));
    return reply instanceof RedisError ? replyRow(reply.text)?.id : 'ok';
  };
  const steps = [
    ['SET a b', 'ok'],
    ['LPOP a', 'reply/wrongtype'],
    ['INCR a', 'reply/not-a-number'],
    ['SET a b EX 0', 'reply/invalid-expire'],
    ['DEL', 'reply/syntax'],
    ['NOSUCH NOAUTH', 'reply/unknown-command'],
    ['CLIENT NOSUCH', 'reply/unknown-command'],
    ['HELLO 9', 'reply/unknown-handshake'],
    ['SELECT 99', 'reply/database-out-of-range'],
    ['CLUSTER SLOTS', 'reply/not-a-cluster'],
    [`EVALSHA ${'0'.repeat(40)} 0`, 'reply/noscript'],
    ['EVAL error() 0', 'reply/script-failed'],
    ['EXEC', 'reply/transaction-state'],
    ['RENAME x y', 'reply/no-such-key'],
    ['XREADGROUP GROUP g c STREAMS s >', 'reply/nogroup'],
    ['RESTORE b 0 x', 'reply/dump-payload'],
    ['AUTH nobody x', 'reply/wrongpass'],
    ['CONFIG SET nosuch 1', 'reply/unknown-setting'],
    ['CONFIG SET min-replicas-to-write 1', 'ok'],
    ['SET a b', 'reply/noreplicas'],
    ['CONFIG SET min-replicas-to-write 0', 'ok'],
    ['CONFIG SET maxmemory 1', 'ok'],
    ['SET a b', 'reply/oom'],
    ['ACL SETUSER reader on nopass +get ~a', 'ok'],
    ['AUTH reader x', 'ok'],
    ['GET b', 'reply/noperm-key'],
    ['DBSIZE', 'reply/noperm'],
  ];
  for (const [command = '', id] of steps) expect(await rowOf(command), command).toBe(id);
});

test('diagnose takes an error message for the log of the app', async () => {
  const { port } = await startServer(world);
  const args = ['diagnose', `redis://127.0.0.1:${port}`, 'ReplyError: NOAUTH Authentication required.', '--json'];
  const report = JSON.parse((await rediscue(world, args)).stdout);
  expect(report.targets).toHaveLength(1);
  expect(report.evidence).toContainEqual(
    expect.objectContaining({
      probe: 'appLog',
      data: expect.objectContaining({ events: [expect.objectContaining({ error: 'reply/noauth' })] }),
    }),
  );
});
