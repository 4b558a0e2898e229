import { anyPattern } from '../../../../common/any-pattern.ts';
import { faultInFile } from '../declared/faults.ts';
import { defineFileCause, type ProjectView, type Verdict } from '../define.ts';
import { whyInverted } from './promql/inverted.ts';

const alert = (name: string, expr: string, severity = 'critical') => `groups:
  - name: redis
    rules:
      - alert: ${name}
        expr: ${expr}
        labels:
          severity: ${severity}
`;

export default defineFileCause({
  code: 'monitoring/rule-inverted',
  title: 'An alert fires while Redis is healthy',
  meaning: 'The alert is always on, so people mute it. When Redis is really down, it goes silent.',
  detection:
    'The PromQL expression has a comparison that is true for a healthy Redis. Heartbeats, recovery notices ' +
    'and rules of severity `info` are ignored.',
  advice: 'Reverse the comparison, and test it: `promtool test rules`.',
  source: 'prometheus.io, querying; metrics of redis_exporter',
  inFiles: inverted,
  examples: {
    bad: [
      {
        name: 'an alert for a server that is down fires while it is up',
        files: { 'rules.yml': alert('RedisDown', 'redis_up == 1') },
        at: 'rules.yml:5',
      },
      {
        name: 'an alert on a high hit rate',
        files: { 'rules.yml': alert('LowHitRate', 'redis_hit_rate > 0.8', 'warning') },
        at: 'rules.yml:5',
      },
    ],
    good: [
      {
        name: 'an alert that fires when the server is down',
        files: { 'rules.yml': alert('RedisDown', 'redis_up == 0') },
      },
      { name: 'a notice that Redis is back', files: { 'rules.yml': alert('RedisRecovered', 'redis_up == 1') } },
      { name: 'a heartbeat', files: { 'rules.yml': alert('Watchdog', 'redis_up == 1', 'none') } },
    ],
  },
});

/** Alerts that are meant to fire while all is healthy. */
const intended = anyPattern(
  /watchdog|dead_?man|heartbeat|always|recover|resolved|restored/i,
  /back_?(up|online)|(is|has_?come)_?up$|_?healthy$|^\w*up$|test/i,
);
const quiet = /^(none|info|informational|debug|ok|page_none|heartbeat)$/i;

/** Only what the expression shows for certain. */
function inverted(project: ProjectView): Verdict {
  const rules = project.objects('prometheus-rules').flatMap(({ data }) => data.rules);
  return rules.map(({ alert, expr, labels, exprPlace, place }): Verdict => {
    if (alert === null || intended.test(alert) || quiet.test(labels.severity ?? '')) return null;
    const why = whyInverted(expr);
    return why === null
      ? null
      : faultInFile({
          which: alert,
          summary: `The alert ${alert} fires while Redis is healthy: ${why}.`,
          fix: 'Reverse the comparison',
          places: [exprPlace, place],
        });
  });
}
