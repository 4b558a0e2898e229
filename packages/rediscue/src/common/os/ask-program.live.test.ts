import { expect, test } from 'vitest';
import { World } from '../../../../../testbed/index.ts';
import { askProgram } from './ask-program.ts';

test.each([
  ['HUP', 'answer\n'],
  ['INT', ''],
])('a program that gets SIG%s once answers %j', async (signal, answer) => {
  await using world = new World();
  const script = `if [ -e asked ]; then echo answer; else touch asked; kill -${signal} $$; fi`;
  expect((await askProgram('sh', ['-c', script], { cwd: world.folder })).stdout).toBe(answer);
});
