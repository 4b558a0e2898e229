import { describe, expect, test } from 'vitest';
import { compose, found, project, prometheus } from './monitoring.fixture.ts';

const alert = (name: string, expr: string, severity = 'critical') =>
  `groups:\n  - name: redis\n    rules:\n      - alert: ${name}\n        expr: ${JSON.stringify(expr)}\n        ` +
  `labels:\n          severity: ${severity}\n`;
const good = alert('RedisDown', 'redis_up == 0');
const withRules = (pattern: string) =>
  `rule_files:\n  - ${pattern}\nalerting:\n  alertmanagers:\n    - dns_sd_configs: [{ names: [am] }]\n` +
  `${prometheus('redis-exporter:9121')}`;

describe('monitoring/rules-not-loaded', () => {
  test.each([
    ['not mounted', { ...project(withRules('rules/*.yml')), 'prom/rules/redis.yml': good }, 'nothing is mounted there'],
    [
      'not mounted, by its whole path',
      { ...project(withRules('/etc/prometheus/alerts.yml')), 'prom/alerts.yml': good },
      'nothing is mounted there',
    ],
    [
      'no such file',
      {
        ...project(
          withRules('rules/*.rules'),
          compose().replace('./prom/prometheus.yml:/etc/prometheus/prometheus.yml:ro', './prom:/etc/prometheus'),
        ),
        'prom/rules/redis.yml': good,
      },
      'no file matches',
    ],
    [
      'no such file, and nobody says who runs it',
      { 'prom/prometheus.yml': withRules('alert.rules.yml') },
      'no file matches',
    ],
    [
      'rules without a word of them',
      { 'prom/prometheus.yml': prometheus('redis-exporter:9121'), 'prom/alerts.yml': good },
      'never loaded',
    ],
  ])('%s', async (_, texts, says) => {
    expect(await found(texts)).toEqual([expect.stringContaining(says)]);
    expect((await found(texts))[0]).toMatch(/^monitoring\/rules-not-loaded prom\/prometheus\.yml:\d+/);
  });
  const mounted = compose().replace(
    './prom/prometheus.yml:/etc/prometheus/prometheus.yml:ro',
    './prom:/etc/prometheus',
  );
  test.each([
    ['mounted with its folder', { ...project(withRules('rules/*.yml'), mounted), 'prom/rules/redis.yml': good }],
    [
      'mounted apart',
      { ...project(withRules('/rules/*.yml'), compose('', '      - ./alerts:/rules\n')), 'alerts/redis.yml': good },
    ],
    [
      'in a volume',
      project(withRules('/rules/*.yml'), `${compose('', '      - rules:/rules\n')}volumes:\n  rules: {}\n`),
    ],
    ['in an image of its own', project(withRules('rules/*.yml'), compose('', '    build: ./prom\n'))],
    [
      'nobody says who runs it',
      { 'prometheus.yml': withRules('/etc/prometheus/rules/*.yml'), 'rules/redis.yml': good },
    ],
    ['recording rules alone', { 'prometheus.yml': prometheus('redis:1'), 'r.yml': good.replace('alert:', 'record:') }],
    [
      'loaded by another configuration',
      { 'a/prometheus.yml': withRules('"*.yml"'), 'a/r.yml': good, 'prometheus.yml': prometheus('redis:1') },
    ],
  ])('none: %s', async (_, texts) => {
    expect(await found(texts)).toEqual([]);
  });
});

