import type { Dashboard } from '@grafana/schema';
import { promqlOf } from '../prometheus/promql.ts';
import { chart, measuredBy, positioned, ruleChart, ruleOf } from './panel.ts';

/** The agent reads the metrics of apps for its own alerts, and doesn't pass them on. */
const scraped = (what: string): string => `Prometheus to scrape an app with ${what}`;
const requests = scraped("OpenTelemetry's HTTP metrics");
const library = (call: string): string => scraped(`${call} of @rediscue/client`);

const paymentSeconds = ruleOf('app-payment-slow').levels[0].limit;
const byRoute = '{{instance}} {{http_route}}';

/** A counter of failures has no series before the first one, and an idle app tries nothing. Both are 0 %. */
function failingShare(id: string): string {
  const { measure, about } = ruleOf(id);
  if (measure.kind !== 'ratio') throw new Error(`${id} measures no share`);
  const [part, whole] = [promqlOf(measure, about), promqlOf(measure.whole, about)];
  return `${part} or 0 * ${whole}`;
}

const cacheRate = (result: 'hits' | 'misses'): string => `sum by (type) (rate(cache_${result}_total[5m]))`;
/** Each of the two counters appears with its first count. */
const hits = `(${cacheRate('hits')} or 0 * ${cacheRate('misses')})`;
const misses = `(${cacheRate('misses')} or 0 * ${cacheRate('hits')})`;

/** Metrics of the applications. Only rendered when some are declared. */
export const applicationDashboard = (): Dashboard => ({
  uid: 'rediscue-applications',
  title: 'Applications and Redis',
  tags: ['redis'],
  editable: true,
  schemaVersion: 42,
  refresh: '30s',
  time: { from: 'now-3h', to: 'now' },
  graphTooltip: 1,
  panels: positioned([
    ruleChart('app-endpoint-slow', 'Time for a request', {
      expr: `${measuredBy('app-endpoint-slow')} or ${measuredBy('app-payment-slow')}`,
      legend: byRoute,
      description: `The line is the limit of the alert. Payments may take ${paymentSeconds} s.`,
      needs: requests,
    }),
    ruleChart('app-endpoint-fails', 'Requests that fail', {
      expr: failingShare('app-endpoint-fails'),
      legend: byRoute,
      needs: requests,
    }),
    ruleChart('app-circuit-open', 'Circuit breakers: 1 is open', {
      legend: '{{instance}} {{service}}',
      needs: library('protect()'),
    }),
    ruleChart('app-operations-slow', 'Time for an operation on Redis', { needs: library('metrics()') }),
    ruleChart('app-connections-fail', 'Connections to Redis that fail', {
      expr: failingShare('app-connections-fail'),
      needs: library('metrics()'),
    }),
    ruleChart('app-pool-nearly-used-up', 'Connections of the pool in use', { needs: library('countPool()') }),
    chart({
      title: 'Requests by model, per second',
      unit: 'reqps',
      queries: [{ expr: 'sum by (model) (rate(ai_requests_total[5m]))', legend: '{{model}}' }],
      needs: library('countAiRequest()'),
    }),
    chart({
      title: 'Cache hits by type',
      unit: 'percentunit',
      queries: [{ expr: `${hits} / (${hits} + ${misses} > 0)`, legend: '{{type}}' }],
      needs: library('createCache()'),
    }),
    ruleChart('app-connects-slowly', 'Time to connect to Redis', {
      needs: `${library('metrics()')}, and a new connection`,
    }),
  ]),
});
