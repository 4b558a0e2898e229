import {
  type AlertRule,
  alertName,
  alertRules,
  type Level,
  metrics,
  metricsOf,
  probeSeconds,
  type Source,
  type Subject,
  type Unit,
} from '../../../diagnose/judge/causes/alerts/index.ts';
import { yamlText } from '../yaml.ts';
import { conditionOf, duration } from './promql.ts';

/** Sources that are scraped more often, because their alerts may be urgent. */
const urgent: readonly Source[] = ['scrape', 'probe', 'server', 'sentinel'];

/**
 * A rules file for Prometheus, from the alert rules about what it scrapes. `rediscue:unavailable` comes first. It is 1
 * when no server of a group reports that it is the primary (in a cluster: or some keys are not served).
 */
export function rulesFile(sources: readonly Source[]): string {
  const groups = Object.entries(alertRules).flatMap(([name, rules]) => {
    const scraped = rules.filter(({ measure }) =>
      metricsOf(measure).every((metric) => sources.includes(metrics[metric].source)),
    );
    const isUrgent = scraped.some(({ measure }) =>
      metricsOf(measure).some((metric) => urgent.includes(metrics[metric].source)),
    );
    return scraped.length === 0
      ? []
      : [{ name: `redis-${name}`, interval: duration(isUrgent ? probeSeconds : 15), rules: scraped.flatMap(alertsOf) }];
  });
  return yamlText(
    { groups: [{ name: 'redis-probes', interval: duration(probeSeconds), rules: records }, ...groups] },
    comment,
  );
}

const comment =
  'Alerts on Redis, written by `rediscue render`. `rediscue explain CAUSE` has a page for the cause of each.\n' +
  `Scrape Redis every ${probeSeconds} s: with fewer samples, the alerts on refused writes never fire.`;

const records = [
  {
    // A replica that is connected to its primary, or copies from it, proves that there is one, even if the primary
    // isn't scraped. When a server has just failed, its replica may not know yet.
    record: 'rediscue:no_primary',
    expr: [
      '1 - clamp_max(count by (group) (',
      // KeyDB's active replicas take writes, and Upstash names no role.
      '  redis_instance_info{role=~"master|active-replica|"}',
      // Neither does a Sentinel. With Valkey, the label `redis_mode` is empty, so it can't tell them apart.
      '  unless on (group, instance) (redis_instance_info{role=""} and on (group, instance) redis_sentinel_tilt)',
      '  unless on (group, instance) redis_cluster_state == 0',
      '), 1)',
      'or clamp_max(count by (group) (redis_up), 1)',
      'unless on (group) (',
      '  (redis_master_link_up == 1 or redis_master_sync_in_progress == 1) unless on (group) redis_up == 0',
      ')',
      'or 0 * count by (group) (redis_up)',
    ].join('\n'),
  },
  {
    // With the host name when a whole group runs on one machine. Then an alert about the machine silences this one.
    record: 'rediscue:unavailable',
    expr: [
      'rediscue:no_primary * on (group) group_left (host) (',
      '  max by (group, host) (redis_up >= bool 0)',
      '  and on (group) count by (group) (max by (group, host) (redis_up)) == 1',
      ')',
      'or on (group) rediscue:no_primary',
    ].join('\n'),
  },
];

function alertsOf(rule: AlertRule): Record<string, unknown>[] {
  return rule.levels.map((level) => ({
    alert: alertName(rule),
    expr: conditionOf(rule, level),
    for: level.holdSeconds === 0 ? undefined : duration(level.holdSeconds),
    keep_firing_for: rule.resolveSeconds === undefined ? undefined : duration(rule.resolveSeconds),
    labels: { severity: level.severity, wake: level.wake },
    annotations: {
      summary: rule.says.replace(/\{(\w+)\}/g, (_, name: string) => {
        if (name === 'value') return valueText[rule.unit];
        return `{{ $labels.${name === 'subject' ? subjectLabel[rule.about] : name} }}`;
      }),
      limit: rule.unit === 'state' ? undefined : limitText(rule, level),
      cause: rule.cause ?? undefined,
      next: rule.cause === null ? 'rediscue diagnose' : `rediscue diagnose, or rediscue explain ${rule.cause}`,
    },
  }));
}

const subjectLabel: Readonly<Record<Subject, string>> = {
  group: 'group',
  host: 'host',
  server: 'instance',
  sentinel: 'instance',
  application: 'instance',
  target: 'instance',
};

const valueText: Readonly<Record<Unit, string>> = {
  share: '{{ $value | humanizePercentage }}',
  seconds: '{{ $value | humanizeDuration }}',
  count: '{{ $value | humanize }}',
  state: '',
};

/** `above 80 %`, `below 3 d`. */
export function limitText({ bad, unit }: AlertRule, { limit }: Level): string {
  if (unit === 'share') return `${bad} ${Number((limit * 100).toPrecision(6))} %`;
  if (unit === 'seconds') return `${bad} ${limit < 1 ? `${limit * 1000} ms` : timeText(limit)}`;
  return `${bad} ${limit}`;
}

/** `5 min`. */
export const timeText = (seconds: number): string =>
  duration(seconds).replace(/\D/, (unit) => ` ${unit === 'm' ? 'min' : unit}`);
