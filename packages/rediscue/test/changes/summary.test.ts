import { expect, test } from 'vitest';
import { exitCodeOf, type Row, summaryLines } from './summary.ts';

const trial = { scene: { command: 'run restart-redis' }, topology: 'server', binary: 'redis-server', seed: 1 } as const;
const result = { problems: [], events: [], transcript: '', writes: 1, version: 'Redis 7.0.15', seconds: 1 };
const refused: Row = { ...result, trial, verdict: 'refused', refusals: ['the disk is full'] };

test('a refusal passes, and its reason is shown', () => {
  expect(summaryLines([refused])).toContain('  seed 1, process, run restart-redis: the disk is full');
  expect(exitCodeOf([refused])).toBe(0);
});

test('a trial without a host is no pass', () => {
  const rows: Row[] = [refused, { trial: { ...trial, seed: 2, runner: 'docker' }, notRun: 'no host' }];
  expect(summaryLines(rows).join('\n')).toMatch(/docker:\n +0 fine\n.*1 NOT RUN \(seeds 2\)/s);
  expect(exitCodeOf(rows)).toBe(2);
});
