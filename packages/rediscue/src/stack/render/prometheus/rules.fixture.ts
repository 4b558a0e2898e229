import {
  type AlertRule,
  alertName,
  alertRules,
  type Example,
  probeSeconds,
} from '../../../diagnose/judge/causes/alerts/index.ts';
import { yamlText } from '../yaml.ts';

/** Interval of rules and samples, in seconds. */
const every = 60;
const marginSeconds = 20 * 60;

export interface RulesFile {
  groups: {
    name: string;
    rules: { alert?: string; labels: Record<string, string>; annotations: Record<string, string> }[];
  }[];
}

/**
 * Files for `promtool test rules`, from the examples of a topic's rules. Each rule has files of its own, because
 * promtool evaluates all loaded rules in every test.
 */
export function ruleTests({ groups }: RulesFile, topic: string): Record<string, string> {
  const group = groups.find(({ name }) => name === `redis-${topic}`);
  const filesOf = (rule: AlertRule) => {
    const rules = group?.rules.filter(({ alert }) => alert === alertName(rule));
    const tests = { rule_files: [`${rule.id}.yml`], evaluation_interval: `${every}s`, tests: testsOf(rule) };
    return [
      [`${rule.id}.yml`, yamlText({ groups: [{ ...group, rules }] })],
      [`${rule.id}.test.yml`, yamlText(tests)],
    ];
  };
  return Object.fromEntries((alertRules[topic] ?? []).flatMap(filesOf));
}

const testsOf = (rule: AlertRule) => [
  ...rule.examples.bad.map((example, index) => testOf(rule, example, `bad ${index + 1}`, rule.levels.length)),
  ...rule.examples.good.map((example, index) => testOf(rule, example, `good ${index + 1}`, 0)),
];

function testOf(rule: AlertRule, example: Example, name: string, firing: number) {
  const hold = Math.max(...rule.levels.map(({ holdSeconds }) => holdSeconds));
  const seconds = Math.ceil(hold / every) * every + marginSeconds;
  return {
    name: `${rule.id}: ${name}`,
    interval: `${probeSeconds}s`,
    input_series: Object.entries(example).map(([series, value]) => ({
      series: labelled(series),
      values: valuesOf(value, seconds / probeSeconds),
    })),
    promql_expr_test: [
      {
        expr: `count(ALERTS{alertname="${alertName(rule)}", alertstate="firing"})`,
        eval_time: `${seconds}s`,
        exp_samples: firing === 0 ? [] : [{ labels: '{}', value: firing }],
      },
    ],
  };
}

const usual = { group: 'shop', host: 'one', instance: 'redis://redis-1:6379', job: 'redis' };

/** With the labels of its scrape target. */
function labelled(series: string): string {
  const [, name, own = ''] = /^([\w:]+)(?:\{(.*)\})?$/.exec(series) ?? [];
  const missing = Object.entries(usual).filter(([label]) => !new RegExp(`(^|,)${label}=`).test(own));
  return (
    `${name}{` +
    `${[own, ...missing.map(([label, value]) => `${label}="${value}"`)].filter((each) => each !== '').join(',')}}`
  );
}

const valuesOf = (value: Example[string], count: number): string =>
  typeof value === 'number'
    ? `${value}x${count}`
    : `${value.from ?? 0}${value.perSecond < 0 ? '-' : '+'}${Math.abs(value.perSecond * probeSeconds)}x${count}`;

/** A file for `promtool test rules` with only healthy servers. Any alert there is a false alarm. */
export function healthyServers(rulesPath: string): string {
  const alone = Array.from({ length: 5 }, (_, index) => ({
    group: `alone-${index + 1}`,
    instance: `alone-${index + 1}:6379`,
    role: 'master',
    slaves: 0,
    cluster: 0,
  }));
  const cluster = Array.from({ length: 6 }, (_, index) => ({
    group: 'cluster',
    instance: `cluster-${index + 1}:6379`,
    role: index < 3 ? 'master' : 'slave',
    slaves: index < 3 ? 1 : 0,
    cluster: 1,
  }));
  const count = 360;
  // The exporter calculates it again for each scrape.
  const jittery = Array.from({ length: count + 1 }, (_, index) => 1_700_000_000 + (index % 3)).join(' ');
  const series = [...alone, ...cluster].flatMap(({ group, instance, role, slaves, cluster: enabled }) => {
    const values: Record<string, string> = {
      [`redis_instance_info{role="${role}",maxmemory_policy="noeviction"}`]: '1',
      up: '1',
      redis_up: '1',
      redis_connected_slaves: String(slaves),
      redis_cluster_enabled: String(enabled),
      ...(enabled === 1 ? { redis_cluster_state: '1' } : {}),
      ...(role === 'slave' ? { redis_master_link_up: '1' } : {}),
      redis_memory_used_bytes: '1000000',
      redis_memory_max_bytes: '0',
      redis_connected_clients: '10',
      redis_max_clients: '10000',
      redis_keyspace_hits_total: '0+500',
      redis_keyspace_misses_total: '0+5',
      redis_commands_processed_total: '0+1000',
      redis_total_error_replies: '7',
      redis_rejected_connections_total: '0',
      redis_rdb_last_bgsave_status: '1',
      redis_aof_last_write_status: '1',
      redis_aof_last_bgrewrite_status: '1',
      redis_exporter_last_scrape_ping_time_seconds: '0.0004',
    };
    const all = Object.entries(values).map(([name, value]) => [name, `${value}x${count}`] as const);
    return [...all, ['redis_start_time_seconds', jittery] as const].map(([name, samples]) => ({
      series: labelled(
        name.endsWith('}')
          ? name.replace('}', `,group="${group}",instance="${instance}"}`)
          : `${name}{group="${group}",instance="${instance}"}`,
      ),
      values: samples,
    }));
  });
  return yamlText({
    rule_files: [rulesPath],
    evaluation_interval: `${every}s`,
    tests: [
      {
        interval: `${probeSeconds}s`,
        input_series: series,
        promql_expr_test: [{ expr: 'count by (alertname) (ALERTS)', eval_time: '30m', exp_samples: [] }],
      },
    ],
  });
}
