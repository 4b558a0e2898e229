import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { listenHttp, type World } from '../../../../../testbed/index.ts';
import { metrics, probeSeconds } from '../../../src/diagnose/judge/causes/alerts/index.ts';
import { deploymentOf } from '../../../src/stack/render/deployment-of.ts';
import { monitoringContainers, monitoringFiles } from '../../../src/stack/render/monitoring/index.ts';
import { runHere, writeRendered } from '../../../src/stack/render/monitoring/local.fixture.ts';
import { prometheusFiles } from '../../../src/stack/render/prometheus/index.ts';
import type { ManagedStack } from '../managed-stack.ts';

interface Series {
  metric: Record<string, string>;
  value: [number, string];
  values: [number, string][];
}

const deployment = deploymentOf({ deploy: { alerts: { page: 'webhook', ticket: 'webhook' } } });
const container = (name: string) =>
  monitoringContainers(deployment).find((each) => each.name === name) ?? assert.fail(`no container is called ${name}`);

/** The rendered exporter, Prometheus and Alertmanager for a local stack. Only addresses and paths are changed. */
export async function startMonitoring(world: World, stack: ManagedStack, exporterProgram: string) {
  /** Such as `/page firing RedisUnavailable`. */
  const messages: string[] = [];
  const hook = await listenHttp(world, (path, body) => {
    const { alerts } = JSON.parse(body) as { alerts: { status: string; labels: { alertname: string } }[] };
    messages.push(...alerts.map(({ status, labels }) => `${path} ${status} ${labels.alertname}`));
    return { status: 200, body: 'ok' };
  });
  writeRendered(world.folder, monitoringFiles(deployment), {
    // The Alertmanager of Debian 12 can't read this URL from a file.
    'url_file: /run/secrets/alerts-': `url: http://127.0.0.1:${hook.port}/`,
  });
  writeFileSync(join(world.folder, 'secrets/metrics'), `${stack.login('metrics').password}\n`);
  const exporter = await runHere(world, container('redis-exporter'), {
    program: 'sh',
    listen: 'REDIS_EXPORTER_WEB_LISTEN_ADDRESS',
    paths: { '/run/secrets': join(world.folder, 'secrets'), '/redis_exporter': exporterProgram },
    ready: '/health',
  });
  const start = (name: string, program: string) =>
    runHere(world, container(name), {
      program,
      listen: '--web.listen-address',
      paths: { [`/etc/${name}`]: join(world.folder, name), [`=/${name}`]: `=${join(world.folder, `${name}-data`)}` },
      ready: '/-/ready',
    });
  const { nodes, sentinels } = await stack.status();
  const empty = await listenHttp(world, () => ({ status: 200, body: '' }));
  const others = ['host-exporter:9100', 'localhost:9090', 'grafana:3000', 'loki:3100', 'jaeger:8888'];
  writeRendered(world.folder, prometheusFiles(deployment), {
    ...Object.fromEntries([
      ...nodes.map(({ port }, index) => [`redis-${index + 1}:${6379 + index}`, `127.0.0.1:${port}`]),
      ...sentinels.map(({ port }, index) => [`redis-sentinel-${index + 1}:${26_379 + index}`, `127.0.0.1:${port}`]),
      ...others.map((address) => [address, `127.0.0.1:${empty.port}`]),
    ]),
    'redis-exporter:9121': exporter,
    'alertmanager:9093': await start('alertmanager', 'prometheus-alertmanager'),
  });
  const prometheus = await start('prometheus', 'prometheus');

  async function request(path: string, parameters: Record<string, string>): Promise<Series[]> {
    const response = await fetch(`http://${prometheus}/api/v1/${path}?${new URLSearchParams(parameters)}`);
    if (!response.ok) throw new Error(`${parameters.query}: ${await response.text()}`);
    return ((await response.json()) as { data: { result: Series[] } }).data.result;
  }

  /** What the rules read of servers and Sentinels. Times are in seconds. */
  async function history(from: number, to: number): Promise<Record<string, string>> {
    const query = `{__name__=~"${Object.keys(metrics).join('|')}", job=~"redis|sentinel"}`;
    const found = await request('query_range', { query, start: `${from}`, end: `${to}`, step: `${probeSeconds}` });
    const times = Array.from({ length: (to - from) / probeSeconds + 1 }, (_, index) => from + index * probeSeconds);
    return Object.fromEntries(
      found.map(({ metric: { __name__: name, os: _, ...labels }, values }) => {
        const byTime = new Map(values);
        const pairs = Object.entries(labels).map(([label, value]) => `${label}=${JSON.stringify(value)}`);
        return [`${name}{${pairs.join(',')}}`, shortened(times.map((time) => byTime.get(time) ?? '_'))];
      }),
    );
  }

  return { messages, history, ask: (query: string) => request('query', { query }) };
}

/** For promtool, `7x2` is three sevens. A series that has ended is `stale` once, and then missing. */
const shortened = (values: readonly string[]): string =>
  values
    .join(' ')
    .replace(/(\d) _/g, '$1 stale')
    .replace(/(?<!\S)([\d.]+)(?: \1(?!\S))+/g, (run, value) => `${value}x${run.split(' ').length - 1}`)
    .replace(/( _)+$/, '');
