import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { can, capabilities, eventually, freePort, type Server, startServer, World } from '../../../../testbed/index.ts';
import { startAlertmanager } from '../../src/stack/render/alertmanager/running.fixture.ts';
import alert from '../../src/verify/checks/observability/alert.ts';
import metrics from '../../src/verify/checks/observability/metrics.ts';
import { subjectAt } from './subject.ts';

const world = new World();
afterAll(() => world.end());
const url = (port: number) => `http://127.0.0.1:${port}`;

/** What is on call: alerts arrive here, and are read by their text. */
const received: string[] = [];
let redis: Server;
let other: Server;
let prometheus = '';
let alertmanager = '';

describe.skipIf(!can('monitoring') && !process.env.CI)(`real monitoring (${capabilities.monitoring.how})`, () => {
  beforeAll(async () => {
    redis = await startServer(world);
    other = await startServer(world);
    const [exporter, manager, own, pager] = [await freePort(), await freePort(), await freePort(), await freePort()];
    const server = createServer(async (request, response) => {
      received.push(await text(request));
      response.end();
    });
    await new Promise<void>((done) => server.listen(pager, '127.0.0.1', done));
    world.defer(() => void server.close());
    world.spawn('prometheus-redis-exporter', [
      `--web.listen-address=127.0.0.1:${exporter}`,
      `--redis.addr=redis://127.0.0.1:${redis.port}`,
    ]);
    const file = (name: string, content: string) => {
      writeFileSync(join(world.folder, name), content);
      return join(world.folder, name);
    };
    const routes = file(
      'alertmanager.yml',
      'route: { receiver: nobody, group_by: [alertname], group_wait: 0s, ' +
        'routes: [{ receiver: pager, matchers: ["team=shop"] }, ' +
        '{ receiver: broken, matchers: ["team=old"] }] }\n' +
        `receivers: [{ name: nobody }, { name: pager, webhook_configs: [{ url: "${url(pager)}" }] }, ` +
        '{ name: broken, webhook_configs: [{ url: "http://127.0.0.1:9" }] }]\n',
    );
    world.spawn('prometheus-alertmanager', [
      `--config.file=${routes}`,
      `--storage.path=${join(world.folder, 'alerts')}`,
      `--web.listen-address=127.0.0.1:${manager}`,
      '--cluster.listen-address=',
    ]);
    file('rules.yml', 'groups: [{ name: redis, rules: [{ alert: RedisDown, expr: redis_up == 0 }] }]\n');
    const scrapes = file(
      'prometheus.yml',
      `global: { scrape_interval: 250ms, scrape_timeout: 250ms }\nrule_files: [rules.yml]\n` +
        `alerting: { alertmanagers: [{ static_configs: [{ targets: ["127.0.0.1:${manager}"] }] }] }\n` +
        `scrape_configs: [{ job_name: redis, static_configs: [{ targets: ["127.0.0.1:${exporter}"] }] }]\n`,
    );
    world.spawn('prometheus', [
      `--config.file=${scrapes}`,
      `--storage.tsdb.path=${join(world.folder, 'series')}`,
      `--web.listen-address=127.0.0.1:${own}`,
    ]);
    prometheus = url(own);
    alertmanager = url(manager);
    for (const service of [prometheus, alertmanager])
      await eventually(`${service} is ready`, async () => (await fetch(`${service}/-/ready`)).ok);
  });

  const of = (server: Server, settings = {}) =>
    subjectAt(`redis://127.0.0.1:${server.port}`, { settings: { prometheus, ...settings } });

  test('metrics have to be those of this server, and new', async () => {
    const { summary, servers } = await metrics.run(of(redis));
    expect(summary).toMatch(/^Prometheus shows the commands of redis:.* after [\d.]+ m?s\.$/);
    expect(servers).toMatchObject([{ commands: expect.any(Number) }]);
    await expect(metrics.run(of(other, { metricsWithin: '1s' }))).rejects.toThrow('Prometheus has no metrics of');
  });

  test('an alert that Prometheus knows reaches the pager', async () => {
    const { summary } = await alert.run(of(redis, { alert: { labels: { team: 'shop' }, within: '20s' } }));
    expect(summary).toMatch(/^Alertmanager delivered a test alert by webhook after/);
    expect(received.join('\n')).toContain('This is a test by `rediscue verify`. Nothing is wrong.');
    const open = (await (await fetch(`${alertmanager}/api/v2/alerts`)).json()) as unknown[];
    expect(open).toEqual([]);
  });

  test('an alert that leads to nobody is silent, whatever its service says', async () => {
    const silent = alert.run(of(redis, { alert: { within: '1s' } }));
    await expect(silent).rejects.toMatchObject({
      message: 'Alertmanager got a test alert, but told nobody within 1 s.',
      hint: expect.stringContaining('the receiver `nobody`'),
    });
    const broken = alert.run(of(redis, { alert: { labels: { team: 'old' }, within: '10s' } }));
    await expect(broken).rejects.toThrow("Alertmanager can't deliver alerts by webhook.");
  });

  test("the project's own command decides whether it arrived", async () => {
    const settings = (arrived: string) => ({ alert: { labels: { team: 'shop' }, within: '2s', arrived } });
    const { summary } = await alert.run(of(redis, settings('test -n "$REDISCUE_ALERT"')));
    expect(summary).toMatch(/ It arrived [\d.]+ m?s later\.$/);
    await expect(alert.run(of(redis, settings('false')))).rejects.toThrow('But it never arrived, says `false`.');
  });

  test('the test alert arrives through the Alertmanager of `rediscue render`', async () => {
    await using own = new World();
    const { address, sent } = await startAlertmanager(own);
    const settings = { alert: { alertmanager: `http://${address}` } };
    await alert.run(subjectAt(`redis://127.0.0.1:${redis.port}`, { settings }));
    expect(sent[0]).toContain('Test of Redis alerts');
  });
});

test('without an address, the settings that are missing are named', async () => {
  const subject = subjectAt('redis://127.0.0.1:1');
  await expect((async () => metrics.run(subject))()).rejects.toMatchObject({
    hint: expect.stringContaining('`verify.prometheus`'),
  });
});
