import { describe, expect, test } from 'vitest';
import { can, capabilities } from '../../../../../../../../testbed/capabilities.ts';
import { pathWithHelm } from '../../../../../../../../testbed/helm.ts';
import { deployment, effective, readProject, service } from '../kubernetes.fixture.ts';

const render = (texts: Record<string, string>) => readProject(texts, { PATH: pathWithHelm });

const base = {
  'k8s/base/kustomization.yaml':
    'apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nresources:\n- api.yaml\n- redis.yaml\n' +
    'configMapGenerator:\n- name: config\n  literals: [REDIS_HOST=your-redis-host, LOG=info]\n',
  'k8s/base/api.yaml': deployment('api', [
    'envFrom:',
    '- configMapRef: {name: config}',
    'env:',
    '- {name: PASS, value: base}',
    '- {name: URL, value: "redis://:$(PASS)@redis"}',
  ]),
  'k8s/base/redis.yaml': `${deployment('redis', ['ports: [{containerPort: 6379}]'])}---\n${service('redis')}`,
};
const overlay = (kustomization: string, more: Record<string, string> = {}) => {
  const reading = render({
    ...base,
    'k8s/overlays/staging/kustomization.yaml': `resources: [../../base]\n${kustomization}`,
    ...more,
  });
  const api = reading.programs.find(({ name }) => name.includes('api'));
  return { ...reading, api, env: effective(api) };
};

