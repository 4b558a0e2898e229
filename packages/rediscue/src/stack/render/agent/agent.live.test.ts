import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { World } from '../../../../../../testbed/index.ts';
import { objectsIn } from '../../../../../../testbed/kubernetes/objects.ts';
import { faultsOf } from '../../../../../../testbed/kubernetes/strict.ts';
import { Settings, type StackSettings } from '../../../config/schema/index.ts';
import { audit } from '../../../diagnose/audit.ts';
import { compose } from '../compose/index.ts';
import { deploymentOf } from '../deployment-of.ts';
import type { Format } from '../format.ts';
import { helm } from '../helm/index.ts';
import { defaultImage } from '../images.ts';
import { kubernetes } from '../kubernetes/index.ts';
import { systemd } from '../systemd/index.ts';
import { planFiles } from '../write/plan.ts';
import { writeFiles } from '../write/write.ts';

const agent = { image: 'registry.example.com/rediscue:0.1.0', archive: true };
const filesOf = (format: Format, settings: StackSettings) => format.render(deploymentOf(settings)).files;
const textOf = (format: Format, settings: StackSettings, path: string) =>
  filesOf(format, settings).find((file) => file.path === path)?.text ?? '';

async function written(world: World, format: Format, settings: StackSettings): Promise<string> {
  const deployment = deploymentOf(settings);
  const certificates = (await format.certificates?.(deployment, () => null)) ?? [];
  await writeFiles(world.folder, await planFiles(world.folder, [...filesOf(format, settings), ...certificates]));
  return world.folder;
}

describe.each([kubernetes, helm, compose, systemd])('$name', (format) => {
  test('has no agent unless it is asked for', () => {
    expect(filesOf(format, {}).filter(({ path }) => path.includes('agent'))).toEqual([]);
  });

  test('our own audit finds nothing', async () => {
    await using world = new World();
    const { report } = await audit(await written(world, format, { deploy: { agent } }), {});
    expect(report.findings.filter(({ severity }) => severity !== 'info')).toEqual([]);
  });
});

test.each([kubernetes, helm, compose])('$name refuses an agent without an image', (format) => {
  expect(() => filesOf(format, { deploy: { agent: {} } })).toThrow(/needs an image/);
});

test("the agent's pod may connect, and its claim isn't selected with those of the servers", async () => {
  await using world = new World();
  const objects = objectsIn(await written(world, kubernetes, { tls: true, deploy: { agent } }));
  expect((await Promise.all(objects.map(faultsOf))).flat()).toEqual([]);
  const set = objects.find(({ kind, metadata }) => kind === 'StatefulSet' && metadata.name === 'redis-agent');
  expect(set?.spec).toMatchObject({
    selector: { matchLabels: { 'app.kubernetes.io/instance': 'redis-agent' } },
    template: {
      metadata: { labels: { 'redis-client': 'true' } },
      spec: { securityContext: { runAsNonRoot: true }, containers: [{ name: 'watch' }, { name: 'archive' }] },
    },
  });
});

test.each<[StackSettings, string]>([
  [{}, 'sentinel://redis-sentinel-1:26379,redis-sentinel-2:26380,redis-sentinel-3:26381/primary'],
  [{ topology: 'standalone', tls: true }, 'rediss://redis-1:6379'],
  [{ topology: 'cluster', replicas: 0 }, 'cluster://redis-1:6379,redis-2:6380,redis-3:6381'],
])('the agent of %j connects to %s', (settings, url) => {
  const { services } = parse(textOf(compose, { ...settings, deploy: { agent } }, 'compose.yaml'));
  expect(services['redis-agent'].environment.REDISCUE_STACK_URL).toBe(url);
});

test.each([
  [compose, 'REDISCUE_STACK_PROXY: redis-proxy:16379'],
  [systemd, 'REDISCUE_STACK_PROXY=10.0.0.1:16379,10.0.0.2:16379,10.0.0.3:16379'],
  [kubernetes, 'redis-proxy.$(NAMESPACE).svc:6379'],
  [helm, '-proxy.$(NAMESPACE).svc:6379'],
])('the agent gets the address of the proxy, and no second target: %#', (format, address) => {
  const hosts = format === systemd ? { hosts: ['10.0.0.1', '10.0.0.2', '10.0.0.3'] } : {};
  const textWith = (proxy: boolean) =>
    filesOf(format, { tls: true, deploy: { agent, proxy, ...hosts } })
      .map(({ text }) => text)
      .join('');
  expect(textWith(true)).toContain(address);
  expect(textWith(false)).not.toContain('REDISCUE_STACK_PROXY');
  const { targets = {} } = parse(textOf(compose, { deploy: { agent, proxy: true } }, 'agent/rediscue.yaml'));
  expect(Object.keys(targets)).toEqual(['stack']);
});

test("the user's schedule is added to the usual one, and a cache has none", () => {
  const settingsOf = (stack: StackSettings) => Settings.parse(parse(textOf(compose, stack, 'agent/rediscue.yaml')));
  const own = { ...agent, store: 's3://backups/redis', schedule: { backup: 'every 6h' } };
  expect(settingsOf({ deploy: { agent: own } })).toMatchObject({
    backup: { store: own.store },
    watch: { schedule: { backup: 'every 6h', verify: '03:00', prune: '04:00' } },
  });
  const cache = settingsOf({ cache: true, deploy: { agent: { image: agent.image } } });
  expect([cache.backup, cache.watch?.schedule]).toEqual([undefined, undefined]);
});

test('the Dockerfile is built on the default image of the servers', () => {
  const dockerfile = readFileSync(join(import.meta.dirname, '../../../../../../Dockerfile'), 'utf8');
  expect(dockerfile).toContain(`\nARG SERVER_IMAGE=${defaultImage}\n`);
});
