import { describe, expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { helmReader } from './index.ts';

function objectsIn(texts: Record<string, string>) {
  const files = filesOf(texts);
  const { objects = [] } = helmReader.read(files.paths.filter(helmReader.detect), files);
  return objects;
}

/** Values that a chart doesn't read, with those that it reads. */
const unreadIn = (texts: Record<string, string>) =>
  objectsIn(texts).flatMap(({ kind, name, place, data }) =>
    kind === 'chart-value-unread' ? [`${place.file}:${place.line} ${name} → ${data.instead}`] : [],
  );

describe('values for the login that a version of a chart does not read', () => {
  const install = (command: string) => ({ 'install.sh': `helm ${command}\n`, 'redis.yaml': 'existingSecret: shop\n' });

  test.each([
    ['a command', install('install cache bitnami/redis --version 17.3.5 -f redis.yaml')],
    ['the newest version', install('upgrade --install cache bitnami/redis --values=redis.yaml')],
    [
      'several lines',
      install('upgrade cache \\\n  oci://registry-1.docker.io/bitnamicharts/redis \\\n  -f redis.yaml'),
    ],
    ['another publisher', install('install cache oci://registry-1.docker.io/cloudpirates/redis -f redis.yaml')],
  ])('%s', (_, texts) => {
    expect(unreadIn(texts)).toEqual(['redis.yaml:1 existingSecret → auth.existingSecret']);
  });

  test('a cluster reads them at the top', () => {
    const texts = {
      Makefile: 'redis:\n\thelm install r bitnami/redis-cluster -f v.yaml\n',
      'v.yaml': 'auth: { password: x }\n',
    };
    expect(unreadIn(texts)).toEqual(['v.yaml:1 auth.password → password']);
  });

  test('a dependency', () => {
    const dependency =
      "dependencies: [{ name: redis, version: 18.x.x, repository: 'https://charts.bitnami.com/bitnami' }]\n";
    const texts = { 'Chart.yaml': dependency, 'values.yaml': 'redis:\n  usePassword: false\n' };
    expect(unreadIn(texts)).toEqual(['values.yaml:2 usePassword → auth.enabled']);
  });

  test.each([
    [
      'Argo CD',
      'kind: Application\nmetadata: { name: cache }\nspec:\n  source:\n    chart: redis\n' +
        '    repoURL: https://charts.bitnami.com/bitnami\n    targetRevision: 19.0.1\n    helm:\n      values: |\n' +
        '        architecture: standalone\n        existingSecret: shop\n',
      11,
    ],
    [
      'Flux',
      'kind: HelmRelease\nmetadata: { name: cache }\nspec:\n' +
        '  chart: { spec: { chart: redis, version: 19.0.1, sourceRef: { name: bitnami } } }\n  values:\n    existingSecret: shop\n',
      6,
    ],
  ])('%s', (_, text, line) => {
    expect(unreadIn({ 'cache.yaml': text })).toEqual([`cache.yaml:${line} existingSecret → auth.existingSecret`]);
  });

  test('helmfile', () => {
    const text = 'releases:\n  - name: cache\n    chart: bitnami/valkey\n    values:\n      - existingSecret: shop\n';
    expect(unreadIn({ 'helmfile.yaml': text })).toEqual(['helmfile.yaml:5 existingSecret → auth.existingSecret']);
  });

  test.each([
    ['an old version', install('install cache bitnami/redis --version 12.8.3 -f redis.yaml')],
    ['the command sets it', install('install cache bitnami/redis -f redis.yaml --set auth.existingSecret=shop')],
    ['an unknown publisher', install('install cache ours/redis -f redis.yaml')],
    ['any version', install("install cache bitnami/redis --version '>=10' -f redis.yaml")],
    [
      'both places',
      {
        ...install('install cache bitnami/redis -f redis.yaml'),
        'redis.yaml': 'existingSecret: a\nauth: { existingSecret: a }\n',
      },
    ],
    ['a comment', install('install x y\n# helm install cache bitnami/redis -f redis.yaml')],
  ])('nothing is wrong: %s', (_, texts) => {
    expect(unreadIn(texts)).toEqual([]);
  });
});

describe('the Services of a release', () => {
  const servicesIn = (command: string, values = 'architecture: standalone\n') =>
    objectsIn({ 'install.sh': `helm install ${command} -f v.yaml\n`, 'v.yaml': values }).flatMap(({ kind, data }) =>
      kind === 'chart-services' ? [data.services[0]] : [],
    );

  test.each([
    ['cache bitnami/redis', 'cache-redis-master'],
    ['my-redis bitnami/redis', 'my-redis-master'],
    ['cache bitnami/valkey', 'cache-valkey-primary'],
    ['cache bitnami/valkey --version 1.0.3', 'cache-valkey-master'],
    ['redis oci://registry-1.docker.io/cloudpirates/redis', 'redis'],
    ['cache stable/redis --version 1.1.6', 'cache-redis'],
  ])('%s', (command, service) => {
    expect(servicesIn(command)).toEqual([service]);
  });

  test('values change them', () => {
    expect(servicesIn('a bitnami/redis', 'fullnameOverride: cache\n')).toEqual(['cache-master']);
    expect(servicesIn('a bitnami/redis', 'sentinel: { enabled: true }\n')).toEqual(['a-redis']);
  });

  test('a name from a variable is not known', () => {
    expect(servicesIn('cache-$ENV bitnami/redis')).toEqual([]);
  });
});

describe('hosts in the templates of a chart that brings its Redis along', () => {
  const repository = 'https://charts.bitnami.com/bitnami';
  const hostsIn = (template: string, values = '', helpers = '', from = repository) =>
    objectsIn({
      'shop/Chart.yaml': `dependencies: [{ name: redis, version: 18.1.0, repository: '${from}' }]\n`,
      'shop/values.yaml': values,
      'shop/templates/app.yaml': template,
      'shop/templates/_helpers.tpl': helpers,
    }).flatMap(({ kind, name, data }) => (kind === 'chart-host' ? [`${name}${data.end}`] : []));
  const fullName = '{{- define "shop.redis.fullname" -}}\n{{- printf "%s-%s" .Release.Name "redis" | trunc 63 -}}\n';

  test.each([
    'host: {{ .Release.Name }}-redisEND\n',
    'REDIS_URL: "redis://{{ .Release.Name }}-redisEND:6379/0"\n',
    '- name: REDIS_HOST\n  value: "{{ $.Release.Name }}-redisEND"\n',
    '{{- define "shop.redis.host" -}}\n{{- printf "%s-redisEND" .Release.Name -}}\n{{- end -}}\n',
    '{{- define "shop.redis.url" -}}\n{{- printf "redis://:%s@%s-redisEND:6379" .Values.password .Release.Name -}}\n',
    '- name: REDIS_HOST\n  value: {{ template "shop.redis.fullname" . }}END\n',
    'host: {{ printf "%sEND" (include "shop.redis.fullname" .) }}\n',
  ])('%j', (template) => {
    for (const end of ['', '-master'])
      expect(hostsIn(template.replace('END', end), '', fullName)).toEqual([`RELEASE-redis${end}`]);
  });

  test.each([
    '- name: REDIS_PASSWORD\n  valueFrom: { secretKeyRef: { key: redis-password, name: {{ .Release.Name }}-redis } }\n',
    'name: {{ .Release.Name }}-redis\nkey: redis-password\n',
    'name: {{ template "shop.redis.fullname" . }}\nkey: redis-password\n',
    'host: {{ .Release.Name }}-postgresql\n',
    'host: {{ .Release.Name }}-redisinsight\n',
    'host: {{ .Release.Name }}-redis-announce-1\n',
    'url: http://{{ .Release.Name }}-redis-metrics:9121\n',
    'host: {{ printf "%s-%s" (include "shop.redis.fullname" .) "master" }}\n',
  ])('no host of it: %j', (template) => {
    expect(hostsIn(template, '', fullName)).toEqual([]);
  });

  test.each([
    'host: {{ .Release.Name }}-redis-node-0.{{ .Release.Name }}-redis-headless:26379\n',
    'REDIS_URL: redis://{{ .Release.Name }}-redis-master-0.{{ .Release.Name }}-redis-headless:6379\n',
  ])('one pod, by its Service: %j', (template) => {
    expect(hostsIn(template)).toEqual(['RELEASE-redis-headless']);
  });

  test.each([
    ['- name: REDIS_HOST\n  value: {{ .Release.Name }}-master\n', ['RELEASE-master']],
    ['REDIS_URL: redis://{{ .Release.Name }}-redis-master:6379\n', ['RELEASE-redis-master']],
    ['REDIS_HOST: {{ .Release.Name }}\n', []],
    ['DB_HOST: {{ .Release.Name }}-primary\n', []],
    ['REDIS_HOST: {{ .Release.Name }}-master\n---\nkind: Service\nmetadata:\n  name: {{ .Release.Name }}-master\n', []],
  ])('a Redis that is named after the release alone: %j', (template, hosts) => {
    expect(hostsIn(template, '', '', 'https://ot-container-kit.github.io/helm-charts')).toEqual(hosts);
  });

  test('another name of all that belongs to it', () => {
    expect(hostsIn('host: {{ .Release.Name }}-redis\n', 'redis: { fullnameOverride: cache }\n')).toEqual([]);
  });
});
