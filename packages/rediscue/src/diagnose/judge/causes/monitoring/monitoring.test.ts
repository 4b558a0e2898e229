import { describe, expect, test } from 'vitest';
import { compose, found, project, prometheus } from './monitoring.fixture.ts';

describe('monitoring/target-missing', () => {
  test.each([
    [
      'an exporter that is not there',
      project(prometheus('redis-exporter:9121', 'node-exporter:9100')),
      'node-exporter:9100',
    ],
    ['its neighbour by localhost', project(prometheus('localhost:9121')), 'localhost:9121'],
    [
      'one of another project',
      {
        ...project(prometheus('other-exporter:9121')),
        'stale/docker-compose.yml': 'services:\n  other-exporter:\n    image: x\n',
      },
      'other-exporter:9121',
    ],
    [
      'what an exporter is asked about',
      project(
        'scrape_configs:\n  - job_name: redis\n    static_configs:\n      - targets: ["redis://redis-2:6379"]\n  ' +
          '  relabel_configs:\n      - target_label: __address__\n        replacement: redis-exporter:9121\n',
      ),
      'redis-2',
    ],
    [
      'the Alertmanager',
      project(
        'alerting:\n  alertmanagers:\n    - static_configs:\n        - targets: [alertmanager:9093]\n' +
          `${prometheus('redis-exporter:9121')}`,
      ),
      'alertmanager:9093',
    ],
    [
      'a folder that is mounted',
      project(
        prometheus('nobody:1', 'redis:1'),
        compose().replace('./prom/prometheus.yml:/etc/prometheus/prometheus.yml:ro', './prom:/etc/prometheus'),
      ),
      'nobody:1',
    ],
  ])('%s', async (_, texts, says) => {
    expect(await found(texts)).toEqual([expect.stringContaining(says)]);
    expect((await found(texts))[0]).toMatch(/^monitoring\/target-missing prom\/prometheus\.yml:\d+/);
  });
  test.each([
    ['all are there', project(prometheus('redis-exporter:9121', 'localhost:9090', 'redis:6379'))],
    [
      'a name with a domain, an address, the host',
      project(
        prometheus('redis-exporter.prod.internal:9121', '10.0.0.3:9121', 'host.docker.internal:9121', '[::1]:9090'),
      ),
    ],
    [
      "an alias, a container's name",
      project(
        prometheus('exp:1', 'cont:2'),
        compose(
          '  x:\n    image: x\n    container_name: cont\n    networks:\n      default:\n        aliases: [exp]\n',
        ),
      ),
    ],
    ["the host's network", project(prometheus('localhost:9121'), compose('', '    network_mode: host\n'))],
    [
      'an outer network',
      project(
        prometheus('elsewhere:9121'),
        `${compose('', '    networks: [shared]\n')}networks:\n  shared:\n    external: true\n`,
      ),
    ],
    ['names given by hand', project(prometheus('box:9121'), compose('', '    extra_hosts: ["box:10.0.0.7"]\n'))],
    ['nobody says who scrapes', { 'prom/prometheus.yml': prometheus('nobody:9121 ', 'redis:1') }],
    [
      'a service of a profile',
      project(
        prometheus('redis-exporter-2:9121'),
        compose('  redis-exporter-2:\n    image: x\n    profiles: [monitoring]\n'),
      ),
    ],
    [
      'found by others',
      project('scrape_configs:\n  - job_name: redis\n    dns_sd_configs:\n      - names: [nobody]\n'),
    ],
    ['a literal that is filled in at its start', project(prometheus('${REDIS_EXPORTER}:9121'))],
  ])('none: %s', async (_, texts) => {
    expect(await found(texts)).toEqual([]);
  });
});

