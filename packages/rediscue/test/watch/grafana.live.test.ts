import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Dashboard, Panel } from '@grafana/schema';
import { expect, test } from 'vitest';
import { can, capabilities, eventually, freePort, World } from '../../../../testbed/index.ts';
import { rediscue } from '../run.ts';
import { ManagedStack } from '../stack/managed-stack.ts';
import { AgentOfTest } from './agent.ts';

const library = pathToFileURL(join(import.meta.dirname, '../../../client/dist/index.js')).href;

/** It has never failed to connect, and its cache has the library's metrics only. */
const app = (port: number): string => `
import { createServer } from 'node:http';
import { createClient } from '${import.meta.resolve('@redis/client')}';
import { createCache, metrics, protect } from '${library}';
createServer(metrics()).listen(${port}, '127.0.0.1');
const redis = protect(createClient({ url: process.env.REDIS_URL }));
await redis.connect();
const cache = createCache(redis, { ttl: '5m' });
await redis.set('a', '1');
setInterval(() => Promise.all([cache.get('page', () => 1), redis.mGet(Array(500).fill('a'))]), 200);
`;

interface Series {
  metric: Record<string, string>;
  value: [number, string];
}

test.skipIf(!can('monitoring') && !process.env.CI)(
  `with the agent and the library, each panel has data or names what it needs (${capabilities.monitoring.how})`,
  async () => {
    await using world = new World();
    const file = (name: string) => join(world.folder, name);
    const [appPort, prometheusPort] = [await freePort(), await freePort()];
    writeFileSync(file('rediscue.yaml'), `watch:\n  applications: [http://127.0.0.1:${appPort}/metrics]\n`);
    const stack = await ManagedStack.up(world);
    const { primary, nodes } = await stack.status();
    const { username, password } = stack.login('app');
    writeFileSync(file('app.mjs'), app(appPort));
    const url = `redis://${username}:${password}@127.0.0.1:${primary?.port}`;
    world.spawn(process.execPath, [file('app.mjs')], { env: { REDIS_URL: url } });
    const agent = await AgentOfTest.start(world, world.folder);
    expect((await rediscue(world, ['render', 'prometheus', 'grafana'], { folder: world.folder })).status).toBe(0);

    // As docs/watch.md says, but faster.
    writeFileSync(
      file('prometheus.yml'),
      `global: { scrape_interval: 1s, evaluation_interval: 1s }
rule_files: [deploy/monitoring/prometheus/rules.yml]
scrape_configs:
  - job_name: rediscue
    honor_labels: true
    static_configs: [{ targets: ["${new URL(agent.loginUrl).host}"] }]
  - job_name: application
    static_configs: [{ targets: ["127.0.0.1:${appPort}"] }]
`,
    );
    world.spawn('prometheus', [
      ...[`--config.file=${file('prometheus.yml')}`, `--storage.tsdb.path=${file('data')}`],
      `--web.listen-address=127.0.0.1:${prometheusPort}`,
    ]);
    const dashboards = ['redis', 'applications'].map(
      (name) =>
        JSON.parse(readFileSync(file(`deploy/monitoring/grafana/dashboards/${name}.json`), 'utf8')) as Dashboard,
    );
    const panels = dashboards
      .flatMap((each) => each.panels ?? [])
      .filter((panel): panel is Panel => panel.datasource?.uid === 'prometheus');
    const ask = async (query: string): Promise<Series[]> => {
      const request = { method: 'POST', body: new URLSearchParams({ query }) };
      const response = await fetch(`http://127.0.0.1:${prometheusPort}/api/v1/query`, request);
      const { data, error } = (await response.json()) as { data?: { result: Series[] }; error?: string };
      return data?.result ?? expect.fail(`${query}: ${error}`);
    };
    const shown = async (title: string, server = '.*'): Promise<Series[]> => {
      const { targets = [] } = panels.find((panel) => panel.title === title) ?? expect.fail(title);
      return (await Promise.all(targets.map(({ expr }) => ask(String(expr).replace('$server', server))))).flat();
    };
    const instances = (series: readonly Series[]) => [...new Set(series.map(({ metric }) => metric.instance))].sort();

    const withoutSource = {
      'Free memory of the machine': 'node_exporter',
      'Free space of disks': 'node_exporter',
      'Time for a request': 'OpenTelemetry',
      'Requests that fail': 'OpenTelemetry',
      'Connections of the pool in use': 'countPool()',
      'Requests by model, per second': 'countAiRequest()',
      'Time to connect to Redis': 'a new connection',
      'Alerts now': 'None',
    };
    for (const [title, source] of Object.entries(withoutSource))
      expect(panels.find((panel) => panel.title === title)?.fieldConfig?.defaults.noValue, title).toContain(source);
    const open = new Set(panels.map(({ title = '' }) => title).filter((title) => !(title in withoutSource)));
    await eventually(
      'the other panels have data',
      async () => {
        for (const title of open) if ((await shown(title)).length > 0) open.delete(title);
        return open.size === 0 || Promise.reject(new Error([...open].join(', ')));
      },
      { everyMs: 1000, withinMs: 120_000 },
    );

    const servers = nodes.map(({ port }) => `127.0.0.1:${port}`).sort();
    expect((await shown('Connections to Redis that fail')).map(({ value }) => value[1])).toEqual(['0']);
    expect(instances(await shown('Reads that find their key'))).toEqual([`127.0.0.1:${primary?.port}`]);
    expect(instances(await shown('Errors and refused connections, per second'))).toEqual(servers);
    expect(instances(await shown('Memory by server', servers[1]))).toEqual([servers[1]]);
    const choice = /^query_result\((.+)\)$/.exec(String(dashboards[0]?.templating?.list?.[0]?.query))?.[1];
    expect(instances(await ask(String(choice)))).toEqual(servers);
  },
);
