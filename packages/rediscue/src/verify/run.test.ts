import { expect, test } from 'vitest';
import { RediscueError } from '../common/errors/errors.ts';
import type { Report, RootCause } from '../diagnose/report/contract.ts';
import { CheckFailed } from '../redis/checks/check.ts';
import { ConnectionLost } from '../redis/index.ts';
import { defineCheck, type VerifyCheck } from './check.ts';
import { verify } from './run.ts';
import type { Subject } from './subject.ts';

const proof = { summary: 'Seen.', servers: [{ address: '127.0.0.1:6379', id: 'a'.repeat(40), commands: 1 }] } as const;
const check = (name: string, category: VerifyCheck['category'], more: Partial<VerifyCheck> = {}): VerifyCheck =>
  defineCheck({ name, category, level: 'must', what: name, causes: [], run: async () => proof, ...more });
const failing = (error: Error) => ({
  run: async () => {
    throw error;
  },
});
const unusable = new RediscueError('server/unusable', 3, 'the connection fails', null);

const rootCause = (code: string): RootCause => ({
  key: code,
  code,
  severity: 'critical',
  target: null,
  summary: `${code}.`,
  where: [],
  chain: [],
  evidence: [],
  remedies: [],
});
const subject = (...codes: string[]): Subject =>
  ({
    environment: 'staging',
    redis: [{ name: 'redis://127.0.0.1:6379' }],
    report: { rootCauses: codes.map(rootCause) } as Partial<Report> as Report,
    signal: new AbortController().signal,
  }) as unknown as Subject;

async function outcomes(checks: readonly VerifyCheck[], of: Subject): Promise<string[]> {
  const report = await verify(checks, of);
  return report.checks.map(({ name, status, because }) => [name, status, because].filter(Boolean).join(' '));
}

test('later categories are not reached after a failure', async () => {
  const checks = [
    check('instance', 'foundation'),
    check('latency', 'network', failing(new CheckFailed('too slow'))),
    check('route', 'network'),
    check('load', 'client'),
  ];
  expect(await outcomes(checks, subject())).toEqual([
    'instance passed',
    'latency failed',
    'route not-reached latency',
    'load not-reached latency',
  ]);
});

test('a server that is cut off fails at the check that its cause belongs to', async () => {
  const checks = [
    check('connectivity', 'foundation', failing(unusable)),
    check('authentication', 'foundation'),
    check('latency', 'network'),
    check('firewall', 'network', { causes: ['network/filtered'] }),
    check('load', 'client'),
  ];
  expect(await outcomes(checks, subject('network/filtered'))).toEqual([
    'connectivity not-reached firewall',
    'authentication not-reached firewall',
    'latency not-reached firewall',
    'firewall failed',
    'load not-reached firewall',
  ]);
  expect(await outcomes(checks, subject())).toContain('connectivity failed');
});

test('what a check has measured is its own failure, whatever fails later', async () => {
  const checks = [
    check('latency', 'network', failing(new CheckFailed('too slow'))),
    check('alert', 'observability', { causes: ['app/metrics-missing'] }),
  ];
  expect(await outcomes(checks, subject('app/metrics-missing'))).toEqual([
    'latency failed',
    'alert not-reached latency',
  ]);
});

test('a connection that is lost during a check fails it', async () => {
  const lost = new ConnectionLost('timed-out', 'no answer after 5000 ms');
  const report = await verify([check('load', 'client', failing(lost))], subject());
  expect(report.checks[0]).toMatchObject({
    status: 'failed',
    summary: 'The connection to Redis was lost: no answer after 5000 ms.',
  });
});

test('a known cause of the same category is shown beside the first', async () => {
  const checks = [
    check('instance', 'foundation', { causes: ['config/placeholder-value'] }),
    check('connectivity', 'foundation'),
    check('authentication', 'foundation', { causes: ['auth/*'] }),
  ];
  const report = await verify(checks, subject('auth/password-wrong', 'config/placeholder-value'));
  expect(report.checks.map(({ status }) => status)).toEqual(['failed', 'not-reached', 'failed']);
  expect(report).toMatchObject({ status: 'failed', failedIn: 'foundation' });
});

test('a check that was left out keeps its reason', async () => {
  const checks = [check('failover', 'client', failing(new CheckFailed('no replica')))];
  const report = await verify(checks, subject(), {
    leftOut: new Map([['failover', 'Left out: one server is enough.']]),
  });
  expect(report.checks[0]).toMatchObject({ status: 'left-out', summary: 'Left out: one server is enough.' });
  expect(report.status).toBe('passed');
});

test('a cause of a check that does not run makes no other check fail', async () => {
  const authentication = check('authentication', 'foundation', { causes: ['auth/*'] });
  const operations = check('operations', 'client', { causes: ['auth/command-denied'] });
  const all = [authentication, operations];
  const run = async (code: string, more: Partial<VerifyCheck> = {}) =>
    (await verify([{ ...authentication, ...more }], subject(code), { all })).checks[0];
  expect(await run('auth/command-denied')).toMatchObject({ status: 'passed' });
  expect(await run('auth/command-denied', failing(unusable))).toMatchObject({
    status: 'failed',
    cause: { code: 'auth/command-denied' },
  });
});
