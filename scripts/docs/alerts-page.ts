import {
  type AlertRule,
  alertName,
  alertRules,
  type Level,
} from '../../packages/rediscue/src/diagnose/judge/causes/alerts/index.ts';
import { limitText, timeText } from '../../packages/rediscue/src/stack/render/prometheus/rules.ts';
import type { Generated } from './generated.ts';
import { notice, text } from './markdown.ts';

/** Every alert rule: when it fires, who gets it, and the page of its cause. */
export function alertsPage(): Generated {
  const sections = Object.entries(alertRules).map(([topic, rules]) =>
    [
      `## ${topic[0]?.toUpperCase()}${topic.slice(1)}`,
      '',
      '| alert | fires | who learns of it | cause |',
      '| --- | --- | --- | --- |',
      ...rules.map(row),
    ].join('\n'),
  );
  const intro =
    '`page` wakes somebody, `ticket` can wait for the morning, `log` is only shown. All limits are in one place, ' +
    'and Prometheus gets them from there ([monitoring](../monitoring.md)).';
  return { file: 'docs/reference/alerts.md', text: `${[notice, '# Alerts', intro, ...sections].join('\n\n')}\n` };
}

const placeholders: Readonly<Record<string, string>> = { subject: 'X', value: 'N' };

function row(rule: AlertRule): string {
  const sentence = text(rule.says.replace(/\{(\w+)\}/g, (_, name: string) => placeholders[name] ?? name.toUpperCase()));
  const cause = rule.cause === null ? '' : `[${rule.cause}](causes/${rule.cause}.md)`;
  const fires = rule.levels.map((level) => when(rule, level)).join('; ');
  return (
    `| \`${alertName(rule)}\`<br>${sentence} | ${fires} | ` +
    `${[...new Set(rule.levels.map(({ wake }) => wake))].join(', ')} | ${cause} |`
  );
}

const when = (rule: AlertRule, level: Level): string =>
  [
    ...(rule.unit === 'state' ? [] : [limitText(rule, level)]),
    ...(level.holdSeconds === 0 ? [] : [`for ${timeText(level.holdSeconds)}`]),
  ].join(' ');
