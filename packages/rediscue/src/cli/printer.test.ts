import { expect, test } from 'vitest';
import { commandShapes } from '../common/generated/command-shapes.ts';
import { readCall } from './arguments.ts';
import type { Call, Command, World } from './command.ts';
import { Printer } from './printer.ts';
import { commandNames, loadAll, loadCommand } from './registry.ts';
import { shapeOf } from './shape.ts';
import { splitCall } from './split-call.ts';

/** What a person reads if this call returns `stdout`. */
async function printed(line: string, stdout: string, environment = {}, isTerminal = true): Promise<string> {
  const world = { environment, folder: '/nonexistent', stdout: { isTerminal }, stderr: { isTerminal } } as World;
  const { name, rest } = splitCall(line.split(' '), commandNames, []);
  const command = (await loadCommand(name)) as Command;
  const printer = new Printer(world, rest.includes('--json'));
  await printer.begin(command, readCall(command, rest) as Call, world);
  return printer.end({ status: 0, stdout }).stdout;
}

test('the stored shapes are those of the commands', async () => {
  expect(commandShapes).toEqual(Object.fromEntries((await loadAll()).map((each) => [each.name, shapeOf(each)])));
});

test('a URL keeps its user, and the step says where its password goes', async () => {
  const call = 'run --target redis://app:example-secret@db.example:6380/2';
  const line = 'Next: rediscue run --target redis://app@db.example:6380/2\n';
  expect(await printed(call, 'Next: rediscue run\n', { REDIS_PASSWORD: 'example-secret' })).toBe(line);
  expect(await printed(call, 'Next: rediscue run\n')).toMatch(new RegExp(`^${line}Set REDIS_PASSWORD first.*\n$`));
  expect(await printed(call, 'rediscue top redis://app@db.example:6380/2\n')).toContain('Set REDIS_PASSWORD first');
  expect(await printed(call, 'Done.\n')).toBe('Done.\n');
});

test.each([
  'redis://db.example?password=example-secret',
  'app:example-secret@db.example:6380',
  'sentinel://:example-secret@a.example,b.example/main',
  'db.example:6380,password=example-secret,ssl=True',
])('the password of %s is in no command', async (target) => {
  const text = await printed(`run --target ${target}`, 'Next: rediscue run\n');
  expect(text).not.toContain('example-secret');
  expect(text).not.toContain('***');
});

test.each([
  ['keys redis://b', 'rediscue top redis://b'],
  ['keys delete a:* b', 'rediscue top b'],
  ['backup restore latest --to b', 'rediscue top b'],
  ['diagnose b:6379 --project shop', 'rediscue top b:6379 --project shop'],
  ['diagnose --project .', 'rediscue top'],
  ['diagnose /run/redis.sock', 'rediscue top /run/redis.sock'],
  ['diagnose b:6380,ssl=True', 'rediscue top b:6380,ssl=True'],
  ['keys dump.rdb', 'rediscue top'],
  ['diagnose NOAUTH', 'rediscue top'],
  ['diagnose -- redis://b', 'rediscue top'],
  ['logs --target b', 'rediscue top'],
])('after %s: %s', async (call, command) => {
  expect(await printed(call, 'rediscue top')).toBe(command);
});

test('JSON keeps its layout', async () => {
  const text = (command: string, indent: number) => `${JSON.stringify({ commands: [command] }, null, indent)}\n`;
  for (const indent of [0, 2])
    expect(await printed('top b --json', text('rediscue keys', indent))).toBe(text('rediscue keys b', indent));
});

const npx = { npm_lifecycle_event: 'npx', npm_lifecycle_script: "'rediscue'" };

test.each([
  ['    rediscue diagnose --fix', '    npx rediscue diagnose --fix'],
  ['Next step: rediscue watch', 'Next step: npx rediscue watch'],
  ['  Open a shell      rediscue cli', '  Open a shell      npx rediscue cli'],
  ['  Details: \x1b[36mrediscue diagnose -v\x1b[39m', '  Details: \x1b[36mnpx rediscue diagnose -v\x1b[39m'],
  ['    npx rediscue up', '    npx rediscue up'],
  ['rediscue 0.2.0', 'rediscue 0.2.0'],
])('under npx, %j can be pasted', async (text, shown) => {
  expect(await printed('diagnose', text, npx)).toBe(shown);
});

test.each([
  ['diagnose', {}, true],
  ['diagnose', { ...npx, npm_lifecycle_script: 'vitest' }, true],
  ['diagnose', npx, false],
  ['diagnose --json', npx, true],
  ['render github-actions --out -', npx, true],
  ['watch unit', npx, true],
])('%j with %j, on a terminal: %s, stays as it is', async (call, environment, isTerminal) => {
  expect(await printed(call, 'run: rediscue audit', environment, isTerminal)).toBe('run: rediscue audit');
});
