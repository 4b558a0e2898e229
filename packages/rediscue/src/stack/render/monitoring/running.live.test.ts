import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Dashboard, Panel } from '@grafana/schema';
import { describe, expect, test } from 'vitest';
import {
  Authority,
  can,
  capabilities,
  eventually,
  freePort,
  type Listener,
  listenHttp,
  patientSentinels,
  startCluster,
  startSentinels,
  startServer,
  tlsOnly,
  World,
} from '../../../../../../testbed/index.ts';
import { alertRules, metrics, metricsOf } from '../../../diagnose/judge/causes/alerts/index.ts';
import { rightsOf } from '../../files/users.ts';
import { deploymentOf } from '../deployment-of.ts';
import { prometheusFiles } from '../prometheus/index.ts';
import { promqlOf } from '../prometheus/promql.ts';
import { applicationMetrics, newerMetrics } from './application.fixture.ts';
import { monitoringContainers, monitoringFiles } from './index.ts';
import { type Replacements, runHere, writeRendered } from './local.fixture.ts';

/** Queries that only return data while something is wrong. */
const silent = /^ALERTS\{|offset 1m|redis_client_fault_since_timestamp_seconds/;

describe.skipIf(!can('monitoring') && !process.env.CI)(
  `the rendered monitoring, running (${capabilities.monitoring.how})`,
  () => {
    test('every rule and every panel has data, and a group without a primary is one message', async () => {
      await using world = new World();
      const deployment = deploymentOf({ deploy: { applications: ['shop.internal:9464'] } });
      const containers = Object.fromEntries(monitoringContainers(deployment).map((each) => [each.name, each]));
      const container = (name: string) => containers[name] ?? expect.fail(`no container is called ${name}`);

      // A primary, its replica and a Sentinel, with a cluster node as the second replica.
      const password = world.secret();
      const as = (kind: 'node' | 'sentinel') => ({
        user: `metrics on >${password} ${rightsOf(kind, [7, 0], 'replicated').find(([name]) => name === 'metrics')?.[1]}`,
      });
      const config = { ...as('node'), maxmemory: '500mb', appendonly: 'yes' };
      const group = await startSentinels(world, {
        sentinels: 1,
        quorum: 1,
        primary: { config },
        replica: { config },
        sentinel: { config: as('sentinel') },
        lines: patientSentinels,
      });
      const cluster = await startCluster(world, { primaries: 1, config });
      const [replica, sentinel, node] = [group.replicas[0], group.sentinels[0], cluster.nodes[0]].map(
        (each) => each ?? expect.fail('it was not started'),
      );
      if (!replica || !sentinel || !node) return;

      mkdirSync(join(world.folder, 'secrets'));
      writeFileSync(join(world.folder, 'secrets/metrics'), `${password}\n`);
      const exporter = await runHere(world, container('redis-exporter'), {
        program: 'sh',
        listen: 'REDIS_EXPORTER_WEB_LISTEN_ADDRESS',
        paths: {
          '/run/secrets': join(world.folder, 'secrets'),
          '/redis_exporter': '/usr/bin/prometheus-redis-exporter',
        },
        ready: '/metrics',
      });
      const host = await runHere(world, container('host-exporter'), {
        program: 'prometheus-node-exporter',
        listen: '--web.listen-address',
        paths: { '=/host': '=/' },
        ready: '/',
      });

      const sent: { path: string; body: string }[] = [];
      const channel = await listenHttp(world, (path, body) => {
        sent.push({ path, body });
        return { status: 200, body: 'ok' };
      });
      const withMore = (address: string, more: () => string) =>
        listenHttp(world, async (path) => ({
          status: 200,
          body: `${await (await fetch(`http://${address}${path}`)).text()}${more()}`,
        }));
      const at = ({ host, port }: Listener) => `${host}:${port}`;
      const application = at(await listenHttp(world, () => ({ status: 200, body: applicationMetrics() })));

      const alertmanagerFolder = join(world.folder, 'alertmanager');
      const shorter: Replacements = {
        'group_wait: 5s': 'group_wait: 1s',
        'for: 10s': 'for: 4s',
        'interval: 5s': 'interval: 2s',
        'timeout: 4s': 'timeout: 2s',
      };
      writeRendered(world.folder, monitoringFiles(deployment), {
        ...shorter,
        '/run/secrets': join(world.folder, 'secrets'),
      });
      for (const kind of ['page', 'ticket'])
        writeFileSync(join(world.folder, `secrets/alerts-${kind}`), `http://${at(channel)}/${kind}`);
      const alertmanager = await runHere(world, container('alertmanager'), {
        program: 'prometheus-alertmanager',
        listen: '--web.listen-address',
        paths: {
          '/etc/alertmanager': alertmanagerFolder,
          '=/alertmanager': `=${join(world.folder, 'alertmanager-data')}`,
        },
        ready: '/-/ready',
      });
      const addresses: Replacements = {
        'redis-1:6379': `127.0.0.1:${group.primary.port}`,
        'redis-2:6380': `127.0.0.1:${replica.port}`,
        'redis-3:6381': `127.0.0.1:${node.port}`,
        'redis-sentinel-1:26379': `127.0.0.1:${sentinel.port}`,
        'redis-sentinel-2:26380': `127.0.0.1:${sentinel.port}`,
        'redis-sentinel-3:26381': `127.0.0.1:${sentinel.port}`,
        'redis-exporter:9121': at(await withMore(exporter, newerMetrics.server)),
        'host-exporter:9100': at(await withMore(host, newerMetrics.host)),
        'alertmanager:9093': alertmanager,
        'shop.internal:9464': application,
        // Containers that cannot run here.
        'localhost:9090': application,
        'grafana:3000': application,
        'loki:3100': application,
        'jaeger:8888': application,
      };
      writeRendered(world.folder, prometheusFiles(deployment), { ...shorter, ...addresses });
      const prometheus = await runHere(world, container('prometheus'), {
        program: 'prometheus',
        listen: '--web.listen-address',
        paths: {
          '/etc/prometheus': join(world.folder, 'prometheus'),
          '=/prometheus': `=${join(world.folder, 'prometheus-data')}`,
        },
        ready: '/-/ready',
      });
      const ask = async (query: string): Promise<{ metric: Record<string, string> }[]> => {
        const answer = (await (
          await fetch(`http://${prometheus}/api/v1/query`, { method: 'POST', body: new URLSearchParams({ query }) })
        ).json()) as {
          error?: string;
          data?: { result: { metric: Record<string, string> }[] };
        };
        return answer.data?.result ?? expect.fail(`${query}: ${answer.error}`);
      };

      // Create some load: ratios of zero are no number.
      const client = await group.primary.client();
      await client.call('CONFIG', 'SET', 'min-replicas-to-write', '9');
      await expect(client.call('SET', 'refused', '')).rejects.toThrow('NOREPLICAS');
      await client.call('CONFIG', 'SET', 'min-replicas-to-write', '0');
      let turn = 0;
      const use = async () => {
        turn += 1;
        await client.call('SET', `key:${turn}`, 'x'.repeat(10_000));
        // The hit rate is only shown from 10 reads a second, over five minutes.
        await client.call('MGET', ...Array<string>(2000).fill(`key:${turn}`));
        await client.call('GET', 'missing');
      };
      const dashboards = ['redis', 'applications'].map(
        (name) => JSON.parse(readFileSync(join(world.folder, `grafana/dashboards/${name}.json`), 'utf8')) as Dashboard,
      );
      const panels = dashboards
        .flatMap((each) => each.panels ?? [])
        .filter((panel): panel is Panel => panel.datasource?.uid === 'prometheus');
      const queries = [
        ...panels.flatMap(({ targets = [] }) => targets.map(({ expr }) => String(expr).replace('$server', '.*'))),
        ...dashboards.flatMap(({ annotations }) =>
          (annotations?.list ?? []).map((each) => String((each as { expr?: string }).expr)),
        ),
        // Certificates are only checked with TLS, and only the agent knows the limits of containers.
        ...Object.values(alertRules)
          .flat()
          .filter(({ measure }) =>
            metricsOf(measure).every((name) => !['certificate', 'diagnosis'].includes(metrics[name].source)),
          )
          .map(({ measure, about }) => promqlOf(measure, about)),
      ];
      expect(queries.length).toBeGreaterThan(70);
      const open = new Set(queries);
      await eventually(
        'every query has an answer',
        async () => {
          await use();
          for (const query of open) if ((await ask(query)).length > 0 || silent.test(query)) open.delete(query);
          return open.size === 0 || Promise.reject(new Error([...open].join('\n')));
        },
        { everyMs: 1000, withinMs: 120_000 },
      );
      await eventually('all targets answer', async () => (await ask('up == 0')).length === 0);
      // A machine that runs all tests at once may block a server for a while.
      expect(await ask('ALERTS{group="redis", alertstate="firing", alertname!~"RedisForkSlow|RedisDiskSlow"}')).toEqual(
        [],
      );
      // The exporter's user has every right that the exporter needs.
      for (const each of [group.primary, sentinel]) expect(await each.call('ACL', 'LOG')).toEqual([]);

      client.close();
      const ended = [group.primary, replica, node].map((each) => each.stop('SIGKILL'));
      await Promise.all(ended);
      await eventually('the message is there', () => sent.length > 0);
      expect(sent.map(({ path }) => path)).toEqual(['/page']);
      expect(sent[0]?.body).toContain('write to redis');
      expect(sent[0]?.body).toContain('rediscue explain sentinel/primary-down');
      expect((await ask('ALERTS{alertstate="firing"}')).map(({ metric }) => metric.alertname)).toContain(
        'RedisUnavailable',
      );
    });
    test('servers with TLS are asked, and the end of their certificate is known', async () => {
      await using world = new World();
      const deployment = deploymentOf({ tls: true });
      const container = (name: string) =>
        monitoringContainers(deployment).find((each) => each.name === name) ??
        expect.fail(`no container is called ${name}`);
      const authority = new Authority(world);
      const password = world.secret();
      const [port, expiredPort] = [await freePort(), await freePort()];
      const user = `metrics on >${password} ${rightsOf('node', [7, 0], 'replicated').find(([name]) => name === 'metrics')?.[1]}`;
      await startServer(world, {
        port,
        tls: true,
        config: { ...tlsOnly(port, authority, authority.issue('redis'), 'optional'), user },
        login: { tls: { ca: authority.certificate } },
      });
      // Clients no longer accept its certificate. Monitoring has to show that too.
      const expired = authority.issue('expired', { fromDays: -10, toDays: -1 });
      const other = await startServer(world, {
        port: expiredPort,
        tls: true,
        config: tlsOnly(expiredPort, authority, expired, 'optional'),
        ready: false,
      });
      await other.logs('Ready to accept connections');
      writeRendered(world.folder, monitoringFiles(deployment));
      const certificates = await runHere(world, container('certificate-exporter'), {
        program: 'prometheus-blackbox-exporter',
        listen: '--web.listen-address',
        paths: { '/etc': join(world.folder, 'monitoring') },
        ready: '/-/healthy',
      });
      const probed = await (
        await fetch(`http://${certificates}/probe?module=certificate&target=127.0.0.1:${expiredPort}`)
      ).text();
      const end = Number(/^probe_ssl_earliest_cert_expiry (\S+)/m.exec(probed)?.[1]);
      expect(end).toBeLessThan(Date.now() / 1000);
      expect(end).toBeGreaterThan(Date.now() / 1000 - 3 * 86_400);

      writeFileSync(join(world.folder, 'secrets/metrics'), password);
      const exporter = await runHere(world, container('redis-exporter'), {
        program: 'sh',
        listen: 'REDIS_EXPORTER_WEB_LISTEN_ADDRESS',
        paths: {
          '/run/secrets': join(world.folder, 'secrets'),
          '/run/tls/ca.crt': authority.certificate,
          '/redis_exporter': '/usr/bin/prometheus-redis-exporter',
        },
        ready: '/metrics',
      });
      expect(await (await fetch(`http://${exporter}/scrape?target=rediss://127.0.0.1:${port}`)).text()).toContain(
        '\nredis_up 1\n',
      );
    });
  },
);
