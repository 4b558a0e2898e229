import { describe, expect, test } from 'vitest';
import { can, capabilities } from '../../../../../../../testbed/capabilities.ts';
import { pathWithHelm } from '../../../../../../../testbed/helm.ts';
import { filesOf } from '../files.fixture.ts';
import { projectModel, readersFor } from '../project/index.ts';

async function readModel(texts: Record<string, string>, PATH = pathWithHelm) {
  const files = filesOf(texts, { PATH });
  const { targets, problems } = projectModel(files, await readersFor(files.paths));
  const places = targets.map(({ target: { fact } }) => {
    const place = fact.sources[0]?.place;
    return `${fact.name} ${place?.file}:${place?.line}`;
  });
  return { places, problems };
}

const about = 'apiVersion: v2\nname: shop\nversion: 1.0.0\n';
const web = (...env: string[]) =>
  'apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: {{ .Release.Name }}-web\nspec:\n  template:\n    spec:\n' +
  '      containers:\n        - name: web\n          image: shop/web:4\n          env:\n' +
  env.map((line) => `            ${line}\n`).join('');
const chart = {
  'chart/Chart.yaml': about,
  'chart/values.yaml': 'cache:\n  internal: true\nexternalUrl: ""\n',
  'chart/templates/_names.tpl': '{{ define "cache" }}{{ .Release.Name }}-valkey{{ end }}\n',
  'chart/templates/web.yaml': web(
    '- name: VALKEY_URL',
    '  {{- if .Values.cache.internal }}',
    '  value: valkey://{{ include "cache" . }}:6379',
    '  {{- else }}',
    '  value: {{ .Values.externalUrl | quote }}',
    '  {{- end }}',
  ),
};

test('without Helm, a chart is not checked, and counts as no unread file', async () => {
  expect(await readModel(chart, '/nowhere')).toEqual({
    places: [],
    problems: [{ place: { file: 'chart/Chart.yaml' }, why: 'install `helm` to render it' }],
  });
});

describe.skipIf(!can('helm') && !process.env.CI)(`with Helm (${capabilities.helm.how})`, () => {
  test('a chart that requires a value of its script is rendered', async () => {
    const path = 'chart/templates/web.yaml';
    const { places } = await readModel({
      ...chart,
      [path]: chart[path].replace('web:4', 'web:{{ required "a tag" .Values.tag }}'),
      'deploy.sh': 'helm upgrade --install shop ./chart --set tag=$SHA\n',
    });
    expect(places).toEqual(['valkey://shop-valkey:6379 chart/templates/web.yaml:14']);
  });

  test('an address that only its script knows is no target and no mistake', async () => {
    const { places, problems } = await readModel({
      ...chart,
      'chart/templates/web.yaml': chart['chart/templates/web.yaml'].replace('| quote', '| required "a URL"'),
      'chart/values.yaml': 'cache:\n  internal: false\n',
      'deploy.sh': 'helm install shop ./chart --set externalUrl=$URL,cache.internal=false\n',
    });
    expect([places, problems]).toEqual([[], []]);
  });

  test('a chart leads to its own server, or to the one that it is installed with', async () => {
    expect((await readModel(chart)).places).toEqual(['valkey://shop-valkey:6379 chart/templates/web.yaml:14']);
    const installed = {
      Makefile: 'up:\n\thelm upgrade --install board ./chart -f live.yaml\n',
      'live.yaml': 'cache:\n  internal: false\nexternalUrl: redis://10.0.0.5:6380\n',
    };
    expect((await readModel({ ...chart, ...installed })).places).toEqual([
      'redis://10.0.0.5:6380 chart/templates/web.yaml:16',
    ]);
  });

  test('of two branches that print the same, the place is in the one that ran', async () => {
    const value = '  value: redis://cache';
    const template = web('- name: REDIS_URL', '  {{- if false }}', value, '  {{- else }}', value, '  {{- end }}');
    expect((await readModel({ ...chart, 'chart/templates/web.yaml': template })).places).toEqual([
      'redis://cache:6379 chart/templates/web.yaml:16',
    ]);
  });

  test('a line that comes from the values has its place there', async () => {
    const { places } = await readModel({
      ...chart,
      'chart/values.yaml': 'env:\n  - name: REDIS_URL\n    value: redis://cache\n',
      'chart/templates/web.yaml': web('{{- toYaml .Values.env | nindent 12 }}'),
    });
    expect(places).toEqual(['redis://cache:6379 chart/values.yaml:3']);
  });

  test('dependencies that are not downloaded are left out', async () => {
    const dependency = 'dependencies:\n  - { name: postgresql, version: 1.0.0, repository: "@charts" }\n';
    expect(await readModel({ ...chart, 'chart/Chart.yaml': about + dependency })).toMatchObject({
      places: [expect.stringContaining('shop-valkey')],
      problems: [],
    });
  });

  test('a chart that Helm refuses is not checked, with the reason and without secrets', async () => {
    const { problems } = await readModel({
      ...chart,
      'chart/values.yaml': 'url: redis://:kV7q2ZxW9xLt3@cache\n',
      'chart/templates/web.yaml': web('{{ fail (print "no Redis at " .Values.url) }}'),
    });
    expect(problems).toEqual([
      { place: { file: 'chart/Chart.yaml' }, why: expect.stringMatching(/web\.yaml:12.*no Redis at redis:/) },
    ]);
    expect(JSON.stringify(problems)).not.toContain('kV7q2');
  });
});
