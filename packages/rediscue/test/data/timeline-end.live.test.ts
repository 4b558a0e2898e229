import { readdirSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { eventually, startServer, World } from '../../../../testbed/index.ts';
import { startArchive } from '../../src/data/archive/archive.fixture.ts';
import { rediscue } from '../run.ts';

test.concurrent.for([
  ['answers INFO', [], true],
  ['refuses INFO', ['-info'], false],
] as const)('the timeline vouches only for confirmed times, where the server %s', async ([, rules, isConfirmed]) => {
  await using world = new World();
  const server = await startServer(world);
  await server.call('SET', 'first', '1');
  const archive = await startArchive(world, server.port);
  await server.call('ACL', 'SETUSER', 'default', ...rules);
  await sleep(3000);
  const writtenAt = Date.now();
  await server.call('SET', 'last', '1');
  await sleep(1000);
  await archive.end();
  const timeline = ['backup', 'timeline', '--store', archive.store.address];
  const { stdout } = await rediscue(world, timeline);
  expect(stdout.includes('Not checked: whether writes are missing'), stdout).toBe(!isConfirmed);
  const { archived } = JSON.parse((await rediscue(world, [...timeline, '--json'])).stdout);
  expect(Date.parse(archived.until)).toBeGreaterThan(writtenAt - 100);
  expect(Date.parse(archived.completeUntil) >= writtenAt).toBe(isConfirmed);
});

test.concurrent("an end that can't be read isn't blamed on the user's rights", async () => {
  await using world = new World();
  const server = await startServer(world);
  await server.call('SET', 'first', '1');
  const archive = await startArchive(world, server.port);
  await sleep(3000);
  await server.call('SET', 'last', '1');
  await archive.end();
  const files = readdirSync(join(world.folder, 'store'), { recursive: true, withFileTypes: true });
  for (const file of files.filter((each) => each.isFile() && each.parentPath.includes('segments')))
    truncateSync(join(file.parentPath, file.name), 8);
  await sleep(2000);
  const { stdout } = await rediscue(world, ['backup', 'timeline', '--store', archive.store.address, '--since', '1s']);
  expect(stdout).toContain("The last part of the archive can't be read.");
});

test.concurrent.for([
  ['+info', /You can go back to any time from .* to /],
  ['-info', /It begins at .* Its last data arrived at .*, but may be older/],
] as const)('a stopped archive vouches only for confirmed times, with %s', async ([rule, text]) => {
  await using world = new World();
  const server = await startServer(world);
  await server.call('SET', 'first', '1');
  await server.call('ACL', 'SETUSER', 'default', rule);
  let printed = '';
  const { status, stdout } = await rediscue(
    world,
    ['archive', `redis://127.0.0.1:${server.port}`, '--store', 'store'],
    {
      onStdout: (more) => {
        printed += more;
      },
      during: async (pid) => {
        await eventually('there is a backup', () => printed.includes('Saved backup'));
        process.kill(pid, 'SIGINT');
      },
    },
  );
  expect(status).toBe(0);
  expect(stdout.trimEnd().split('\n').at(-1)).toMatch(text);
});
