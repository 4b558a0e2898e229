import { expect, it } from 'vitest';
import type { Report, RootCause } from './contract.ts';
import { setIn } from './declared-at.ts';

const sources = [
  { kind: 'file', name: 'REDIS_HOST', place: { file: '.env', line: 1 }, part: 'host' },
  { kind: 'file', name: 'REDIS_PORT', place: { file: '.env', line: 2 }, part: 'port' },
];
const report = { evidence: [{ probe: 'target', target: 'cache', data: { sources } }] } as unknown as Report;
const root = { target: 'cache', summary: 'Nothing is running.', where: [{ file: '.env', line: 1 }] } as RootCause;

it('shows the line of the port when it asks about another port', () => {
  const question = { text: 'Did you mean that one?', port: 6391, edits: [], sendsPassword: false };
  expect(setIn(report, { ...root, question })).toBe('Set in .env, line 2: REDIS_PORT');
  expect(setIn(report, root)).toBe('Set in .env, line 1: REDIS_HOST');
});