describe('monitoring/dashboard-invalid', () => {
  const panel =
    '{"type": "timeseries", "title": "Memory", "gridPos": {}, "targets": [{"expr": "redis_memory_used_bytes", ' +
    '"refId": "A"}]}';
  const dashboard = (panels = panel, rest = '"title": "Redis", ') =>
    `{${rest}"schemaVersion": 39, "panels": [${panels}]}`;
  const grafana = (volumes: string) => `services:\n  grafana:\n    image: grafana/grafana:12\n    volumes:\n${volumes}`;
  const provider =
    'apiVersion: 1\nproviders:\n  - name: all\n    type: file\n    options:\n      path: /var/lib/grafana/dashboards\n';
  const whole = (content: string, sources = '') => ({
    'compose.yml': grafana(
      '      - ./g/provisioning:/etc/grafana/provisioning\n      - ./g/dashboards:/var/lib/grafana/dashboards\n',
    ),
    'g/provisioning/dashboards/all.yml': provider,
    'g/dashboards/redis.json': content,
    ...(sources === '' ? {} : { 'g/provisioning/datasources/p.yml': sources }),
  });
  const source = 'apiVersion: 1\ndatasources:\n  - name: Prometheus\n    type: prometheus\n    uid: prom\n';
  test.each([
    [
      'wrapped for the API',
      { 'grafana/redis.json': `{"dashboard": ${dashboard()}, "overwrite": true}` },
      'is wrapped in `dashboard`',
    ],
    [
      'a panel without a type',
      { 'grafana/redis.json': dashboard('{"title": "Memory", "targets": [{"expr": "redis_up"}]}') },
      'No panel',
    ],
    [
      'one of its panels',
      { 'grafana/redis.json': dashboard(`${panel}, ${panel.replace('"type": "timeseries", ', '')}`) },
      'The panel “Memory”',
    ],
    ['no JSON', { 'grafana/redis.json': `${dashboard().slice(0, -1)},, "x": redis` }, 'not valid JSON'],
    ['no title', whole(dashboard(panel, '')), 'no title'],
    [
      'an import by hand',
      whole(
        '{"__inputs": [{"name": "DS_PROM"}], ' +
          `${dashboard(panel.replace('"gridPos": {}', '"datasource": "${DS_PROM}"')).slice(1)}`,
      ),
      '${DS_PROM}',
    ],
    [
      'a datasource that is not there',
      whole(dashboard(panel.replace('"gridPos": {}', '"datasource": {"uid": "abc"}')), source),
      'abc',
    ],
    ['an empty query', whole(dashboard(panel.replace('redis_memory_used_bytes', ' '))), 'empty query'],
    [
      'no provider',
      {
        'compose.yml': grafana('      - ./g/dashboards:/var/lib/grafana/dashboards\n'),
        'g/dashboards/redis.json': dashboard(),
      },
      'no provider',
    ],
  ])('%s', async (_, texts, says) => {
    expect(await found(texts)).toEqual([expect.stringContaining(says)]);
    expect((await found(texts))[0]).toMatch(/^monitoring\/dashboard-invalid \S+\.json:\d+/);
  });
  test.each([
    ['nothing is wrong', whole(dashboard(panel.replace('"gridPos": {}', '"datasource": {"uid": "prom"}')), source)],
    [
      'a variable for the datasource',
      whole(dashboard(panel.replace('"gridPos": {}', '"datasource": {"uid": "${ds}"}')), source),
    ],
    [
      'an import that nothing loads from a file',
      {
        'redis.json':
          '{"__inputs": [{"name": "DS_PROM"}], ' +
          `${dashboard(panel.replace('"gridPos": {}', '"datasource": "${DS_PROM}"')).slice(1)}`,
      },
    ],
    [
      'wrapped, and handed to the API',
      { 'd.json': `{"dashboard": ${dashboard()}}`, 'load.sh': 'curl -d @d.json http://grafana/api/dashboards/db' },
    ],
    [
      'datasources without a uid',
      whole(
        dashboard(panel.replace('"gridPos": {}', '"datasource": {"uid": "abc"}')),
        source.replace('    uid: prom\n', ''),
      ),
    ],
    [
      'Grafana keeps its provisioning in a volume',
      {
        'compose.yml': `${grafana('      - prov:/etc/grafana/provisioning\n      - ./g/dashboards:/d\n')}volumes:\n  prov: {}\n`,
        'g/dashboards/redis.json': dashboard(),
      },
    ],
    ["a library's panel", { 'd.json': dashboard('{"libraryPanel": {"uid": "redis"}, "gridPos": {}}') }],
  ])('none: %s', async (_, texts) => {
    expect(await found(texts)).toEqual([]);
  });
});
