import fs, { chmodSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Edit } from '../../diagnose/judge/actions/action.ts';
import type { Report, RootCause } from '../../diagnose/report/contract.ts';
import { compose, hostEdit, report, root, service } from '../../run/fix/reports.fixture.ts';
import type { World } from '../command.ts';
import { showReport } from '../show-report.ts';
import { fix as fixWithPerson } from './index.ts';
import type { FixOptions } from './options.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'rediscue-fix-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const world = (answer: boolean | null): World =>
  ({
    environment: {},
    ask: async () => answer,
    onInterrupt: () => ({ [Symbol.dispose]: () => undefined }),
    stdout: { isTerminal: false },
  }) as unknown as World;
/** `--fix`, with the outcome of its correction. */
async function fix(before: Report, project: string, options: FixOptions, person: World, again: () => Promise<Report>) {
  const fixed = await fixWithPerson({ report: before, project, again }, options, person);
  const [correction] = fixed.tried;
  if (correction === undefined) return { ...fixed, outcome: fixed.unmade?.outcome, kept: [] };
  return { ...fixed, outcome: correction.kept === null ? 'taken-back' : 'helped', kept: correction.kept ?? [] };
}
/** Without the journal. */
const filesIn = (path: string) => readdirSync(path).filter((name) => name !== '.rediscue');
const put = () => writeFileSync(join(folder, 'compose.yml'), compose);
const text = () => readFileSync(join(folder, 'compose.yml'), 'utf8');

describe('a report', () => {
  const edits = [{ ...hostEdit, file: '.env', line: 1 }];
  async function shown(cause: RootCause, variables: string): Promise<string> {
    writeFileSync(join(folder, '.env'), 'H=localhost');
    writeFileSync(join(folder, 'compose.yml'), `services:\n${service('app', 'REDIS_HOST: $H', variables)}`);
    const options = { json: false, format: undefined, output: undefined, 'fail-on': 'error', folder };
    const screen = { folder, stdout: { width: 200, colour: false, unicode: true } } as unknown as World;
    return (await showReport(report(cause), { ...options, verbose: false, quiet: false }, screen, undefined, []))
      .stdout;
  }

  test("doesn't offer a change that `--fix` refuses, and says why", async () => {
    expect(await shown(root(edits), 'A: b')).toContain('--fix');
    const text = await shown(root(edits), 'DB_HOST: $H');
    expect(text).not.toContain('--fix');
    expect(text).toContain('x. Do this by hand: compose.yml:6');
    expect(text).toContain('would change too');
    const before = report(root(edits));
    const fixed = await fix(before, folder, { yes: true, 'dry-run': false }, world(null), async () => before);
    expect(fixed.text).toContain('No automatic fix');
  });

  test.each(['.env', '.'])("nor a change that this user can't write: %s", async (path) => {
    // Permissions don't stop root, who runs the tests in CI.
    const access = vi.spyOn(fs, 'accessSync').mockImplementation((asked) => {
      if (asked === join(folder, path))
        throw Object.assign(new Error(), { code: 'EACCES', syscall: 'access', path: asked });
    });
    syncBuiltinESMExports();
    onTestFinished(() => {
      access.mockRestore();
      syncBuiltinESMExports();
    });
    const text = await shown(root(edits), 'A: b');
    expect(text).not.toContain('--fix');
    expect(text).toContain("can't change .env (permission denied");
    const before = report(root(edits));
    const fixing = fix(before, folder, { yes: true, 'dry-run': false }, world(null), async () => before);
    await expect(fixing).rejects.toMatchObject({ code: 'fix/not-changed', exit: 3 });
    expect(readdirSync(folder).toSorted()).toEqual(['.env', 'compose.yml']);
  });

  test('nor the answer to a question', async () => {
    const port = [{ file: '.env', line: 1, find: 'localhost', replace: 'localhost:6380' }];
    const asking = {
      ...root([]),
      question: { text: 'Did you mean 6380?', port: 6380, edits: port, sendsPassword: false },
    };
    expect(await shown(asking, 'A: b')).toContain('--fix');
    expect(await shown(asking, 'DB_HOST: $H')).not.toContain('--fix');
  });
});

