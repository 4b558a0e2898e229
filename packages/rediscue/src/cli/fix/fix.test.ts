import fs, { chmodSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Edit } from '../../actions/action.ts';
import { filesOf } from '../../declared/files.fixture.ts';
import type { Report, RootCause } from '../../report/contract.ts';
import { sample } from '../../report/sample-report.ts';
import type { World } from '../command.ts';
import { showReport } from '../show-report.ts';
import { composeModelOf, noServices } from './compose-model.ts';
import { unifiedDiff } from './diff.ts';
import { fix } from './index.ts';
import { planOf } from './plan.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'rediscue-fix-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const compose =
  'services:\r\n  app: # the shop\r\n    environment:\r\n      REDIS_HOST: localhost # here\r\n      ' +
  'REDIS_PASSWORD: hunter2-planted\r\n';
const root = (edits: Edit[], code = 'config/localhost-in-container'): RootCause => ({
  key: code,
  code,
  severity: 'critical',
  target: null,
  summary: 'x.',
  where: edits.map(({ file, line }) => ({ file, line })),
  chain: [],
  evidence: [],
  remedies: [
    { title: 'x', commands: [], risk: 'safe', runbook: null, verify: 'x', changes: true, needs: [], places: [], edits },
  ],
});
const report = (...rootCauses: RootCause[]): Report => ({
  ...sample,
  status: rootCauses.length > 0 ? 'down' : 'healthy',
  rootCauses,
});
const hostEdit: Edit = { file: 'compose.yml', line: 4, find: 'localhost', replace: 'redis' };
const world = (answer: boolean | null): World =>
  ({
    ask: async () => answer,
    onInterrupt: () => ({ [Symbol.dispose]: () => undefined }),
    stdout: { isTerminal: false },
  }) as unknown as World;
/** Without the journal. */
const filesIn = (path: string) => readdirSync(path).filter((name) => name !== '.rediscue');
const put = () => writeFileSync(join(folder, 'compose.yml'), compose);
const text = () => readFileSync(join(folder, 'compose.yml'), 'utf8');

describe('the plan', () => {
  const plan = (edits: Edit[], before = compose) => planOf(report(root(edits)), () => Buffer.from(before), noServices);

  test('keeps comments, line ends and the rest of the line', () => {
    expect(plan([hostEdit]).changes[0]?.after.toString()).toBe(compose.replace('localhost', 'redis'));
    expect(
      plan([{ file: 'compose.yml', line: 2, insertBelow: '  restart: always' }]).changes[0]?.after.toString(),
    ).toContain('  app: # the shop\r\n    restart: always\r\n    environment:');
  });

  test('changes nothing if the line does not have the value exactly once', () => {
    for (const find of ['elsewhere', '', 'o'])
      expect(plan([{ ...hostEdit, find }])).toMatchObject({
        changes: [],
        left: [{ code: 'config/localhost-in-container' }],
      });
    expect(plan([{ ...hostEdit, line: 99 }]).changes).toEqual([]);
    expect(plan([]).left).toEqual([{ code: expect.any(String), why: 'the exact change is not known' }]);
    expect(planOf(report(root([hostEdit])), () => null, noServices).changes).toEqual([]);
  });

  test('finds its lines below what it has inserted', () => {
    const insert: Edit = { file: 'compose.yml', line: 2, insertBelow: '  restart: always' };
    const both = planOf(report(root([insert]), root([hostEdit])), () => Buffer.from(compose), noServices);
    expect(both.changes[0]?.after.toString()).toContain('REDIS_HOST: redis # here');
    expect(both.changes[0]?.edits.map(({ line }) => line)).toEqual([2, 5]);
  });

  test('does all changes of one cause, or none', () => {
    expect(plan([hostEdit, { ...hostEdit, find: 'nowhere' }]).changes).toEqual([]);
  });
});

