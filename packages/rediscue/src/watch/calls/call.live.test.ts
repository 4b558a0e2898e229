import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { World } from '../../../../../testbed/index.ts';
import { type CallOptions, callInProcess } from './call.ts';

const built = join(import.meta.dirname, '../../../dist/called.mjs');

function optionsFor({ folder }: World, program: string): CallOptions {
  return { folder, environment: {}, program, timeoutMs: 60_000, signal: new AbortController().signal, isUrgent: true };
}

function fake(world: World, code: string): CallOptions {
  const program = join(world.folder, 'program.cjs');
  writeFileSync(program, code);
  return optionsFor(world, program);
}

test('a call returns the document of its command', async () => {
  await using world = new World();
  expect(await callInProcess('runbooks', {}, optionsFor(world, built))).toMatchObject({
    kind: 'done',
    document: { runbooks: expect.arrayContaining([expect.objectContaining({ name: 'raise-memory-limit' })]) },
  });
});

test('an error arrives with its code, and without a secret of the environment', async () => {
  await using world = new World();
  const secret = 'x7Kq92mZpLw4';
  writeFileSync(join(world.folder, 'rediscue.yaml'), `${secret}: 1\n`);
  const options = { ...optionsFor(world, built), environment: { REDIS_PASSWORD: secret } };
  const reply = await callInProcess('runbooks', {}, options);
  expect(reply).toMatchObject({ kind: 'failed', error: { code: expect.stringMatching(/^config\//), exit: 2 } });
  expect(JSON.stringify(reply)).not.toContain(secret);
});

test.each([
  ["throw new RangeError('no room')", 'RangeError: no room'],
  ['', 'it exited with status 0 and printed no result'],
  ["process.kill(process.pid, 'SIGKILL')", 'its process was killed (SIGKILL)'],
])('a process without an answer says why: %s', async (code, why) => {
  await using world = new World();
  expect(await callInProcess('runbooks', {}, fake(world, code))).toEqual({ kind: 'lost', why });
});

test('a call is stopped at its deadline, and by its signal', async () => {
  await using world = new World();
  const options = fake(world, 'setInterval(() => {}, 1000)');
  expect(await callInProcess('runbooks', {}, { ...options, timeoutMs: 50 })).toEqual({
    kind: 'lost',
    why: 'it took too long and was stopped',
  });
  expect(await callInProcess('runbooks', {}, { ...options, signal: AbortSignal.abort() })).toEqual({
    kind: 'lost',
    why: 'the agent was stopped',
  });
});
