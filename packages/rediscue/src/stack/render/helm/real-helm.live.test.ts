import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { pathWithHelm } from '../../../../../../testbed/helm.ts';
import { type KubernetesObject, objectsOf } from '../../../../../../testbed/kubernetes/objects.ts';
import { faultsOf } from '../../../../../../testbed/kubernetes/strict.ts';
import { deploymentOf } from '../deployment-of.ts';
import { planFiles } from '../write/plan.ts';
import { writeFiles } from '../write/write.ts';
import { helm } from './index.ts';

const program = pathWithHelm
  .split(delimiter)
  .map((each) => join(each, 'helm'))
  .find((each) => existsSync(each));

const folder = mkdtempSync(join(tmpdir(), 'rediscue-real-helm-'));
const [chart, app] = [join(folder, 'chart'), join(folder, 'shop')];
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function template(path: string, values: object = {}): KubernetesObject[] {
  const options = { input: JSON.stringify(values), encoding: 'utf8', stdio: 'pipe' } as const;
  return objectsOf(execFileSync(program as string, ['template', 'shop', path, '--values', '-'], options));
}

const sets = (objects: readonly KubernetesObject[]) => objects.filter(({ kind }) => kind === 'StatefulSet');
const names = (objects: readonly KubernetesObject[]) => sets(objects).map(({ metadata }) => metadata.name);
const servers = (objects: readonly KubernetesObject[]) =>
  sets(objects).find(({ metadata }) => metadata.name === 'shop');

describe.skipIf(program === undefined)('with Helm, which `npm run kubernetes` installs', () => {
  beforeAll(async () => {
    await writeFiles(folder, await planFiles(folder, helm.render(deploymentOf({})).files));
    mkdirSync(app);
    cpSync(chart, join(app, 'charts/redis'), { recursive: true });
    const dependencies = [{ name: 'redis', version: '*', condition: 'redis.enabled' }];
    const description = { apiVersion: 'v2', name: 'shop', version: '1.0.0', dependencies };
    writeFileSync(join(app, 'Chart.yaml'), JSON.stringify(description));
  });

  test("a dependency has names of its own, and its network policy doesn't select the app's pods", () => {
    const objects = template(app, { redis: { enabled: true } });
    expect(names(objects).toSorted()).toEqual(['shop-redis', 'shop-redis-sentinel']);
    expect(JSON.stringify(objects)).not.toContain('"app.kubernetes.io/instance":"shop"');
    expect(template(app, { redis: { enabled: false } })).toEqual([]);
    expect(names(template(app, { redis: { useReleaseName: true } }))).toContain('shop');
  });

  test('values reach the pods', async () => {
    const nodeAffinity = { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1, preference: {} }] };
    const placed = { imagePullSecrets: [{ name: 'registry' }], priorityClassName: 'high' };
    const objects = template(chart, {
      ...placed,
      resources: { limits: { cpu: null, memory: '4Gi' } },
      podAnnotations: { team: 'a "b"' },
      podSecurityContext: { runAsUser: 2000, fsGroup: null },
      affinity: { nodeAffinity },
    });
    expect((await Promise.all(objects.map(faultsOf))).flat()).toEqual([]);
    expect(servers(objects)?.spec).toMatchObject({
      template: {
        metadata: { annotations: { team: 'a "b"', 'checksum/configuration': expect.stringMatching(/^\w{64}$/) } },
        spec: {
          ...placed,
          securityContext: { runAsUser: 2000, runAsNonRoot: true },
          affinity: { nodeAffinity, podAntiAffinity: expect.anything() },
          containers: [{ resources: { requests: { cpu: '500m' }, limits: { memory: '4Gi' } } }],
        },
      },
    });
    expect(JSON.stringify(servers(objects))).not.toMatch(/"fsGroup"|1000m|RELEASE_NAME_/);
  });

  test('a memory limit that is too low for maxmemory is refused', () => {
    expect(() => template(chart, { resources: { limits: { memory: '1024Mi' } } })).toThrow(/maxmemory is set for 2Gi/);
  });

  test('with the values of an older chart, as after --reuse-values, the pods keep their user and resources', () => {
    const older = join(folder, 'older');
    cpSync(chart, older, { recursive: true });
    const { image, storage } = parse(readFileSync(join(chart, 'values.yaml'), 'utf8'));
    writeFileSync(join(older, 'values.yaml'), JSON.stringify({ image, storage }));
    expect(servers(template(older))?.spec).toMatchObject({
      template: {
        spec: { securityContext: { runAsUser: 999 }, containers: [{ resources: { limits: { memory: '2Gi' } } }] },
      },
    });
  });
});

test('a chart that replaces an older one keeps the name of the release as a dependency', () => {
  const valuesAfter = (earlier: string | null) =>
    helm
      .render(deploymentOf({}), (path) => (path === 'chart/values.yaml' ? earlier : null))
      .files.find(({ path }) => path === 'chart/values.yaml')?.text ?? '';
  expect(valuesAfter(valuesAfter(null))).toContain('useReleaseName: false');
  expect(valuesAfter(valuesAfter('image: redis:8.0\n'))).toContain('useReleaseName: true');
});
