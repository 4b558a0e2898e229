import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { projectFolder, World as TestWorld } from '../../../../../testbed/index.ts';
import type { Report, RootCause } from '../../diagnose/report/contract.ts';
import { sample } from '../../diagnose/report/sample.fixture.ts';
import type { World } from '../command.ts';
import { fix } from './index.ts';
import type { FixOptions } from './options.ts';

let world: TestWorld;
let folder = '';
const before = 'REDIS_URL=redis://:hunter2@127.0.0.1:33001/0\n';
beforeEach(() => {
  world = new TestWorld();
  folder = projectFolder(world, { '.env': before });
});
afterEach(() => world.end());

const where = [{ file: '.env', line: 1 }];
const root = (code: string, more: Partial<RootCause> = {}): RootCause => ({
  key: code,
  code,
  severity: 'critical',
  target: null,
  summary: `${code} is why.`,
  where,
  chain: [],
  evidence: [],
  remedies: [],
  ...more,
});
const edits = [{ file: '.env', line: 1, find: ':33001', replace: ':33000' }];
const question = {
  text: 'Redis is running on port 33000. Did you mean that one?',
  port: 33000,
  edits,
  sendsPassword: true,
};
const report = (...rootCauses: RootCause[]): Report => ({
  ...sample,
  status: rootCauses.length > 0 ? 'down' : 'healthy',
  rootCauses,
});
const asking = report(root('network/nothing-listening', { question }));
const options = { yes: true, 'dry-run': false };
/** Without the journal. */
const filesIn = (path: string) => readdirSync(path).filter((name) => name !== '.rediscue');
const text = () => readFileSync(join(folder, '.env'), 'utf8');

/** `--fix`; null if it tried no other port. */
async function askForPort(
  first: Report,
  project: string,
  given: FixOptions,
  user: World,
  again: () => Promise<Report>,
) {
  const fixed = await fix({ report: first, project, again }, given, user);
  return fixed.tried.length > 0 ? fixed : null;
}

/** Answers, and keeps what was asked. */
function person(answer: boolean | null): { asked: string[]; world: World } {
  const asked: string[] = [];
  const ask = async (what: string) => {
    asked.push(what);
    return answer;
  };
  const onInterrupt = () => ({ [Symbol.dispose]: () => undefined });
  return { asked, world: { ask, environment: {}, onInterrupt, stdout: { isTerminal: false } } as unknown as World };
}

test('a yes changes the port and keeps the old file; --yes alone is none', async () => {
  const { asked, world: terminal } = person(true);
  expect(await askForPort(asking, folder, options, terminal, async () => report())).toMatchObject({
    report: { status: 'healthy' },
  });
  expect(asked).toEqual([
    expect.stringMatching(
      /Did you mean that one\?\n\nChange the port in \.env to 33000 and log in there with your password\?$/,
    ),
  ]);
  expect(text()).toBe(before.replace('33001', '33000'));
  const copies = join(folder, '.rediscue/old-files');
  expect(readdirSync(copies).map((name) => readFileSync(join(copies, name), 'utf8'))).toContain(before);
});

test.each([
  ['no', false],
  ['nobody there to ask', null],
])('%s changes nothing, and nobody logs in', async (_, answer) => {
  const { world: terminal } = person(answer);
  expect(
    await askForPort(asking, folder, options, terminal, () => Promise.reject(new Error('checked again'))),
  ).toBeNull();
  expect([text(), filesIn(folder)]).toEqual([before, ['.env']]);
});

test('what does not work there is put back, with the reason', async () => {
  const { world: terminal } = person(true);
  const answered = await askForPort(asking, folder, options, terminal, async () => report(root('auth/password-wrong')));
  expect(answered).toMatchObject({
    report: asking,
    text: "Port 33000 doesn't work either. auth/password-wrong is why.\n.env was restored.\n",
  });
  expect([text(), filesIn(folder)]).toEqual([before, ['.env']]);
});

test('a server that fails for an unknown reason does not count as working', async () => {
  const { world: terminal } = person(true);
  const answered = await askForPort(asking, folder, options, terminal, async () => ({ ...report(), status: 'down' }));
  expect(answered?.text).toBe(
    "Port 33000 doesn't work either. No working Redis was found on port 33000.\n.env was restored.\n",
  );
  expect([text(), filesIn(folder)]).toEqual([before, ['.env']]);
});

test('nothing is asked without an exact change, or for a dry run', async () => {
  const { asked, world: terminal } = person(true);
  const again = async () => report();
  expect(await askForPort(asking, folder, { ...options, 'dry-run': true }, terminal, again)).toBeNull();
  expect(
    await askForPort(
      report(root('network/nothing-listening', { question: { ...question, port: null, edits: [] } })),
      folder,
      options,
      terminal,
      again,
    ),
  ).toBeNull();
  writeFileSync(join(folder, '.env'), 'REDIS_URL=redis://127.0.0.1:6379\n');
  expect(await askForPort(asking, folder, options, terminal, again)).toBeNull();
  expect(asked).toEqual([]);
});
