import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import {
  can,
  capabilities,
  eventually,
  freePort,
  type Server,
  startReplicated,
  startServer,
  World,
} from '../../../../../testbed/index.ts';
import { ownSamples } from '../metrics/agent-samples.ts';
import type { ScrapeTarget } from '../metrics/scrape-target.ts';
import { parseExposition } from '../metrics/series.fixture.ts';
import { probeOf } from '../probes/probe.fixture.ts';
import type { AgentServer } from './index.ts';
import { monitoringRoutes } from './monitoring-routes.ts';
import { ask, serverOf } from './server.fixture.ts';

/** An agent that watches these servers. */
async function agentFor(world: World, servers: readonly Server[]): Promise<AgentServer> {
  const watched = servers.map((server, index) => {
    const probe = probeOf(world, server, { limitMs: 10_000 });
    const names = [`127.0.0.1:${server.port}`, `server-${index}`];
    return { names, scrape: async () => (await probe.probe()).samples } satisfies ScrapeTarget;
  });
  const first = await Promise.all(
    watched.map(async ({ names, scrape }) => ({ labels: { instance: names[0] ?? '' }, samples: await scrape() })),
  );
  return serverOf(world, {
    routes: monitoringRoutes({
      all: () => [...first, { samples: ownSamples() }],
      targets: () => watched,
      notReady: () => null,
    }),
  });
}

test('a target is found as users of redis_exporter write it, and no other is asked', async () => {
  await using world = new World();
  const server = await startServer(world);
  const agent = await agentFor(world, [server]);
  const scrape = (target: string) => ask(agent, `/scrape?target=${encodeURIComponent(target)}`);
  const { port } = server;
  for (const target of [
    `redis://127.0.0.1:${port}`,
    `127.0.0.1:${port}`,
    `localhost:${port}`,
    `redis://user:pass@127.0.0.1:${port}/0`,
    `[::ffff:127.0.0.1]:${port}`,
    'server-0',
  ])
    expect((await scrape(target)).text, target).toContain('\nredis_up 1\n');
  for (const target of [`redis://:s3cret@127.0.0.1:${port + 1}`, 'server-1', '//', '127.0.0.1']) {
    const { status, code, text } = await scrape(target);
    expect([status, code]).toEqual([404, 'scrape/unknown-target']);
    expect(text).toContain(`It watches 127.0.0.1:${port}.`);
    expect(text).not.toContain('s3cret');
  }
  expect((await ask(agent, '/scrape')).code).toBe('scrape/no-target');
});

/**
 * What redis_exporter's own Grafana dashboards read of a server, and by which labels they split it beside `instance`.
 * Counters are read by how they grow.
 */
const shown: Readonly<Record<string, string>> = {
  redis_uptime_in_seconds: '',
  redis_connected_clients: '',
  redis_blocked_clients: '',
  redis_connected_slaves: '',
  redis_memory_used_bytes: '',
  redis_memory_used_rss_bytes: '',
  redis_memory_max_bytes: '',
  redis_db_keys: 'db',
  redis_db_keys_expiring: 'db',
  redis_master_last_io_seconds_ago: '',
  redis_commands_total: 'cmd',
  redis_commands_duration_seconds_total: 'cmd',
  redis_keyspace_hits_total: '',
  redis_keyspace_misses_total: '',
  redis_net_input_bytes_total: '',
  redis_net_output_bytes_total: '',
  redis_expired_keys_total: '',
  redis_evicted_keys_total: '',
};

describe.skipIf(!can('monitoring') && !process.env.CI)(`Prometheus (${capabilities.monitoring.how})`, () => {
  test('it scrapes the agent as it is, and as it scraped redis_exporter', async () => {
    await using world = new World();
    const { primary, replicas } = await startReplicated(world);
    const servers = [primary, ...replicas];
    const agent = await agentFor(world, servers);
    const listen = `127.0.0.1:${await freePort()}`;
    const scraped = servers.map(({ port }) => `"redis://127.0.0.1:${port}"`).join(', ');
    mkdirSync(join(world.folder, 'data'));
    writeFileSync(
      join(world.folder, 'prometheus.yml'),
      `global: { scrape_interval: 500ms }
scrape_configs:
  - job_name: agent
    honor_labels: true
    static_configs: [{ targets: ["127.0.0.1:${agent.port}"] }]
  - job_name: redis
    metrics_path: /scrape
    static_configs: [{ targets: [${scraped}] }]
    relabel_configs:
      - { source_labels: [__address__], target_label: __param_target }
      - { source_labels: [__param_target], target_label: instance }
      - { target_label: __address__, replacement: "127.0.0.1:${agent.port}" }
`,
    );
    world.spawn('prometheus', [
      ...[`--config.file=${join(world.folder, 'prometheus.yml')}`, `--storage.tsdb.path=${join(world.folder, 'data')}`],
      `--web.listen-address=${listen}`,
    ]);
    const query = async (expression: string) => {
      const answer = await fetch(`http://${listen}/api/v1/query?query=${encodeURIComponent(expression)}`);
      return ((await answer.json()) as { data: { result: { metric: Record<string, string> }[] } }).data.result;
    };
    await eventually('every target is up', async () => (await query('up == 1')).length === 3);
    expect((await query('redis_up{job="agent"}')).map(({ metric }) => metric.instance).sort()).toEqual(
      servers.map(({ port }) => `127.0.0.1:${port}`).sort(),
    );
    for (const [name, label] of Object.entries(shown)) {
      const selected = label === '' ? name : `${name}{${label}!=""}`;
      const read = name.endsWith('_total') ? `irate(${selected}[1m])` : selected;
      await eventually(
        `${read} has an answer both ways`,
        async () => (await query(`sum by (job) (${read})`)).length === 2,
      );
    }
    // It asks for OpenMetrics, where a wrong type would be an error.
    const accept = { accept: 'application/openmetrics-text;version=1.0.0' };
    const { text, headers } = await ask(agent, '/metrics', { headers: accept });
    expect(headers['content-type']).toContain('application/openmetrics-text');
    expect(parseExposition(text).length).toBeGreaterThan(200);
  });
});