/** The plan for changing `localhost` in the first file. */
async function planFor(texts: Record<string, string>) {
  const [file = '', text = ''] = Object.entries(texts)[0] ?? [];
  const line = text.split('\n').findIndex((each) => each.includes('localhost')) + 1;
  const files = filesOf(texts);
  return planOf(report(root([{ ...hostEdit, file, line }])), files.bytes, await composeModelOf(files));
}

const service = (name: string, ...variables: string[]) =>
  `  ${name}:\n    image: shop:1\n    environment:\n${variables.map((each) => `      ${each}\n`).join('')}`;
const app = `services:\n${service('app', 'REDIS_HOST: ${H}')}`;
const database = `services:\n${service('db', 'DB: pg://$H/a')}`;
const env = { '.env': 'H=localhost' };

test.each<[string, Record<string, string>, string | null]>([
  ['an anchor', { 'compose.yml': 'x-h: &h localhost\nREDIS_HOST: *h\nDB_HOST: *h' }, 'compose.yml:3'],
  ['an anchor at its setting', { 'compose.yml': 'REDIS_HOST: &h localhost\nSMTP_HOST: *h' }, 'compose.yml:2'],
  ['a variable', { ...env, 'compose.yaml': `${app}      DB: pg://$H/a` }, 'compose.yaml:6'],
  ['a label', { ...env, 'compose.yaml': `${app}    labels: ["site=$H"]` }, 'compose.yaml:6'],
  ['`include`', { ...env, 'compose.yaml': `${app}include: [db/db.yml]`, 'db/db.yml': database }, 'db/db.yml:5'],
  [
    '`extends`',
    { ...env, 'compose.yaml': `${app}    extends: { file: base.yml, service: db }`, 'base.yml': database },
    'base.yml:5',
  ],
  [
    'a service that nothing extends',
    {
      ...env,
      'compose.yaml': `${app}    extends: { file: base.yml, service: plain }`,
      'base.yml': database + service('plain', 'A: b'),
    },
    null,
  ],
  ['another project', { ...env, 'compose.yaml': app, 'other/compose.yaml': database }, null],
  ['a value of Redis', { 'compose.yml': 'x-u: &u redis://localhost\nBROKER: *u\nRESULTS: *u' }, null],
  [
    'a value with one use',
    { ...env, 'compose.yaml': `services:\n${service('app', 'BROKER_HOST: ${H}', 'A: $HOME')}# $H` },
    null,
  ],
  ['a value for Redis alone', { 'k.yml': 'a: &h localhost\n- name: REDIS_HOST\n  value: *h\nredis: *h' }, null],
])('a fix changes no other setting through %s', async (_, files, other) => {
  const plan = await planFor(files);
  expect(plan.changes).toHaveLength(other === null ? 1 : 0);
  expect(plan.left.map(({ why }) => why.split(' ')[0])).toEqual(other === null ? [] : [other]);
});

const url = 'REDIS_URL=redis://localhost\n';
const twoServices = (both: string, mode: string) =>
  `services:\n  app: { image: shop, ${both} }\n  worker: { image: shop, ${both}, network_mode: ${mode} }\n`;
test.each<[string, (mode: string) => Record<string, string>]>([
  [
    'an anchor',
    (mode) => ({ 'compose.yml': `x-u: &u redis://localhost\n${twoServices('environment: { REDIS_URL: *u }', mode)}` }),
  ],
  [
    'a merge key',
    (mode) => ({
      'compose.yml': `x-e: &e { environment: { REDIS_URL: redis://localhost } }\n${twoServices('<<: *e', mode)}`,
    }),
  ],
  [
    'a variable',
    (mode) => ({ '.env': url, 'compose.yml': twoServices('environment: ["REDIS_URL=$REDIS_URL"]', mode) }),
  ],
  ['an env_file', (mode) => ({ 'env/app.env': url, 'compose.yml': twoServices('env_file: env/app.env', mode) })],
  [
    '`extends`',
    (mode) => ({
      'base.yml': `services:\n${service('base', 'REDIS_URL: redis://localhost')}`,
      'compose.yml': twoServices('extends: { file: base.yml, service: base }', mode),
    }),
  ],
  [
    '`include`',
    (mode) => ({ '.env': url, 'compose.yml': 'include: [apps.yml]', 'apps.yml': twoServices('env_file: .env', mode) }),
  ],
])("a fix leaves an address alone that a service on the host's network shares through %s", async (_, files) => {
  const left = [{ why: expect.stringContaining('only `worker` has') }];
  expect(await planFor(files('host'))).toMatchObject({ changes: [], left });
  expect((await planFor(files('bridge'))).changes).toHaveLength(1);
});

