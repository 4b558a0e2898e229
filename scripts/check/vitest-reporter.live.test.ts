import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runCheck } from './run-check.ts';

const reporter = join(import.meta.dirname, 'vitest-reporter.ts');
const vitest = join(import.meta.dirname, '../../node_modules/vitest/vitest.mjs');

it('names each failure with the command that runs its file alone', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'rediscue-reporter-'));
  try {
    writeFileSync(
      join(folder, 'a.test.js'),
      `const { existsSync, writeFileSync } = process.getBuiltinModule('node:fs');
       describe('a group', () => {
         it('passes', () => {});
         it('passes (the 2nd time) [$x]', () => {
           const seen = import.meta.dirname + '/seen';
           if (existsSync(seen)) return;
           writeFileSync(seen, '');
           throw new Error('not yet');
         });
         it('passes (the 2nd time) [$x] or never', () => { throw new Error('never'); });
         it.skip('is skipped', () => {});
       });`,
    );
    writeFileSync(
      join(folder, 'b.test.js'),
      `describe('hooks', () => { beforeAll(() => { throw new Error('no server'); }); it('needs it', () => {}); });`,
    );
    writeFileSync(
      join(folder, 'c.test.js'),
      `it('leaves an error behind', () => { Promise.reject(new Error('nobody waits')); });`,
    );
    const run = (command: string[]) =>
      runCheck({ name: 'inner', command, hasTests: true }, { scratch: folder, show: () => undefined });
    const command = [
      process.execPath,
      vitest,
      'run',
      '--root',
      folder,
      '--globals',
      '--reporter=default',
      `--reporter=${reporter}`,
    ];

    const { passed, failures } = await run(command);
    expect(passed).toBe(2);
    expect(
      failures.map(({ name, output, alone }) => [
        name.replace(/^.*\//, ''),
        output.split('\n')[0],
        alone !== undefined,
      ]),
    ).toEqual([
      ['a.test.js > a group > passes (the 2nd time) [$x]', 'Error: not yet', true],
      ['a.test.js > a group > passes (the 2nd time) [$x] or never', 'Error: never', true],
      ['b.test.js', 'Error: no server', true],
      ['c.test.js > an unhandled error', 'Error: nobody waits', true],
    ]);

    expect(await run(failures[0]?.alone ?? [])).toMatchObject({ passed: 2, failures: [{ name: failures[1]?.name }] });
    const stopped = await run([...(failures[0]?.alone ?? []), '--bail=1']);
    expect(stopped.failures.filter(({ alone }) => !alone)).toMatchObject([{ name: 'tests that did not run' }]);
    expect(await run(failures[2]?.alone ?? [])).toMatchObject({
      passed: 0,
      failures: [{ output: expect.stringContaining('no server') }],
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});

it('gives a failed check of data no second try', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'rediscue-reporter-'));
  try {
    writeFileSync(
      join(folder, 'a.test.js'),
      `const lostWrites = 1;
       it('a restart keeps all keys', () => expect(1).toBe(2));
       it('by its line', () => expect(lostWrites).toBe(0));
       it('by its result', () => expect(['3 ' + 'lo' + 'st']).toEqual([]));
       it('loses nothing, but its server is late', () => { throw new Error('timed out'); });
       it('prints a table', () => expect(1).toBe(2));`,
    );
    const command = [process.execPath, vitest, 'run', '--root', folder, '--globals', `--reporter=${reporter}`];
    const { failures } = await runCheck(
      { name: 'inner', command, hasTests: true },
      { scratch: folder, show: () => undefined },
    );
    expect(failures.map(({ alone }) => alone === undefined)).toEqual([true, true, true, false, false]);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
