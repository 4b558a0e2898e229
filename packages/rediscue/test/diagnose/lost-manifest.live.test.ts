import { rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { eventually, startServer, World } from '../../../../testbed/index.ts';
import type { Report } from '../../src/diagnose/report/contract.ts';
import { rediscue, runCommand } from '../run.ts';

// A rewrite while the log is off counts a base, and no increment.
test.each([
  ['base 3 and increment 2', true, 500, 500],
  ['base 2 and increment 1', false, 500, 500],
  ['a base with one key', false, 1, 500],
  ['an empty increment', true, 500, 0],
])('the fix for a lost manifest loads all keys: %s', async (_, isRewritten, inBase, later) => {
  await using world = new World();
  const server = await startServer(world, { config: { appendonly: 'no', save: '""' } });
  const write = (prefix: string, count: number) =>
    server.call('EVAL', `for i = 1, ${count} do redis.call('SET', '${prefix}' .. i, i) end`, '0');
  const rewrite = async (...command: string[]) => {
    await server.call(...command);
    const isDone = async () => !/aof_rewrite_(in_progress|scheduled):1/.test(String(await server.call('INFO')));
    await eventually('the rewrite', isDone);
  };
  await write('a', inBase);
  await rewrite('BGREWRITEAOF');
  await rewrite('CONFIG', 'SET', 'appendonly', 'yes');
  await server.call('CONFIG', 'REWRITE');
  if (isRewritten) await rewrite('BGREWRITEAOF');
  await write('b', later);
  await server.stop('SIGKILL');
  // The old files must be older than the next start.
  await sleep(200);
  rmSync(`${server.folder}/data/appendonlydir/appendonly.aof.manifest`);
  await server.start();

  const { stdout } = await runCommand(world, ['diagnose', `redis://127.0.0.1:${server.port}`, '--json']);
  const cause = (JSON.parse(stdout) as Report).rootCauses.find(({ code }) => code === 'persistence/log-not-loaded');
  const commands = cause?.remedies[0]?.commands.flatMap((line) => line.split(' && ')) ?? [];
  // The test starts the server itself, so that it can end it.
  expect(commands.at(-1)).toContain('-server');
  await rediscue(world, [], { program: ['bash', '-c', commands.slice(0, -1).join(' && ')] });
  await server.stop('SIGKILL');
  await server.start();
  await eventually('it has loaded', async () => (await server.call('DBSIZE')) !== null);
  expect(await server.call('DBSIZE')).toBe(inBase + later);
});
