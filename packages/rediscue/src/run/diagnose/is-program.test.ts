import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { World } from '../../../../../testbed/index.ts';
import type { Context } from '../../common/command/context.ts';
import { isProgram } from './is-program.ts';

test.each([
  ['next dev', true],
  ['pytest', true],
  ['cache.invalid', false],
  ['localhost 127.0.0.1', false],
  ['cache.invalid:6379 other', false],
  ['/nowhere/redis.sock', false],
  ['nest.invalid start', "can't start nest.invalid: there is no such program"],
  ['.venv/bin/celery', "can't start .venv/bin/celery: there is no such program"],
])('%s is a command: %s', async (line, expected) => {
  await using world = new World();
  for (const program of ['node_modules/.bin/next', '.venv/bin/pytest']) {
    mkdirSync(join(world.folder, program, '..'), { recursive: true });
    writeFileSync(join(world.folder, program), '', { mode: 0o755 });
  }
  const context = { environment: { PATH: world.folder } } as unknown as Context;
  expect(await isProgram(line.split(' '), world.folder, context).catch(({ message }) => message)).toBe(expected);
});
