import { readFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { can, capabilities } from '../../../../../../testbed/index.ts';
import type { DeployedAppSettings, StackSettings } from '../../../config/schema/index.ts';
import { filesOf } from '../../../diagnose/sources/files/files.fixture.ts';
import { DeploymentRecord } from '../../../watch/deployments/schema.ts';
import { auditOf } from '../audited.fixture.ts';
import { deploymentOf } from '../deployment-of.ts';
import { emptyProject } from '../project.ts';
import { workflowOf, workflowProblems } from './checked.fixture.ts';
import { githubActions } from './index.ts';
import { Runner } from './runner.fixture.ts';

const scripts = (names: Record<string, string>) =>
  JSON.stringify({ name: 'shop', engines: { node: '>=22' }, scripts: names });
const sources = {
  Dockerfile: 'FROM node:24.1.0-alpine\nUSER node\nCMD ["node", "server.js"]\n',
  'package.json': scripts({
    test: 'node --test',
    'test:integration': 'node --test integration',
    migrate: 'node migrate.js',
  }),
  'package-lock.json': '{}',
};

const rendered = (
  app: DeployedAppSettings = {},
  settings: StackSettings = {},
  texts: Record<string, string> = sources,
) =>
  githubActions.render(
    deploymentOf(
      { ...settings, deploy: { name: 'shop', ...settings.deploy, app: { name: 'shop', ...app } } },
      { ...emptyProject, files: () => filesOf(texts) },
    ),
  );
const textOf = (...of: Parameters<typeof rendered>): string =>
  rendered(...of).files.find(({ path }) => path.endsWith('deliver.yml'))?.text ?? '';

const nextAtVercel: Parameters<typeof rendered> = [
  { runsOn: 'vercel' },
  { deploy: { cloud: { provider: 'upstash', region: 'eu-central-1' } } },
  { 'package.json': scripts({ test: 'jest', 'test:coverage': 'jest --coverage', 'test:smoke': 'jest smoke' }) },
];

const cases: Record<string, Parameters<typeof rendered>> = {
  defaults: [],
  'Next.js at Vercel': nextAtVercel,
  'a server with compose': [
    { runsOn: 'compose', commands: { migrate: 'npm run migrate' }, variables: { LOG_LEVEL: 'warn', WORKERS: 2 } },
  ],
  'a cluster with TLS': [
    { image: 'registry.example/acme/shop', port: 3000 },
    { topology: 'cluster', tls: true },
  ],
  'a managed Redis': [{}, { deploy: { cloud: { provider: 'aws', region: 'eu-central-1' } } }],
  'a Makefile': [
    {},
    { topology: 'standalone' },
    { Dockerfile: sources.Dockerfile, Makefile: 'test: build\n\tpytest\nbuild:\n\ttrue\n' },
  ],
};

test.each(Object.entries(cases))('%s: GitHub takes it, and audit has nothing to say', async (_, given) => {
  const text = textOf(...given);
  expect(workflowProblems(text)).toEqual([]);
  const files = rendered(...given).files.map((file) => ({ ...file, path: `.github/${file.path}` }));
  const project = Object.entries(given[2] ?? sources).map(([path, content]) => ({ path, text: content }));
  expect(await auditOf([...files, ...project])).toEqual([]);
});

test.each([
  ['a key', 'runs-on:', 'run-on:'],
  ['an expression', 'github.event_name ==', 'githb.event_name =='],
  ['an input', 'platforms: linux', 'platform: linux'],
  ['an output', 'steps.build.outputs.digest', 'steps.build.outputs.digst'],
  ['a step', 'steps.smoke.outcome', 'steps.smok.outcome'],
  ['a job', 'needs.deploy.result', 'needs.deplo.result'],
  ['an action', 'docker/login-action@', 'docker/logn-action@'],
])('a typo in %s is found', (_, right, wrong) => {
  expect(textOf()).toContain(right);
  expect(workflowProblems(textOf().replace(right, wrong))).not.toEqual([]);
});

test('the time for Redis grows with its data, and the application has five more minutes', () => {
  const limits = (memory: string) => {
    const text = rendered({}, { deploy: { memory } }).files[0]?.text ?? '';
    const { steps = [], 'timeout-minutes': job } = workflowOf(text).jobs.deploy ?? {};
    return { job, redis: steps.find(({ run }) => run?.endsWith(' configure'))?.['timeout-minutes'] };
  };
  expect(['2gb', '16gb', '512gb'].map(limits)).toEqual([
    { job: 29, redis: 24 },
    { job: 113, redis: 108 },
    { job: 360, redis: 355 },
  ]);
});

test('an image at Docker Hub is pushed there, and gets PORT beside other variables', () => {
  expect(textOf({ image: 'acme/shop', variables: { A: 1 } })).toMatch(/registry: docker\.io.*NAMES: PORT\|A/s);
});

test.each([
  ['make -j4 test', 'test:'],
  ['make ENV=ci test', 'test:'],
  ['make test', 'lint test:'],
  ['make test', 'include tests.mk'],
])('`%s` works with the Makefile `%s`', (unit, text) => {
  expect(textOf({ commands: { unit } }, {}, { ...sources, Makefile: text })).toContain(unit);
});

test('a stack without restart.sh has to be rendered again', () => {
  const stepsWith = (file: string) =>
    rendered({ runsOn: 'compose' }, {}, { ...sources, [`deploy/compose/${file}`]: '' }).byHand.join();
  expect(stepsWith('compose.yaml')).toContain('restart.sh too: rediscue render compose');
  expect(stepsWith('restart.sh')).not.toContain('rediscue render compose');
});

test('rights are the least', () => {
  const { jobs } = workflowOf(textOf());
  expect(Object.fromEntries(Object.entries(jobs).map(([name, { permissions }]) => [name, permissions]))).toEqual({
    test: undefined,
    image: { contents: 'read', packages: 'write' },
    try: { contents: 'read', packages: 'read' },
    deploy: undefined,
    report: undefined,
  });
});

test.each<[string, Parameters<typeof rendered>, string]>([
  [
    'a script that package.json does not have',
    [{ commands: { integration: 'npm run integraton' } }],
    'package.json has no script integraton',
  ],
  [
    'a target that the Makefile does not have',
    [{ commands: { unit: 'make chek' } }],
    'the Makefile has no target chek',
  ],
  ['Vercel without a managed Redis', [{ runsOn: 'vercel' }], "can't reach"],
  ['a project without tests', [{}, {}, { ...sources, 'package.json': scripts({}) }], 'the project has no tests'],
  ['a project without a Dockerfile', [{}, {}, { 'package.json': sources['package.json'] }], 'Dockerfile'],
])('refused: %s', (_, given, told) => {
  expect(() => rendered(...given)).toThrow(told);
});

describe.skipIf(!can('jq') && !process.env.CI)(`each step in bash (${capabilities.jq.how})`, () => {
  const image = 'ghcr.io/acme/shop:main@sha256:1234';

  /** Deploys, and reports. */
  function delivery(app: DeployedAppSettings, fail?: RegExp, more: Record<string, string> = {}) {
    const runner = new Runner(rendered(app).files, more);
    onTestFinished(() => runner[Symbol.dispose]());
    runner.assume('test', 'success');
    runner.assume('image', 'success', { image });
    runner.assume('try', 'success');
    const deployed = runner.run('deploy', fail);
    runner.run('report');
    const kept = runner.read('kept') || runner.read('server/deployments.jsonl');
    const records = kept
      .trim()
      .split('\n')
      .filter(Boolean)
      .map((line) => DeploymentRecord.parse(JSON.parse(line)));
    return { runner, deployed, records, message: JSON.parse(runner.read('message')).text as string };
  }

  const places = {
    kubernetes: {
      release: /kubectl set image deployment\/shop shop=\S+/,
      back: 'kubectl rollout undo deployment/shop --to-revision=7',
    },
    compose: {
      release: /docker compose --file compose.production.yaml --env-file release.env up .* shop/,
      back: '< release.before.tgz',
    },
  } as const;
  const server = {
    'compose.production.yaml': 'new\n',
    '.env.production': 'new\n',
    'server/release.env': 'APP_IMAGE=old\n',
    'server/compose.production.yaml': 'old\n',
    'server/.env.production': 'old\n',
    'deploy/compose/compose.yaml': 'new\n',
    'deploy/compose/restart.sh': readFileSync(new URL('../compose/restart.sh', import.meta.url), 'utf8'),
    'server/deploy/compose/compose.yaml': 'old\n',
  };

  test.each(['kubernetes', 'compose'] as const)(
    '%s: the image that was built is deployed, recorded and reported',
    (runsOn) => {
      const { runner, deployed, records, message } = delivery(
        { runsOn, commands: { migrate: 'npm run migrate' } },
        undefined,
        server,
      );
      expect(deployed).toMatchObject({ result: 'success', outputs: { result: 'success' } });
      expect(runner.calls).toMatch(places[runsOn].release);
      expect(runner.calls).not.toContain(places[runsOn].back);
      expect(records).toMatchObject([
        { kind: 'migration', result: 'success', image },
        {
          kind: 'deployment',
          result: 'success',
          app: 'shop',
          image,
          by: 'maria',
          run: 'https://github.com/acme/shop/actions/runs/42',
        },
      ]);
      expect(message).toContain('✔ shop 0123456 by maria is live.');
      // Other users of the machine can read arguments, and a key that is left there.
      expect(runner.calls).not.toMatch(/-secret/);
      expect(runner.read('temp/deploy/key') + runner.read('temp/deploy/kubeconfig')).toBe('');
      expect(runner.read('curl-config')).toBe('url = "https://chat.example/webhook-secret"\n');
    },
  );

  test.each([
    ['kubernetes', 'its check', /^curl .*shop\.example\/health/],
    ['kubernetes', 'its start', /rollout status deployment\/shop --timeout=75s$/],
    ['kubernetes', 'the settings of Redis', /apply --kustomize/],
    ['compose', 'its check', /^curl .*shop\.example\/health/],
    ['compose', 'the settings of Redis', /force-recreate/],
  ] as const)('%s: what fails at %s is rolled back', (runsOn, what, fail) => {
    const { runner, deployed, records, message } = delivery({ runsOn }, fail, server);
    expect(deployed.result).toBe('failure');
    expect(runner.calls).toContain(places[runsOn].back);
    // When the fake command fails the start, the roll-back fails too. An unfinished change of Redis needs a person.
    const isBack = what === 'its check';
    expect(records).toMatchObject([{ kind: 'deployment', result: isBack ? 'rolled-back' : 'failed' }]);
    expect(message).toContain(
      isBack ? 'failed in production. The version before it is back.' : 'was not rolled back. Check it now.',
    );
  });

  test('a migration that fails is recorded, and the image is not deployed', () => {
    const { runner, records } = delivery({ commands: { migrate: 'npm run migrate' } }, /wait --for/);
    expect(records).toMatchObject([
      { kind: 'migration', result: 'failed' },
      { kind: 'deployment', result: 'rolled-back' },
    ]);
    expect(runner.calls).not.toContain('set image');
    const { spec, metadata } = JSON.parse(runner.read('created')).spec.template;
    expect(metadata).toEqual({ labels: { 'shop-client': 'true' } });
    expect(spec).toEqual({
      restartPolicy: 'Never',
      containers: [
        { name: 'shop', image, env: [{ name: 'DATABASE_URL', value: 'x' }], command: ['sh', '-c', 'npm run migrate'] },
      ],
    });
  });

  test('rolling back the application never touches Redis', () => {
    const smoke = /^curl .*health/;
    const afterSmoke = ({ calls }: Runner) => calls.slice(calls.search(/^curl .*health/m));
    expect(afterSmoke(delivery({}, smoke).runner)).not.toMatch(/statefulset|--kustomize/);
    const { runner } = delivery({ runsOn: 'compose' }, smoke, server);
    expect(afterSmoke(runner)).not.toMatch(/deploy\/compose|force-recreate/);
    expect(runner.read('server/deploy/compose/compose.yaml')).toBe('new\n');
    expect(
      ['release.env', 'compose.production.yaml', '.env.production'].map((file) => runner.read(`server/${file}`)),
    ).toEqual(['APP_IMAGE=old\n', 'old\n', 'old\n']);
  });

  test('compose: new servers start first, Sentinels last, and PostgreSQL keeps running', () => {
    const { calls } = delivery({ runsOn: 'compose' }, undefined, server).runner;
    expect(calls.match(/(?<=^docker compose up --detach --no-deps ).*/gm)).toEqual([
      '--no-recreate shop-1',
      '--force-recreate --wait shop-1',
      '--wait shop-postgres',
      '--force-recreate --wait shop-sentinel-1',
    ]);
  });

  test('compose: the next deployment finishes a restart of Redis that failed', () => {
    const { runner } = delivery({ runsOn: 'compose' }, /^docker .*force-recreate/, server);
    const restarts = () => {
      runner.write('calls', '');
      expect(runner.run('deploy').result).toBe('success');
      return /^docker .*force-recreate/m.test(runner.calls);
    };
    expect([restarts(), restarts()]).toEqual([true, false]);
  });

  test.each(['-czf', '-xz'])('compose: when `tar %s` fails on a full disk, the files stay whole', (flag) => {
    const runner = new Runner(rendered({ runsOn: 'compose' }).files, server);
    onTestFinished(() => runner[Symbol.dispose]());
    const cutOff = '[ "$1" = -czf ] || { cd "$(echo "$3" | grep . || echo .)"; : > compose.production.yaml; }; exit 2';
    runner.write('bin/tar', `#!/bin/sh\nif [ "$1" = ${flag} ]; then ${cutOff}; fi\nPATH=\${PATH#*:} tar "$@"\n`, true);
    runner.assume('image', 'success', { image });
    runner.assume('try', 'success');
    expect(runner.run('deploy').result).toBe('failure');
    expect(runner.read('server/compose.production.yaml')).toBe('old\n');
    expect(runner.calls).not.toContain('docker');
  });

  test.each([
    ['failure', 'skipped', 'skipped', 'fails its tests'],
    ['success', 'failure', 'skipped', "can't be built"],
    ['success', 'success', 'failure', 'does not start'],
    ['success', 'success', 'success', 'is built'],
  ] as const)('tests %s, image %s, trial %s: the message says so', (tests, built, tried, told) => {
    const runner = new Runner(rendered().files);
    onTestFinished(() => runner[Symbol.dispose]());
    for (const [job, result] of Object.entries({ test: tests, image: built, try: tried, deploy: 'skipped' as const }))
      runner.assume(job, result);
    expect(runner.run('report').result).toBe('success');
    expect(runner.read('message')).toContain(told);
    expect(runner.read('summary')).toContain(told);
  });

  test('the image is tried with a Redis like that of production before it is deployed', () => {
    const runner = new Runner(rendered({ variables: { LOG_LEVEL: 'warn' } }, { tls: true }).files);
    onTestFinished(() => runner[Symbol.dispose]());
    runner.assume('image', 'success', { image });
    expect(runner.run('try').result).toBe('success');
    expect(runner.calls).toMatch(
      /docker compose up --detach --wait.*\n(.*\n)*docker run .*--volume \S+ca\.crt:\S+ \S+@sha256:1234\ncurl .*127\.0\.0\.1:8080\/health/,
    );
    expect(runner.read('environment')).toMatch(
      /^REDIS_SENTINELS=shop-sentinel-1:26379,.*\nREDIS_SENTINEL_NAME=primary\nREDIS_USERNAME=app\nREDIS_TLS_ENABLED=true\nREDIS_TLS_CA_FILE=\/.*\nREDIS_PASSWORD=[0-9a-f]{64}\n$/,
    );
    expect(runner.read('hosts')).toContain('127.0.0.1 shop-sentinel-3\n');
    expect(runner.run('try', /^curl/).result).toBe('failure');
  });

  test.each([
    [undefined, 'success', false],
    [/^npx .* deploy/, 'rolled-back', false],
    [/^curl/, 'rolled-back', true],
    [/test:smoke/, 'rolled-back', true],
  ])('Next.js at Vercel, where %s fails', (fail, result, goesBack) => {
    using runner = new Runner(rendered(...nextAtVercel).files);
    expect(runner.run('test').result).toBe('success');
    expect(runner.calls).toContain('npm run test:coverage');
    expect(runner.read('environment')).toMatch(/^REDIS_URL=rediss:\/\/app:\w{64}@shop-1:6379\nNODE_EXTRA_CA_CERTS=/m);
    expect(runner.run('deploy', fail).outputs).toEqual({ result });
    expect(runner.calls.includes('rollback dpl_old')).toBe(goesBack);
    expect(runner.calls).not.toContain('vercel-secret');
    runner.run('report');
    expect(runner.read('message')).toContain(fail ? 'is back' : 'is live');
  });

  test.each([true, false])('the image gets REDIS_URL if production has one: proxy %s', (proxy) => {
    using runner = new Runner(rendered({}, { deploy: { proxy } }).files);
    runner.run('try');
    expect(/^REDIS_URL=redis:\/\/app:\w{64}@shop-proxy:16379$/m.test(runner.read('environment'))).toBe(proxy);
  });

  test('the stack of the tests has every secret that it mounts', () => {
    using runner = new Runner(rendered({}, { deploy: { postgres: {}, agent: {} } }).files);
    runner.run('test');
    const mounted = runner.read('.github/redis/compose.yaml').match(/(?<!run\/)secrets\/[\w.-]+|agent\.env/g) ?? [];
    expect(mounted).toContain('secrets/postgres');
    expect(mounted.filter((path) => runner.read(`.github/redis/${path}`) === '')).toEqual([]);
  });

  test('what a project runs in its tests runs here too', () => {
    const runner = new Runner(
      rendered({ commands: { unit: 'make test' } }, {}, { ...sources, Makefile: 'test:\n' }).files,
      {
        Makefile: 'test:\n\t@echo "unit: $$REDIS_SENTINEL_NAME"\n',
      },
    );
    onTestFinished(() => runner[Symbol.dispose]());
    const { result, log } = runner.run('test');
    expect([result, log]).toEqual(['success', expect.stringContaining('unit: primary')]);
    expect(runner.calls).toContain('npm ci\n');
    expect(runner.calls).toContain('npm run test:integration\n');
  });
});
