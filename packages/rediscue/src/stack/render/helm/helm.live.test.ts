import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { chartObjects } from '../../../../../../testbed/kubernetes/chart.ts';
import { type KubernetesObject, objectsIn } from '../../../../../../testbed/kubernetes/objects.ts';
import { faultsOf } from '../../../../../../testbed/kubernetes/strict.ts';
import type { StackSettings } from '../../../config/schema/index.ts';
import { audit } from '../../../diagnose/audit.ts';
import { deploymentOf } from '../deployment-of.ts';
import type { Format } from '../format.ts';
import { kubernetes } from '../kubernetes/index.ts';
import { planFiles } from '../write/plan.ts';
import { writeFiles } from '../write/write.ts';
import { helm } from './index.ts';
import { valuesSchema } from './values.ts';

const folder = mkdtempSync(join(tmpdir(), 'rediscue-helm-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const settings: Readonly<Record<string, StackSettings>> = {
  default: {},
  'cert-manager, monitoring and another name': {
    tls: true,
    deploy: { name: 'shop', monitoring: true, operators: ['cert-manager', 'prometheus-operator'] },
  },
  proxy: { deploy: { proxy: true } },
  cache: { cache: true },
  standalone: { topology: 'standalone' },
  cluster: { topology: 'cluster' },
};

async function written(format: Format, name: string): Promise<string> {
  const out = join(folder, format.name, name.replaceAll(/\W+/g, '-'));
  await writeFiles(out, await planFiles(out, format.render(deploymentOf(settings[name] ?? {})).files));
  return out;
}

function selecting(labels: object): object | undefined {
  const pairs = Object.entries(labels).filter(([name]) => !/^app\.kubernetes\.io\/(name|managed-by)$/.test(name));
  return pairs.length === 0 ? undefined : Object.fromEntries(pairs);
}

/** Without intended differences: labels that only the manifests have, values that are not set, and the namespace. */
const compared = (objects: readonly KubernetesObject[]) =>
  objects
    .filter(({ kind }) => kind !== 'Secret')
    .map(({ metadata: { namespace: _, ...metadata }, ...rest }) =>
      JSON.parse(
        JSON.stringify({ metadata, ...rest }, (key, value) => {
          if (key === 'labels') return selecting(value);
          // All pods of the chart have one user.
          if (value === 59_000) return key === 'runAsUser' ? 999 : 1000;
          const isUnset = value === null || (typeof value === 'object' && Object.keys(value).length === 0);
          return key === 'annotations' || isUnset ? undefined : value;
        }),
      ),
    )
    .toSorted((a, b) => `${a.kind} ${a.metadata.name}`.localeCompare(`${b.kind} ${b.metadata.name}`));

describe.each(Object.keys(settings))('%s', (name) => {
  test('the chart holds the objects of `kubernetes`', async () => {
    const release = settings[name]?.deploy?.name ?? 'redis';
    const objects = chartObjects(join(await written(helm, name), 'chart'), { name: release, namespace: release });
    expect(compared(objects)).toEqual(compared(objectsIn(await written(kubernetes, name))));
    expect((await Promise.all(objects.map(faultsOf))).flat()).toEqual([]);
  });

  test('our own audit finds nothing', async () => {
    const { report } = await audit(await written(helm, name), {});
    expect(report.findings.filter(({ severity }) => severity !== 'info')).toEqual([]);
  });
});

test('names and values are those of the release, whatever they hold', async () => {
  const chart = join(await written(helm, 'default'), 'chart');
  const values = {
    image: 'registry.example/redis:8.0',
    storage: { size: '5Gi', class: 'fast' },
    tolerations: [{ key: 'a"b', operator: 'Exists' }],
  };
  const objects = chartObjects(chart, { name: '007', namespace: 'shop', values });
  expect((await Promise.all(objects.map(faultsOf))).flat()).toEqual([]);
  expect(objects.find(({ kind, metadata }) => kind === 'StatefulSet' && metadata.name === '007')).toMatchObject({
    spec: {
      template: { spec: { containers: [{ image: values.image }], tolerations: values.tolerations } },
      volumeClaimTemplates: [{ spec: { storageClassName: 'fast', resources: { requests: { storage: '5Gi' } } } }],
    },
  });
});

test('the schema knows every value, and no other', async () => {
  const values = parse(readFileSync(join(await written(helm, 'proxy'), 'chart', 'values.yaml'), 'utf8'));
  expect(Object.keys(valuesSchema.properties).filter((each) => !['global', 'enabled'].includes(each))).toEqual(
    Object.keys(values),
  );
  expect(Object.keys(valuesSchema.properties.storage.properties)).toEqual(Object.keys(values.storage));
  for (const [text, { pattern }] of [
    [values.image, valuesSchema.properties.image],
    [values.storage.size, valuesSchema.properties.storage.properties.size],
  ] as const)
    expect(text).toMatch(new RegExp(pattern));
});
