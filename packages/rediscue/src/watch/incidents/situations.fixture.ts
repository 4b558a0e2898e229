import type { Report, RootCause } from '../../diagnose/report/contract.ts';
import { endpointAt, parseTarget } from '../../redis/target/index.ts';
import type { PlannedServer } from '../agent/plan.ts';
import type { Alert } from '../series/alerts.ts';
import type { Situation } from './book.ts';

export const url = 'redis://cache:6379/0';
export const server = (group: string, port = 6379): PlannedServer => ({
  subject: { kind: 'server', group, host: 'db-1', instance: `${group}:${port}` },
  endpoint: endpointAt(group, port),
  target: parseTarget(url, { kind: 'argument', name: null, place: null }),
  isSentinel: false,
  isAbsent: false,
  isMissed: false,
  targets: [url],
});

export const alert = (rule: string, labels: Alert['labels'], more: Partial<Alert> = {}): Alert => ({
  key: JSON.stringify([rule, labels]),
  rule,
  labels,
  state: 'firing',
  severity: 'critical',
  wake: 'page',
  value: 1,
  since: 10_000,
  noDataSince: null,
  explainedBy: null,
  levels: [],
  ...more,
});
export const down = alert('unavailable', { group: 'cache' });

export const cause = (code: string, severity: RootCause['severity'] = 'critical'): RootCause => ({
  key: `${code} | cache:6379`,
  code,
  severity,
  target: url,
  summary: `It is ${code}.`,
  where: [],
  chain: [],
  evidence: [],
  remedies: [],
});
const info = { probe: 'info', subject: 'cache:6379', target: url, data: { state: 'ok', value: { role: 'master' } } };
export const diagnosis = (at: number, ...rootCauses: RootCause[]) => ({
  at,
  report: { status: rootCauses.length > 0 ? 'down' : 'healthy', rootCauses, evidence: [info] } as unknown as Report,
});

export const situation = (at: number, alerts: Alert[], more: Partial<Situation> = {}): Situation => ({
  at,
  alerts: { at, alerts },
  diagnosis: null,
  planned: [server('cache')],
  ...more,
});
