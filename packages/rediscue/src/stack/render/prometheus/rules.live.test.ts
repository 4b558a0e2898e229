import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { can, capabilities, projectFolder, World } from '../../../../../../testbed/index.ts';
import { alertRules } from '../../../diagnose/judge/causes/alerts/index.ts';
import { limitsOf, ruleOf } from '../grafana/panel.ts';
import { healthyServers, type RulesFile, ruleTests } from './rules.fixture.ts';
import { rulesFile } from './rules.ts';

const rules = rulesFile([
  'scrape',
  'probe',
  'server',
  'sentinel',
  'host',
  'certificate',
  'application',
  'agent',
  'diagnosis',
  'alertmanager',
]);
const parsed = parse(rules) as RulesFile;
const all = Object.values(alertRules).flat();

const unitTest = test.skipIf(!can('monitoring') && !process.env.CI);

/** Throws with what promtool prints if a test in these files fails. */
async function runTests(files: Record<string, string>): Promise<void> {
  await using world = new World();
  const tests = Object.keys(files).filter((name) => name.endsWith('.test.yml'));
  // Each test fills a new database, and uses one core. By default, Go would collect its garbage all the time.
  const frugal = ['GOGC=800', 'GOMAXPROCS=1'];
  world.run('env', [...frugal, 'promtool', 'test', 'rules', ...tests], { cwd: projectFolder(world, files) });
}

unitTest.each(Object.keys(alertRules))(
  `rules on %s fire for their bad examples and for no good one (${capabilities.monitoring.how})`,
  (topic) => runTests(ruleTests(parsed, topic)),
);

unitTest('a rule that is turned round fails its examples', async () => {
  const turned = parse(rules.replace('bgsave_status < 1', 'bgsave_status > 0')) as RulesFile;
  await expect(runTests(ruleTests(turned, 'persistence'))).rejects.toThrow('RedisSnapshotFailed');
});

unitTest('five primaries that have nothing to do with each other, and a cluster of three shards, raise nothing', () =>
  runTests({ 'rules.yml': rules, 'healthy.test.yml': healthyServers('rules.yml') }),
);

unitTest('in a Prometheus with other jobs, only those of Redis raise RedisNoData', () => {
  const own = ['redis', 'rediscue', 'valkey_exporter', 'sentinel', 'host', 'certificate', 'application', 'monitoring'];
  const input = [...own, 'postgres', 'kubelet'].map((job) => ({ series: `up{job="${job}"}`, values: '0x3' }));
  const firing = {
    expr: 'count by (job) (ALERTS{alertname="RedisNoData"})',
    eval_time: '3m',
    exp_samples: own.map((job) => ({ labels: `{job="${job}"}`, value: 1 })),
  };
  const tests = [{ interval: '1m', input_series: input, promql_expr_test: [firing] }];
  return runTests({ 'rules.yml': rules, 'jobs.test.yml': JSON.stringify({ rule_files: ['rules.yml'], tests }) });
});

test('ids and names are unique, and every alert says how urgent it is and what to do', () => {
  expect(new Set(all.map(({ id }) => id)).size).toBe(all.length);
  const alerts = parsed.groups.flatMap((group) => group.rules).filter(({ alert }) => alert !== undefined);
  expect(alerts.length).toBe(all.flatMap(({ levels }) => levels).length);
  for (const { labels, annotations } of alerts) {
    expect(['page', 'ticket', 'log']).toContain(labels.wake);
    expect(annotations.next).toContain(annotations.cause ?? 'rediscue diagnose');
    expect(annotations.summary).not.toMatch(/\{(subject|value)\}/);
  }
});

test('a panel is red on the side that is bad', () => {
  const colorAt = (id: string, value: number) =>
    limitsOf(ruleOf(id)).steps.findLast((step) => step.value === null || value >= step.value)?.color;
  expect([0.5, 0.82, 0.9].map((value) => colorAt('memory-near-limit', value))).toEqual(['green', 'orange', 'red']);
  expect([0.7, 0.85, 0.95].map((value) => colorAt('hit-rate-low', value))).toEqual(['red', 'orange', 'green']);
  expect([0.01, 0.08, 0.5].map((value) => colorAt('host-memory-low', value))).toEqual(['red', 'orange', 'green']);
});