describe('changing files', () => {
  const options = { yes: true, 'dry-run': false };

  test('keeps the old file and its mode, and ends with the new report', async () => {
    put();
    chmodSync(join(folder, 'compose.yml'), 0o640);
    const fixed = await fix(report(root([hostEdit])), folder, options, world(null), async () => report());
    expect(fixed).toMatchObject({ outcome: 'helped', report: { status: 'healthy' } });
    expect(text()).toBe(compose.replace('localhost', 'redis'));
    expect(readFileSync(join(folder, fixed.kept[0] ?? ''), 'utf8')).toBe(compose);
    expect(statSync(join(folder, 'compose.yml')).mode & 0o777).toBe(0o640);
  });

  test('keeps the old file of each change, also within a second', async () => {
    put();
    const change = (edit: Edit) => fix(report(root([edit])), folder, options, world(null), async () => report());
    const kept = [
      ...(await change(hostEdit)).kept,
      ...(await change({ ...hostEdit, find: 'redis', replace: 'cache' })).kept,
    ];
    expect(kept.map((file) => readFileSync(join(folder, file), 'utf8'))).toEqual([
      compose,
      compose.replace('localhost', 'redis'),
    ]);
  });

  test('puts everything back when it did not help, or when looking again fails', async () => {
    put();
    const same = report(root([hostEdit]));
    expect(await fix(same, folder, options, world(null), async () => same)).toMatchObject({
      outcome: 'taken-back',
      kept: [],
    });
    await expect(fix(same, folder, options, world(null), () => Promise.reject(new Error('cut')))).rejects.toThrow(
      'cut',
    );
    expect(text()).toBe(compose);
    expect(filesIn(folder)).toEqual(['compose.yml']);
  });

  test('puts everything back if a file can no longer be read', async () => {
    put();
    const broken = report(root([], 'config/unparsable-file'));
    expect(await fix(report(root([hostEdit])), folder, options, world(null), async () => broken)).toMatchObject({
      outcome: 'taken-back',
    });
    expect(text()).toBe(compose);
  });

  test('makes an edit once that two findings ask for', async () => {
    put();
    const edit = { file: 'compose.yml', line: 4, insertBelow: 'REDIS_PORT: 6379' };
    await fix(report(root([edit]), root([edit], 'config/wrong-port')), folder, options, world(null), async () =>
      report(),
    );
    expect(text().match(/REDIS_PORT/g)).toHaveLength(1);
  });

  test('asks for each further change, and keeps the first after a no', async () => {
    put();
    const answers = [true, false];
    const person = { ...world(null), ask: async () => answers.shift() ?? null };
    const next = report(root([{ ...hostEdit, find: 'redis', replace: 'cache' }], 'network/name-not-found'));
    const fixed = await fix(report(root([hostEdit])), folder, { ...options, yes: false }, person, async () => next);
    expect([answers, text(), fixed.report]).toEqual([[], compose.replace('localhost', 'redis'), next]);
    expect(fixed.text).toMatch(/The next problem: x\.[\s\S]*Nothing else was changed/);
    expect(fixed.text).not.toContain('helped');
  });

  test('stops if the next fix would take the last one back', async () => {
    put();
    const back = report(root([{ ...hostEdit, find: 'redis', replace: 'localhost' }], 'network/name-not-found'));
    expect((await fix(report(root([hostEdit])), folder, options, world(null), async () => back)).tried).toHaveLength(1);
  });

  test('asks, and changes nothing without consent', async () => {
    put();
    const ask = (answer: boolean | null) =>
      fix(report(root([hostEdit])), folder, { ...options, yes: false }, world(answer), async () => report());
    await expect(ask(null)).rejects.toMatchObject({ code: 'fix/no-consent', exit: 2 });
    expect(await ask(false)).toMatchObject({ outcome: 'declined' });
    expect(
      await fix(report(root([hostEdit])), folder, { ...options, 'dry-run': true }, world(null), async () => report()),
    ).toMatchObject({ outcome: 'planned' });
    expect(text()).toBe(compose);
    expect(await ask(true)).toMatchObject({ outcome: 'helped' });
  });

  test('restores everything at once, and only once, if the second check is interrupted', async () => {
    put();
    const undone: (() => void)[] = [];
    const onInterrupt = (undo: () => void) => {
      undone.push(undo);
      return { [Symbol.dispose]: () => undefined };
    };
    const interrupted = { ...world(null), onInterrupt };
    const again = async () => {
      expect(text()).not.toBe(compose);
      for (const undo of undone) undo();
      expect([text(), filesIn(folder)]).toEqual([compose, ['compose.yml']]);
      throw new Error('interrupted');
    };
    await expect(fix(report(root([hostEdit])), folder, options, interrupted, again)).rejects.toThrow('interrupted');
    expect([text(), filesIn(folder)]).toEqual([compose, ['compose.yml']]);
  });

  test('changes no file when one of several cannot be written', async () => {
    put();
    writeFileSync(join(folder, 'other.yml'), compose);
    const both = report(root([hostEdit, { ...hostEdit, file: 'other.yml' }]));
    const again = async () => report();
    const consent = async () => {
      rmSync(join(folder, 'other.yml'));
      return true;
    };
    const late = { ...world(null), ask: consent };
    await expect(fix(both, folder, { yes: false, 'dry-run': false }, late, again)).rejects.toMatchObject({
      code: 'fix/not-changed',
      exit: 3,
    });
    expect(text()).toBe(compose);
    expect(filesIn(folder)).toEqual(['compose.yml']);
  });
});

test('after an error, it leaves housekeeping for another call', async () => {
  put();
  const edit = { file: 'compose.yml', line: 2, insertBelow: '    restart: always' };
  const tidy = report({ ...root([edit], 'container/no-health-check'), severity: 'warning' });
  const working: Report = { ...tidy, look: 'live', status: 'healthy' };
  const options = { yes: true, 'dry-run': false };
  const again = async () => (text().includes('restart') ? report() : working);
  await fix(report(root([hostEdit])), folder, options, world(null), again);
  expect(text()).toContain('REDIS_HOST: redis');
  expect(text()).not.toContain('restart');
  await fix(working, folder, options, world(null), again);
  expect(text()).toContain('restart: always');
});