describe('monitoring/no-receiver', () => {
  const manager = (receivers: string, route = 'route:\n  receiver: team\n') => ({
    'rules.yml': good,
    'alertmanager.yml': `${route}receivers:\n${receivers}`,
  });
  test.each([
    ['empty', manager('  - name: team\n'), 'is empty'],
    ['empty lists', manager('  - name: team\n    webhook_configs: []\n'), 'is empty'],
    [
      'a placeholder',
      manager(
        '  - name: team\n    slack_configs:\n      - api_url: https://hooks.slack.com/services/YOUR/SLACK/WEBHOOK\n',
      ),
      'placeholder',
    ],
    [
      "an example's address",
      manager('  - name: team\n    webhook_configs:\n      - url: https://example.com/hook\n'),
      'placeholder (example.com)',
    ],
    [
      'a receiver that is not there',
      manager('  - name: other\n    webhook_configs:\n      - url: http://bot/x\n'),
      'which does not exist',
    ],
    [
      'a mail server that is not there',
      manager('  - name: team\n    email_configs:\n      - to: ops@company.io\n'),
      'smtp_smarthost',
    ],
    [
      'no Alertmanager',
      { 'prometheus.yml': `rule_files: [r.yml]\n${prometheus('redis:1')}`, 'r.yml': good },
      'no Alertmanager',
    ],
    [
      'an empty list of targets',
      {
        'prometheus.yml':
          'rule_files: [r.yml]\nalerting:\n  alertmanagers:\n    - static_configs:\n        - targets: []\n' +
          `${prometheus('redis:1')}`,
        'r.yml': good,
      },
      'no Alertmanager',
    ],
    [
      'targets that are commented out',
      {
        'prometheus.yml':
          'rule_files: [r.yml]\nalerting:\n  alertmanagers:\n    - static_configs:\n        - targets:\n          ' +
          `# - alertmanager:9093\n${prometheus('redis:1')}`,
        'r.yml': good,
      },
      'no Alertmanager',
    ],
  ])('%s', async (_, texts, says) => {
    expect(await found(texts)).toEqual([expect.stringContaining(says)]);
    expect((await found(texts))[0]).toMatch(/^monitoring\/no-receiver \S+:\d+/);
  });
  test.each([
    ['a webhook', manager('  - name: team\n    webhook_configs:\n      - url: http://bot:8080/alerts\n')],
    [
      'a silent one beside one that delivers',
      manager(
        '  - name: "null"\n  - name: team\n    webhook_configs:\n      - url: http://bot/x\n',
        'route:\n  receiver: "null"\n  routes:\n    - receiver: team\n',
      ),
    ],
    [
      'a placeholder that no route names',
      manager(
        '  - name: team\n    webhook_configs:\n      - url: http://bot/x\n  - name: old\n    webhook_configs:\n  ' +
          '    - url: https://example.com/\n',
      ),
    ],
    ['a file with the key', manager('  - name: team\n    slack_configs:\n      - api_url_file: /run/secrets/slack\n')],
    ['found by others', { 'prometheus.yml': withRules('r.yml'), 'r.yml': good }],
    [
      'recording rules only',
      { 'prometheus.yml': `rule_files: [r.yml]\n${prometheus('redis:1')}`, 'r.yml': good.replace('alert:', 'record:') },
    ],
  ])('none: %s', async (_, texts) => {
    expect(await found(texts)).toEqual([]);
  });
  test('no key is shown', async () => {
    expect(
      (
        await found(
          manager(
            '  - name: team\n    slack_configs:\n      - api_url: ' +
              'https://hooks.slack.com/services/your-team/B0/Zz9SecretZz9\n',
          ),
        )
      ).join(),
    ).not.toContain('Zz9');
  });
});

describe('monitoring/rule-inverted', () => {
  test('is reported at the place of its expression', async () => {
    expect(await found({ 'r.yml': alert('LowHitRate', 'redis_hit_rate > 0.8') })).toEqual([
      'monitoring/rule-inverted r.yml:5 The alert LowHitRate fires while Redis is healthy: the hit rate is high ' +
        'when all is healthy.',
    ]);
  });
  test.each([
    ['RedisDown', 'redis_up == 0', 'critical'],
    ['Watchdog', 'redis_up == 1', 'critical'],
    ['RedisRecovered', 'redis_up == 1', 'critical'],
    ['RedisUp', 'redis_up == 1', 'critical'],
    ['RedisIsUp', 'redis_up == 1', 'warning'],
    ['Redis', 'redis_up == 1', 'info'],
  ])('none: %s %s %s', async (name, expr, severity) => {
    expect(await found({ 'r.yml': alert(name, expr, severity) })).toEqual([]);
  });
});
