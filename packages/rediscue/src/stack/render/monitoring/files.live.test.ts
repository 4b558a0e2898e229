import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { can, capabilities, faultsAgainst, projectFolder, World } from '../../../../../../testbed/index.ts';
import { audit } from '../../../diagnose/audit.ts';
import { alertmanager } from '../alertmanager/index.ts';
import { compose } from '../compose/index.ts';
import { deploymentOf } from '../deployment-of.ts';
import type { RenderedFile } from '../format.ts';
import { grafana } from '../grafana/index.ts';
import { usersOf } from '../server/configuration.ts';
import { monitoringContainers, monitoringFiles } from './index.ts';

const deployment = deploymentOf({ tls: true, deploy: { applications: ['shop.internal:9464'] } });
const files = monitoringFiles(deployment);
const textOf = (path: string) =>
  files.find((each) => each.path === path)?.text ?? expect.fail(`${path} is not rendered`);

test.each([
  ['loki', 'monitoring/loki.yml', 'retention_period', 'retention_time'],
  ['fluent-bit', 'monitoring/fluent-bit.yml', 'drop_single_key', 'drop_single_keys'],
  ['jaeger', 'monitoring/jaeger.yml', 'trace_storage', 'trace_store'],
  ['grafana-provisioning', 'grafana/provisioning/datasources/datasources.yml', 'isDefault', 'default'],
  ['grafana-provisioning', 'grafana/provisioning/dashboards/provider.yml', 'allowUiUpdates', 'allowUIUpdates'],
] as const)('%s knows every field of %s, and not one that is misspelt', (program, path, field, misspelt) => {
  expect(faultsAgainst(program, parse(textOf(path)))).toEqual([]);
  expect(faultsAgainst(program, parse(textOf(path).replace(field, misspelt)))).toEqual([
    expect.stringContaining(`${misspelt} is unknown`),
  ]);
});

test.each([alertmanager, grafana, compose])('git ignores the secrets of $name', async (format) => {
  await using world = new World();
  const rendered = format.render(deploymentOf({ deploy: { monitoring: true } })).files;
  const cwd = projectFolder(world, Object.fromEntries(rendered.map(({ path, text }) => [path, text])));
  world.run('git', ['init', '-q'], { cwd });
  const added = world.run('git', ['ls-files', '--others', '--exclude-standard'], { cwd }).split('\n');
  expect(rendered.filter(({ secret, path }) => secret && added.includes(path))).toEqual([]);
});

test("Grafana doesn't update plugins on its read-only file system", () => {
  const container = monitoringContainers(deployment).find(({ name }) => name === 'grafana');
  expect(container?.environment).toMatchObject({ GF_PLUGINS_PREINSTALL_AUTO_UPDATE: 'false' });
});

test('Fluent Bit reads what was logged before its first start', () => {
  expect(parse(textOf('monitoring/fluent-bit.yml')).pipeline.inputs).toMatchObject([{ read_from_head: 'on' }]);
});

test('every file and secret that a container mounts is rendered', () => {
  const paths = files.map(({ path }) => path);
  const rendered = (source: string) => paths.some((path) => path === source || path.startsWith(`${source}/`));
  const mounted = monitoringContainers(deployment).flatMap(({ files: own, secrets = [] }) => [
    ...own.map(({ source }) => source),
    ...secrets.map((name) => `secrets/${name}`),
  ]);
  // Commands of the servers.
  expect(
    mounted.filter((source) => !rendered(source) && !['secrets/metrics', 'secrets/ca.crt'].includes(source)),
  ).toEqual([]);
});

test('the user of the exporter may read the log of commands, where a server has one', () => {
  const rights = (image: string) => usersOf('node', deploymentOf({ deploy: { image } }));
  expect(rights('valkey/valkey:8.1.4-alpine')).toContain('+commandlog|len');
  // Sentinels have no such command, and don't start with a right to it.
  for (const image of ['valkey/valkey:8.0.1-alpine', 'redis:8.2.3-alpine'])
    expect(rights(image)).not.toContain('commandlog');
});

test('there is no default password: each rendering has its own, only for Grafana', () => {
  const passwords = [files, monitoringFiles(deployment)].map(
    (each) => each.find(({ path }) => path === 'secrets/grafana-admin')?.text,
  );
  expect(new Set(passwords).size).toBe(2);
  const readable = files.filter(({ secret }) => !secret).map(({ text }) => text);
  expect(
    [...readable, JSON.stringify(monitoringContainers(deployment))].filter((text) =>
      text.includes(passwords[0] ?? 'none'),
    ),
  ).toEqual([]);
});

test.each([{}, { tls: true, deploy: { applications: ['shop.internal:9464'] } }, { topology: 'cluster' as const }])(
  'rediscue audit finds nothing in a stack with monitoring: %j',
  async (settings) => {
    await using world = new World();
    const { files: all } = compose.render(
      deploymentOf({ ...settings, deploy: { ...('deploy' in settings ? settings.deploy : {}), monitoring: true } }),
    );
    const project = projectFolder(world, Object.fromEntries(all.map(({ path, text }) => [path, text])));
    expect((await audit(project, {})).report.findings).toEqual([]);
  },
);

describe.skipIf(!can('monitoring') && !process.env.CI)(
  `what their own programs say (${capabilities.monitoring.how})`,
  () => {
    const check = (rendered: readonly RenderedFile[], command: string, ...args: string[]): string => {
      const world = new World();
      try {
        const folder = projectFolder(world, Object.fromEntries(rendered.map(({ path, text }) => [path, text])));
        return world.run(command, args, { cwd: folder });
      } finally {
        void world.end();
      }
    };
    const misspelt = (from: string, to: string) =>
      files.map((each) => ({ ...each, text: each.text.replace(from, to) }));

    test('promtool takes the configuration, and finds the rules in it', () => {
      const rules = Number(
        /SUCCESS: (\d+) rules found/.exec(
          check(files, 'promtool', 'check', 'config', 'prometheus/prometheus.yml'),
        )?.[1],
      );
      expect(rules).toBeGreaterThan(50);
      expect(() =>
        check(misspelt('static_configs', 'static_config'), 'promtool', 'check', 'config', 'prometheus/prometheus.yml'),
      ).toThrow('static_config');
      expect(() =>
        check(misspelt('sum by (', 'sum per ('), 'promtool', 'check', 'config', 'prometheus/prometheus.yml'),
      ).toThrow('parse error');
    });

    test('the exporter of certificates takes its configuration', () => {
      const args = ['--config.check', `--config.file=${join('monitoring', 'certificate-exporter.yml')}`];
      check(files, 'prometheus-blackbox-exporter', ...args);
      expect(() => check(misspelt('prober: tcp', 'probe: tcp'), 'prometheus-blackbox-exporter', ...args)).toThrow(
        'probe',
      );
    });
  },
);