describe.skipIf(!can('helm') && !process.env.CI)(`an overlay (${capabilities.helm.how})`, () => {
  test('is what is deployed, with its name as the variant: the base alone is not', () => {
    const { programs, env, problems } = overlay('namespace: shop\n');
    expect(programs.map(({ name, variant, group }) => [name, variant, group])).toEqual([
      ['api', 'staging', 'shop@k8s/overlays/staging'],
      ['redis', 'staging', 'shop@k8s/overlays/staging'],
    ]);
    expect(programs[1]?.reachedAs).toEqual(['redis', 'redis.shop', 'redis.shop.svc', 'redis.shop.svc.cluster.local']);
    expect(env).toEqual({ REDIS_HOST: 'your-redis-host', LOG: 'info', PASS: 'base', URL: 'redis://:base@redis' });
    expect(problems).toEqual([]);
  });

  test('replaces a placeholder of its base: only the effective value is declared', () => {
    const { env, api, objects } = overlay(
      'configMapGenerator:\n- name: config\n  behavior: merge\n  literals:\n  - REDIS_HOST="redis"\n',
    );
    expect(env).toMatchObject({ REDIS_HOST: 'redis', LOG: 'info' });
    expect(api?.layers.at(-1)?.variables.find(({ name }) => name === 'REDIS_HOST')?.from?.place).toEqual({
      file: 'k8s/overlays/staging/kustomization.yaml',
      line: 6,
      column: 5,
    });
    expect(JSON.stringify(objects)).not.toContain('your-redis-host');
  });

  test.each([
    ['a file of patchesStrategicMerge', 'patchesStrategicMerge: [patch.yaml]\n'],
    ['a file of patches', 'patches: [{path: patch.yaml}]\n'],
    ['a patch with a target', 'patches: [{path: patch.yaml, target: {kind: Deployment, name: ap.*}}]\n'],
    ['a component', 'components: [../../component]\n'],
  ])('patches by %s', (_, kustomization) => {
    const patch =
      'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: api}\nspec:\n  template:\n    spec:\n      ' +
      'containers:\n      - name: api\n        env:\n        - {name: PASS, value: new}\n        - {name: LATE, ' +
      'value: "$(PASS)"}\n        - {name: URL, $patch: delete}\n';
    const { env, api, programs, problems } = overlay(kustomization, {
      'k8s/overlays/staging/patch.yaml': patch,
      ...(kustomization.startsWith('comp')
        ? {
            'k8s/component/kustomization.yaml': 'kind: Component\npatches: [{path: patch.yaml}]\n',
            'k8s/component/patch.yaml': patch,
          }
        : {}),
    });
    expect(programs).toHaveLength(2);
    expect(problems).toEqual([]);
    expect(env).toEqual({ REDIS_HOST: 'your-redis-host', LOG: 'info', PASS: 'new', LATE: 'new' });
    expect(api?.layers[0]?.variables.find(({ name }) => name === 'PASS')?.place).toMatchObject({
      file: expect.stringContaining('patch.yaml'),
      line: 10,
    });
  });

  test('patches by JSON operations', () => {
    const { env, api, problems } = overlay(
      'patches:\n- target: {kind: Deployment, name: api}\n  patch: |-\n    - op: replace\n      path: ' +
        '/spec/template/spec/containers/0/env/0/value\n      value: json\n    - {op: add, path: ' +
        '/spec/template/spec/containers/0/env/-, value: {name: NEW, value: "1"}}\n',
    );
    expect(env).toMatchObject({ PASS: 'json', NEW: '1', URL: 'redis://:json@redis' });
    expect(api?.layers[0]?.variables[0]?.place).toEqual({
      file: 'k8s/overlays/staging/kustomization.yaml',
      line: 7,
      column: 14,
    });
    expect(problems).toEqual([]);
  });

  test('renames objects and references to them, and not what is in values', () => {
    const { api, programs, env, dangling } = overlay(
      'namePrefix: stg-\nnameSuffix: -v2\nreplicas: [{name: api, count: 3}]\nimages: [{name: example.org/api, ' +
        'newName: other/api, newTag: "7"}]\n',
    );
    expect(api).toMatchObject({ name: 'stg-api-v2', replicas: 3, image: { value: 'other/api:7' } });
    expect(env.REDIS_HOST).toBe('your-redis-host');
    expect(env.URL).toBe('redis://:base@redis');
    expect(programs[1]?.reachedAs[0]).toBe('stg-redis-v2');
    expect(dangling).toEqual([]);
  });

  test('common labels reach selectors and pods', () => {
    const { programs, dangling } = overlay(
      'commonLabels: {team: shop}\nlabels: [{pairs: {a: b}, includeSelectors: true}]\n',
    );
    expect(programs.map(({ reachedAs }) => reachedAs.length)).toEqual([0, 4]);
    expect(dangling).toEqual([]);
  });

  test('replaces kustomize variables by the final name', () => {
    expect(
      overlay(
        'namePrefix: x-\nvars: [{name: REDIS, objref: {kind: Service, name: redis, apiVersion: v1}}]\npatches: ' +
          '[{target: {name: api}, patch: "- {op: add, path: /spec/template/spec/containers/0/env/-, value: {name: ' +
          'H, value: $(REDIS)}}"}]\n',
      ).env.H,
    ).toBe('x-redis');
  });

  test('Secrets of env files, literals and files; a trailing line end of a file is a part of the value', () => {
    const { objects, env } = overlay(
      'secretGenerator:\n- name: app\n  envs: [app.env]\n  files: [password.txt, other=password.txt]\n- name: ' +
        'hidden\n  envs: [not-committed.env]\npatches: [{target: {kind: Deployment, name: api}, patch: "- {op: add, ' +
        'path: /spec/template/spec/containers/0/envFrom/-, value: {secretRef: {name: app}}}\\n- {op: add, path: ' +
        '/spec/template/spec/containers/0/env/-, value: {name: H, valueFrom: {secretKeyRef: {name: hidden, key: ' +
        'h}}}}"}]\n',
      {
        'k8s/overlays/staging/app.env': '# c\nA="quoted"\nB=1=2 # no comment\r\n\n',
        'k8s/overlays/staging/password.txt': 'hunter2hunter2\n',
      },
    );
    expect(env).toMatchObject({
      A: '"quoted"',
      B: '1=2 # no comment',
      'password.txt': 'hunter2hunter2\n',
      other: 'hunter2hunter2\n',
      H: null,
    });
    expect(objects.find(({ kind, name }) => kind === 'kubernetes-secret' && name === 'app')?.data).toMatchObject({
      keys: [{}, {}, {}, { name: 'password.txt', trailingNewline: true }],
    });
    expect(JSON.stringify(objects)).not.toContain('hunter2');
  });

  test('reports what its objects refer to and nothing declares', () => {
    const uses = ['envFrom: [{secretRef: {name: gone}}, {configMapRef: {name: lost}}]'];
    expect(overlay('', { 'k8s/base/api.yaml': deployment('api', uses) }).dangling).toMatchObject([
      { kind: 'secret', name: 'gone', place: { file: 'k8s/base/api.yaml' } },
      { kind: 'config-map', name: 'lost' },
    ]);
  });

  test('keeps the written name and the place of a server that no Service leads to', () => {
    const server = deployment('redis').replace('example.org/redis', 'redis');
    const { objects } = overlay('namePrefix: shop-\n', { 'k8s/base/redis.yaml': server });
    expect(objects.filter(({ kind }) => kind === 'kubernetes-server-alone')).toMatchObject([
      { name: 'shop-redis', place: { file: 'k8s/base/redis.yaml' }, data: { writtenName: 'redis' } },
    ]);
  });

  test('gives no line to a value that is not written where it is used', () => {
    const { api } = overlay(
      'replacements:\n- source: {kind: Service, name: redis}\n  targets:\n  - select: {kind: Deployment, name: api}\n' +
        '    fieldPaths: [spec.template.spec.containers.0.env.0.value]\n',
    );
    expect(api?.layers[0]?.variables[0]).toEqual({
      name: 'PASS',
      value: 'redis',
      place: { file: 'k8s/overlays/staging/kustomization.yaml' },
    });
  });

  test.each([
    ['a base in a folder of other people', 'components: [../../../vendor/more]\n'],
    ['a file outside its folder', 'patches: [{path: ../../../vendor/more/api.yaml}]\n'],
    [
      'annotations that look like files, and options that two Secrets share',
      'commonAnnotations: {path: /metrics}\npatches: [{path: ../../../vendor/more/api.yaml}]\n' +
        'secretGenerator: [{name: a, envs: [a.env], options: &o {}}, {name: b, literals: [b=c], options: *o}]\n',
    ],
  ])('may have %s', (_, kustomization) => {
    const { env, problems } = overlay(kustomization, {
      'vendor/more/kustomization.yaml': 'kind: Component\npatches: [{path: api.yaml}]\n',
      'vendor/more/api.yaml': deployment('api', ['env: [{name: PASS, value: more}]']),
    });
    expect(problems).toEqual([]);
    expect(env).toMatchObject({ PASS: 'more' });
  });

  test('replaces a part of a value between dots', () => {
    const { env } = overlay(
      'patches: [{path: host.yaml}]\nreplacements:\n- source: {kind: Deployment, name: api}\n  targets:\n' +
        "  - select: {name: api}\n    fieldPaths: ['spec.template.spec.containers.0.env.[name=PASS].value']\n" +
        '    options:\n      delimiter: .\n      index: 1\n',
      { 'k8s/overlays/staging/host.yaml': deployment('api', ['env: [{name: PASS, value: a.b.c}]']) },
    );
    expect(env).toMatchObject({ PASS: 'a.api.c' });
  });

  test('leaves out what no kustomization names', () => {
    const { programs, problems } = overlay('', { 'k8s/base/old.yaml': deployment('old') });
    expect(programs.map(({ name }) => name)).toEqual(['api', 'redis']);
    expect(problems).toEqual([]);
  });

  test.each([
    ['a patch without a target', 'patches: [{patch: "{apiVersion: v1, kind: Pod, metadata: {name: x}}"}]\n'],
    ['a base that names it', 'components: [../loop]\n'],
  ])('is not checked if kubectl refuses %s', (_, kustomization) => {
    const loop = { 'k8s/overlays/loop/kustomization.yaml': 'kind: Component\ncomponents: [../loop]\n' };
    expect(overlay(kustomization, loop)).toMatchObject({
      programs: [],
      problems: [{ why: expect.stringMatching(/^`kubectl` can't render it: \w/) }],
    });
  });
});

// Without a PATH, nothing runs: these reasons come before the search for kubectl.
test.each([
  ['resources: [api.yaml]', 'install `kubectl` to render it'],
  [
    'resources: ["https://example.invalid/x?ref=1"]',
    "k8s/base/kustomization.yaml has a remote base, which isn't fetched",
  ],
  ['Bases: ["git@example.invalid:x/y"]', 'has a remote base'],
  ['patches: [{path: "https://example.invalid/p.yaml"}]', 'has a remote file'],
  ['configMapGenerator: [{name: a, files: ["k=https://example.invalid/f"]}]', 'has a remote file'],
  ['configMapGenerator: [{name: a, files: ["k\\n=https://example.invalid/f"]}]', 'has a remote file'],
  ['patches: [{path: "https://example.invalid/p#\\n"}]', 'has a remote file'],
  ['reſources: ["https://example.invalid/x"]', 'has a remote base'],
  ['patches: [{path: /etc/passwd}]', 'names `/etc/passwd`'],
  ['configMapGenerator: [{name: a, files: ["../../../x"]}]', 'no file or kustomization of the project'],
  ['helmCharts: [{name: redis}]', 'has `helmCharts`'],
  ['transformers: [api.yaml]', 'has `transformers`'],
  ['resources: [../../../other]', 'no file or kustomization of the project'],
  ['resources: [gone.yaml]', 'names `gone.yaml`'],
])('an overlay whose base has %s is not checked, and counts as no unread file', (text, why) => {
  const file = 'k8s/overlays/staging/kustomization.yaml';
  const { programs, problems } = readProject({
    ...base,
    'k8s/base/kustomization.yaml': text,
    [file]: 'resources: [../../base]',
  });
  expect(programs).toEqual([]);
  expect(problems).toEqual([{ place: { file }, why: expect.stringContaining(why) }]);
});
