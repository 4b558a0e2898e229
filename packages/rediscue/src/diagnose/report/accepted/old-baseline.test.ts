import { expect, test } from 'vitest';
import type { Finding } from '../contract.ts';
import { matchOldEntries } from './old-baseline.ts';

const code = 'container/no-restart-policy';
const finding = (service: string, summary: string, file = 'compose.yml'): Finding => ({
  key: `${code} | ${service} in ${file}`,
  code,
  severity: 'warning',
  target: null,
  summary,
  where: [{ file, line: 3 }],
  evidence: [],
  explainedBy: null,
});
const entry = (service: string, file: string | null = 'compose.yml') => ({
  code,
  file,
  summary: `${service} has no restart policy: after a crash or a reboot it stays down.`,
});
const now = ['cache', 'queue', 'redis'].map((name) => finding(name, `Nothing restarts ${name} when it crashes.`));
const accepted = (...entries: ReturnType<typeof entry>[]) => [...matchOldEntries(entries, now)];

test('one entry accepts the finding with its names, whatever the sentence says now', () => {
  expect(accepted(entry('redis'))).toEqual([`${code} | redis in compose.yml`]);
  expect(accepted(entry('queue'), entry('cache')).toSorted()).toEqual([
    `${code} | cache in compose.yml`,
    `${code} | queue in compose.yml`,
  ]);
});

test('and any other of its code and file where no name is left', () => {
  expect(accepted(entry('renamed'))).toHaveLength(1);
  expect(accepted(entry('one'), entry('two'), entry('three'), entry('four'))).toHaveLength(3);
});

test('but none of another file or code', () => {
  expect(
    accepted(entry('redis', 'other.yml'), entry('redis', null), { ...entry('redis'), code: 'other/code' }),
  ).toEqual([]);
});
