import { describe, expect, test } from 'vitest';
import type { Finding, Report } from '../contract.ts';
import { renderJunit } from '../junit.ts';
import { renderMarkdown } from '../markdown.ts';
import { plain } from '../options.ts';
import { healthySample, sample } from '../sample.fixture.ts';
import { verdictOf } from './index.ts';

const verdictLine = (report: Report): string => verdictOf(report).sentence;

const [{ name: target }] = healthySample.targets as [Report['targets'][number]];
const off = {
  id: 'e0',
  probe: 'target',
  subject: 'queue.example:6380',
  target,
  at: sample.takenAt,
  durationMs: 0,
  data: { problems: [{ kind: 'disabled' }] },
};

describe('a critical problem', () => {
  const line = (look: Report['look'], ...codes: string[]) => {
    const findings = codes.map(
      (code): Finding => ({ ...(sample.findings[0] as Finding), key: code, code, severity: 'critical', target }),
    );
    const rootCauses = findings.slice(0, 1).map((root) => ({ ...root, chain: [], remedies: [] }));
    return verdictLine({ ...healthySample, look, status: 'down', findings, rootCauses });
  };

  test.each([
    ['network/nothing-listening', "Can't reach Redis"],
    ['auth/password-wrong', "Can't use Redis"],
    ['replication/write-to-replica', "Can't write to Redis"],
    ['replication/split-brain', 'Your data is at risk'],
    ['security/compromise-signs', 'Your Redis has a critical security problem'],
  ])('%s: %s', (code, expected) => expect(line('live', code)).toBe(expected));

  test('keeps the app from Redis if one of its symptoms does', () => {
    expect(line('live', 'replication/split-brain', 'replication/not-enough-replicas')).toBe("Can't use Redis");
  });

  test('in files is counted as what it does', () => {
    expect(line('files', 'replication/never-configured')).toBe('1 problem needs attention');
    expect(line('files', 'config/invalid-url')).toBe("Your app won't be able to use Redis");
  });

  test('that is only inferred from code is a guess', () => {
    const root = { ...(sample.findings[0] as Finding), severity: 'critical', basis: 'inferred' } as const;
    const rootCauses = [{ ...root, code: 'config/invalid-url', chain: [], remedies: [] }];
    expect(verdictLine({ ...healthySample, look: 'files', status: 'down', findings: [root], rootCauses })).toBe(
      "Your app probably won't be able to use Redis",
    );
  });
});

test('a working server says nothing of files that were not read', () => {
  expect(verdictLine(healthySample)).toBe('Redis is working');
  expect(verdictLine({ ...healthySample, isCutShort: true })).toBe(
    'Redis is working, but not all files of this project were read',
  );
});

describe('an app that is configured to run without Redis', () => {
  const evidence = [...healthySample.evidence, off];

  test('does not show that Redis works', () => {
    const report = { ...healthySample, evidence };
    expect(verdictLine(report)).toBe('Your app is configured to run without Redis');
    expect(renderJunit(report, plain)).toContain('tests="1" failures="0" errors="0" skipped="1"');
    expect(renderMarkdown(report, plain)).toContain(`# Healthy: \`${target}\` (switched off)`);
  });

  test('is not counted among the working targets', () => {
    const used = { name: 'redis://used.example:6379', declaredIn: [], looked: true };
    const far = { name: 'redis://far.example:6379', declaredIn: [], looked: false };
    const line = (...targets: Report['targets']) =>
      verdictLine({ ...healthySample, evidence, targets: [...healthySample.targets, ...targets] });
    expect(line(far)).toBe('1 of 2 Redis targets is switched off. The rest could not be checked');
    expect(line(used)).toBe('Redis is working on 1 of 2 targets. The rest are switched off');
    expect(line(used, far)).toBe(
      'Redis is working on 1 of 3 targets. The rest are switched off or could not be checked',
    );
  });
});
