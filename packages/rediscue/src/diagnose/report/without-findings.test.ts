import { expect, test } from 'vitest';
import type { Finding, RootCause } from './contract.ts';
import { sample } from './sample.fixture.ts';
import { withoutFindings } from './without-findings.ts';

const [root, ...others] = sample.rootCauses as [RootCause, ...RootCause[]];

test('a finding takes its root cause with it, and the status follows', () => {
  const report = withoutFindings(sample, ({ key }) => key === root.key);
  expect(report.rootCauses).toEqual(others);
  expect([sample.status, report.status]).toEqual(['down', 'degraded']);
  expect(withoutFindings(sample, () => true)).toMatchObject({ status: 'healthy', rootCauses: [], findings: [] });
});

test('a root cause that two targets share stays for the other one', () => {
  const [finding, ...rest] = sample.findings as [Finding, ...Finding[]];
  const twin = { ...finding, key: 'twin', target: 'redis://queue.example:6380/0' };
  const report = withoutFindings({ ...sample, findings: [finding, twin, ...rest] }, ({ key }) => key === root.key);
  expect(report.rootCauses[0]).toEqual({ ...root, key: 'twin', target: twin.target });
  expect(report.status).toBe('down');
});
