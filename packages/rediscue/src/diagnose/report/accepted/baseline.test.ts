import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { Finding } from '../contract.ts';
import { readBaseline } from './baseline.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'rediscue-baseline-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const findings = (...keys: string[]) => keys.map((key) => ({ key }) as Finding);

test.each([
  ['the same key', 'a/b | app | redis://cache:1', ['a/b | app | redis://cache:1']],
  [
    'a key of other parts for the same target',
    'a/b | app | redis://cache:1',
    ['a/b | .env | redis://cache:1 | app.yml'],
  ],
])('%s is accepted', async (_, written, present) => {
  const file = join(folder, 'baseline.json');
  writeFileSync(file, JSON.stringify({ schema: 2, findings: [written] }));
  expect([...(await readBaseline(file))(findings(...present))]).toEqual(present);
});

test.each([
  ['another code', ['a/c | app | redis://cache:1']],
  ['another subject', ['a/b | web | redis://cache:1']],
  ['a key of other parts for another target', ['a/b | .env | redis://other:1 | app.yml']],
  ['one more beside the accepted one', ['a/b | app | redis://cache:1', 'a/b | .env | redis://cache:1 | app.yml']],
])('%s is not accepted', async (_, present) => {
  const file = join(folder, 'baseline.json');
  writeFileSync(file, JSON.stringify({ schema: 2, findings: ['a/b | app | redis://cache:1'] }));
  const accepted = (await readBaseline(file))(findings(...present));
  expect(accepted.has(present.at(-1) ?? '')).toBe(false);
});
