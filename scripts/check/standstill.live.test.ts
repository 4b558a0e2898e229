import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { type Outcome, runCheck } from './run-check.ts';

const vitest = join(import.meta.dirname, '../../node_modules/vitest/vitest.mjs');

async function runWatched(tests: string, limitMs: number): Promise<Outcome> {
  using temporary = mkdtempDisposableSync(join(tmpdir(), 'rediscue-standstill-'));
  const folder = temporary.path;
  writeFileSync(join(folder, 'a.test.js'), tests);
  const setup = join(import.meta.dirname, 'standstill.ts');
  writeFileSync(join(folder, 'config.mjs'), `export default { test: { setupFiles: [${JSON.stringify(setup)}] } };`);
  const reporter = `--reporter=${join(import.meta.dirname, 'vitest-reporter.ts')}`;
  const command = ['env', `STANDSTILL_MS=${limitMs}`, process.execPath, vitest, 'run', '--globals', '--pool=forks'];
  return await runCheck(
    { name: 'inner', command: [...command, reporter, '--root', folder, '--config', 'config.mjs'], hasTests: true },
    { scratch: folder, show: () => undefined },
  );
}

it.each([
  ['a loop without an end', 'const spin = () => { for (;;); }; spin();', 'at spin ('],
  [
    'a program that never returns',
    `process.getBuiltinModule('node:child_process').spawnSync('sleep', ['600']);`,
    'sleep 600',
  ],
])('ends and names %s', async (_, code, place) => {
  const outcome = await runWatched(`it('never ends', () => { ${code} });`, 2000);
  expect(outcome.printed).toContain(place);
  expect(outcome.failures).toEqual([
    { name: expect.stringContaining('a.test.js'), output: expect.any(String), alone: expect.anything() },
  ]);
});

it('leaves tests alone that only together take longer than one may', async () => {
  const block = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100)';
  const tests = `for (let count = 0; count < 150; count += 1) it('blocks', () => void ${block});`;
  expect(await runWatched(tests, 10_000)).toMatchObject({ passed: 150, failures: [] });
});