test("a service on the host's network that doesn't use Redis doesn't stop a fix", async () => {
  const services = twoServices('env_file: .env', 'host').replace('worker: { image: shop', 'db: { image: postgres');
  expect((await planFor({ '.env': url, 'compose.yml': services })).changes).toHaveLength(1);
});

describe('a report', () => {
  const edits = [{ ...hostEdit, file: '.env', line: 1 }];
  async function shown(cause: RootCause, mode: string): Promise<string> {
    writeFileSync(join(folder, '.env'), url);
    writeFileSync(join(folder, 'compose.yml'), twoServices('env_file: .env', mode));
    const options = { json: false, format: undefined, output: undefined, 'fail-on': 'error', folder };
    const screen = { folder, stdout: { width: 200, colour: false, unicode: true } } as unknown as World;
    return (await showReport(report(cause), { ...options, verbose: false, quiet: false }, screen, undefined, []))
      .stdout;
  }

  test("doesn't offer a change that `--fix` refuses, and says why", async () => {
    expect(await shown(root(edits), 'bridge')).toContain('--fix');
    const text = await shown(root(edits), 'host');
    expect(text).not.toContain('--fix');
    expect(text).toContain('x. Do this by hand: `');
    expect(text).toContain('Give each service its own address');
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
    const text = await shown(root(edits), 'bridge');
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
    expect(await shown(asking, 'bridge')).toContain('--fix');
    expect(await shown(asking, 'host')).not.toContain('--fix');
  });
});

test('the diff shows what changes, with its surroundings and without secrets', () => {
  const diff = (file: string, before: string, after: string) =>
    unifiedDiff({ file, before: Buffer.from(before), after: Buffer.from(after) });
  const shown = diff('compose.yml', compose, compose.replace('localhost', 'redis'));
  expect(shown).toMatch(/^--- a\/compose.yml\n\+\+\+ b\/compose.yml\n@@ -1,5 \+1,5 @@\n/);
  expect(shown).toContain('-      REDIS_HOST: localhost # here');
  expect(shown).toContain('+      REDIS_HOST: redis # here');
  expect(shown).not.toContain('hunter2');
  expect(diff('.env', 'A=whatever\nREDIS_HOST=a\n', 'A=whatever\nREDIS_HOST=b\n')).not.toContain('whatever');
  const below = '- name: REDIS_PASSWORD\n  value: blue horse\n1\n2\nhost: a';
  expect(diff('pod.yml', below, `${below}b`)).toMatch(/@@\n {3}value: \*{3}\n 1\n 2\n-host: a\n\\ No.*\n\+host: ab\n/);
  expect(diff('x', 'a', 'a')).toBe('');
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

test('a YAML file with a CR alone is left as it is', () => {
  const edit = { file: 'compose.yml', line: 2, insertBelow: 'x: 1' };
  const plan = planOf(report(root([edit])), () => Buffer.from('a: 1\rb: 2\nc: 3\n'), noServices);
  expect(plan).toMatchObject({ changes: [], left: [{ why: expect.stringContaining('Save it with LF') }] });
});

test('finding out what an edit changes reads no code', async () => {
  const files = filesOf({ '.env': url, 'compose.yml': twoServices('env_file: .env', 'bridge'), 'app.js': 'redis' });
  const read: string[] = [];
  const text = (path: string) => {
    read.push(path);
    return files.text(path);
  };
  const model = await composeModelOf({ ...files, text });
  expect(model.changedBy({ ...hostEdit, file: '.env', line: 1 })).toHaveLength(2);
  expect(read).not.toContain('app.js');
});
