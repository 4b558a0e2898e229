import { describe, expect, test } from 'vitest';
import { named, readCompose, shown, variable } from './compose.fixture.ts';
import { composeReader } from './index.ts';

const base =
  'services:\n  api:\n    image: app\n    environment: {A: base, B: base}\n    ports: ["1:1"]\n  redis:\n    ' +
  'image: redis:7\n';

describe('names', () => {
  test.each([
    'docker-compose.yml',
    'a/compose.yaml',
    'docker-compose.override.yaml',
    'docker-compose.test.yml',
    'compose-dev.yml',
    'docker-compose-ci.yaml',
    'dev.docker-compose.yml',
  ])('%s', (path) => {
    expect(composeReader.detect(path)).toBe(true);
  });
  test.each([
    'docker-compose.example.yml',
    'docker-compose.yml.dist',
    'docker-compose.dist.yml',
    'docker-compose.template.yaml',
    'examples/docker-compose.yml',
    'test/fixtures/docker-compose.yml',
    '{{cookiecutter.slug}}/docker-compose.yml',
    'composer.yml',
    'decompose.yml',
    'docker-compose.json',
    'deploy.yml',
  ])('not %s', (path) => {
    expect(composeReader.detect(path)).toBe(false);
  });
});

describe('override files', () => {
  test('are merged by the rules of the specification', () => {
    const over = `services:
  api:
    environment: [B=over, "C=over"]
    ports: ["2:2", "1:1"]
    volumes: ["./other:/data"]
    command: !override [x]
  extra: {image: e}
`;
    const first = base.replace('ports:', 'volumes: ["./one:/data", "./two:/two"]\n    command: [a, b]\n    ports:');
    const { programs } = readCompose({ 'docker-compose.yml': first, 'docker-compose.override.yml': over });
    const api = named(programs, 'api');
    expect(['A', 'B', 'C'].map((name) => variable(api, name)?.value)).toEqual(['base', 'over', 'over']);
    expect(shown(variable(api, 'A')?.place)).toBe('docker-compose.yml:4:22');
    expect(shown(variable(api, 'B')?.place)).toBe('docker-compose.override.yml:3:21');
    expect(api.ports.map(({ outside }) => outside)).toEqual([1, 2]);
    expect(api.mounts.map(({ source }) => source)).toEqual(['other', 'two']);
    expect(api.command?.value).toEqual(['x']);
    expect(programs.map(({ name, variant, group }) => `${name} ${variant} ${group}`)).toEqual([
      'api null shop@.',
      'redis null shop@.',
      'extra null shop@.',
    ]);
  });

  test('!reset takes away; a name without a value hides the base’s', () => {
    const { programs } = readCompose({
      'compose.yml': base,
      'compose.override.yml': 'services: {api: {ports: !reset [], environment: {A: }}}',
    });
    expect(named(programs, 'api').ports).toEqual([]);
    expect(variable(named(programs, 'api'), 'A')).toMatchObject({ value: null, unset: ['A'] });
  });

  test('of several names compose takes the first, the stale one is left out', () => {
    const { programs, objects } = readCompose({
      'compose.yaml': base,
      'docker-compose.yml': 'services: {old: {image: redis:3}}',
    });
    expect(programs.map(({ name }) => name)).toEqual(['api', 'redis']);
    expect(objects?.find(({ kind }) => kind === 'compose-project')?.data).toMatchObject({ files: ['compose.yaml'] });
  });

  test('COMPOSE_FILE of .env names the files', () => {
    const { programs } = readCompose({
      'docker-compose.yml': base,
      'docker-compose.dev.yml': 'services: {api: {environment: {A: dev}}}',
      '.env': 'COMPOSE_FILE=docker-compose.yml:docker-compose.dev.yml\n',
    });
    expect(programs.map(({ group, name }) => `${group} ${name}`)).toEqual(['shop@. api', 'shop@. redis']);
    expect(variable(named(programs, 'api'), 'A')?.value).toBe('dev');
  });
});

describe('variants', () => {
  const groups = (files: Record<string, string>) => [
    ...new Set(readCompose(files).programs.map(({ group, variant, name }) => `${group} ${variant} ${name}`)),
  ];

  test('what only extends the base is laid over it, without the override file, and kept apart', () => {
    const files = {
      'docker-compose.yml': base,
      'docker-compose.override.yml': 'services: {api: {environment: {A: local}}}',
      'docker-compose.prod.yml': 'services: {api: {environment: {B: prod}}}',
    };
    expect(groups(files)).toEqual([
      'shop@. null api',
      'shop@. null redis',
      'shop@.#prod prod api',
      'shop@.#prod prod redis',
    ]);
    const { programs } = readCompose(files);
    const prod = named(programs, 'api', 'shop@.#prod');
    expect(['A', 'B'].map((name) => variable(prod, name)?.value)).toEqual(['base', 'prod']);
    expect(['A', 'B'].map((name) => variable(named(programs, 'api', 'shop@.'), name)?.value)).toEqual([
      'local',
      'base',
    ]);
  });

  test('a file with services of its own is complete by itself', () => {
    expect(
      groups({
        'docker-compose.yml': base,
        'docker-compose.test.yml': 'services: {redis: {image: redis:6}, tests: {build: .}}',
      }),
    ).toEqual(['shop@. null api', 'shop@. null redis', 'shop@.#test test redis', 'shop@.#test test tests']);
    expect(
      groups({
        'docker-compose.yml': base,
        'docker-compose.prod.yml': 'services: {api: {image: a}, redis: {image: r}}',
      }).filter((each) => each.includes('prod')),
    ).toHaveLength(2);
  });

  test('one that needs the base is laid over it although it adds services', () => {
    expect(
      groups({
        'docker-compose.yml': base,
        'docker-compose.ci.yml': 'services: {api: {restart: "no"}, tests: {image: t}}',
      }),
    ).toContain('shop@.#ci ci redis');
  });

  test('a command that is written down decides', () => {
    const files = {
      'docker-compose.yml': base,
      'docker-compose.test.yml': 'services: {redis: {image: redis:6}, tests: {build: .}}',
    };
    expect(
      groups({
        ...files,
        Makefile: 'test:\n\tdocker compose -f docker-compose.yml \\\n\t  -f docker-compose.test.yml up\n',
      }),
    ).toContain('shop@.#test test api');
    expect(
      groups({
        ...files,
        'docker-compose.test.yml': 'services: {redis: {image: redis:6}}',
        'package.json': '{"scripts":{"t":"docker-compose -f docker-compose.test.yml up"}}',
      }),
    ).not.toContain('shop@.#test test api');
  });

  test('an override of a variant lies over that variant', () => {
    const files = {
      'docker-compose.yml': base,
      'docker-compose.test.yml': 'services: {api: {environment: {A: test}}}',
      'docker-compose.test.override.yml': 'services: {api: {environment: {B: over}}}',
    };
    expect(groups(files)).toContain('shop@.#test.override test redis');
    const api = named(readCompose(files).programs, 'api', 'shop@.#test.override');
    expect(['A', 'B'].map((name) => variable(api, name)?.value)).toEqual(['test', 'over']);
  });

  test('profiles are variants unless they are on', () => {
    const text = 'services: {api: {image: a}, debug: {image: d, profiles: [debug, full]}}';
    expect(groups({ 'compose.yml': text })).toEqual(['shop@. null api', 'shop@. debug debug', 'shop@. full debug']);
    expect(groups({ 'compose.yml': text, '.env': 'COMPOSE_PROFILES=x,debug\n' })).toEqual([
      'shop@. null api',
      'shop@. null debug',
    ]);
  });
});

describe('projects', () => {
  test('of a monorepo are apart, even with one name', () => {
    const { programs } = readCompose({
      'docker-compose.yml': base,
      'a/docker-compose.yml': `name: same\n${base}`,
      'b/docker-compose.yml': base,
      'b/.env': 'COMPOSE_PROJECT_NAME=same\n',
    });
    expect([...new Set(programs.map(({ group }) => group))].toSorted()).toEqual(['same@a', 'same@b', 'shop@.']);
  });

  test('each has the .env of its own folder', () => {
    const text = 'services: {api: {image: a, environment: {H: "${H}"}}}';
    const { programs } = readCompose({
      'a/compose.yml': text,
      'a/.env': 'H=a\n',
      'b/compose.yml': text,
      'b/.env': 'H=b\n',
      '.env': 'H=root\n',
    });
    expect(programs.map((program) => variable(program, 'H')?.value)).toEqual(['a', 'b']);
  });

  test('COMPOSE_PROJECT_NAME beats the name of the file, which is known to references', () => {
    const text = 'name: shop-${STAGE:-dev}\nservices: {api: {image: a, environment: {P: "${COMPOSE_PROJECT_NAME}"}}}';
    expect(
      readCompose({ 'compose.yml': text }).programs.map((each) => [each.group, variable(each, 'P')?.value]),
    ).toEqual([['shop-dev@.', 'shop-dev']]);
    expect(readCompose({ 'compose.yml': text }, { COMPOSE_PROJECT_NAME: 'mine' }).programs[0]?.group).toBe('mine@.');
  });
});

describe('a project is read as the repository calls compose', () => {
  const files = {
    'deploy/docker-compose.yml':
      'services: {api: {image: a, environment: {P: "${P}", Q: "${Q}"}}, tool: {image: t, profiles: [tools]}}',
    'deploy/.env': 'Q=beside\n',
  };
  const api = (more: Record<string, string>) => {
    const found = named(readCompose({ ...files, ...more }).programs, 'api');
    return [found.group, variable(found, 'P')?.value, variable(found, 'Q')?.value];
  };

  test.each([
    ['Makefile', 'up:\n\tdocker compose --env-file .env -f deploy/docker-compose.yml up -d\n'],
    ['Makefile', 'ENV_FILE ?= .env\nup:\n\tdocker compose --env-file=$(ENV_FILE) -f deploy/docker-compose.yml up\n'],
    ['Makefile', 'up:\n\tcd deploy && docker compose --env-file ../.env up -d\n'],
    ['package.json', '{"scripts":{"up":"docker-compose --env-file .env -f deploy/docker-compose.yml up"}}'],
    ['bin/up.sh', 'docker compose \\\n  --env-file ".env" \\\n  -f deploy/docker-compose.yml up\n'],
    ['deploy/up.sh', 'docker compose --env-file ../.env up\n'],
  ])('--env-file in %s replaces the .env beside the file: %s', (caller, text) => {
    expect(api({ '.env': 'P=given\n', [caller]: text })).toEqual(['deploy@deploy', 'given', '']);
  });

  test('a call without --env-file keeps the .env beside the file', () => {
    const up = 'up:\n\tdocker compose -f deploy/docker-compose.yml up\n';
    const prod = 'prod:\n\tdocker compose --env-file .env -f deploy/docker-compose.yml up\n';
    expect(api({ '.env': 'P=given\n', Makefile: up })).toEqual(['deploy@deploy', '', 'beside']);
    expect(api({ '.env': 'P=given\n', Makefile: up + prod })).toEqual(['deploy@deploy', '', 'beside']);
  });

  test('a README that only names compose is no call without --env-file', () => {
    const called = { '.env': 'P=given\n', 'deploy/up.sh': 'docker compose --env-file ../.env up\n' };
    const readme = 'You need `docker compose` 2.17: see `docker compose version` and docker-compose.yml.\n';
    expect(api({ ...called, 'deploy/README.md': readme })).toEqual(['deploy@deploy', 'given', '']);
    expect(api({ ...called, 'deploy/README.md': 'Run `docker compose up`.\n' })).toEqual([
      'deploy@deploy',
      '',
      'beside',
    ]);
  });

  test('COMPOSE_FILE in the .env of another folder: that .env counts first, then the one beside the file', () => {
    const env = { '.env': 'COMPOSE_FILE=deploy/docker-compose.yml\nP=given\n' };
    expect(api(env)).toEqual(['deploy@deploy', 'given', 'beside']);
    expect(readCompose({ ...files, ...env }).programs.map(({ name }) => name)).toEqual(['api', 'tool']);
  });

  test('--project-directory, --project-name and --profile', () => {
    const call = (options: string) => ({ 'up.sh': `docker compose ${options} -f deploy/docker-compose.yml up\n` });
    expect(api(call('-p mine'))[0]).toBe('mine@deploy');
    expect(api({ ...call('--project-directory .'), '.env': 'P=given\n' })).toEqual(['shop@.', 'given', '']);
    const { programs } = readCompose({ ...files, ...call('--profile tools') });
    expect(programs.map(({ variant }) => variant)).toEqual([null, null]);
  });
});

test('a development container is made of the files that its description names', () => {
  const { programs, dangling = [] } = readCompose({
    'docker-compose.base.yml': 'services:\n  redis:\n    image: redis:7.4\n',
    '.devcontainer/docker-compose.yml': 'services:\n  app:\n    image: app\n    depends_on: [redis]\n',
    '.devcontainer/devcontainer.json':
      '// what the editor starts\n{\n  "dockerComposeFile": [\n    "../docker-compose.base.yml", // the servers\n' +
      '    "docker-compose.yml"\n  ],\n  "service": "app",\n  "remoteEnv": { "REDIS_URL": "redis://redis" },\n}\n',
  });
  expect(dangling).toEqual([]);
  const app = named(programs, 'app');
  expect(programs.some(({ name, group }) => name === 'redis' && group === app.group)).toBe(true);
  expect(app.layers[0]?.variables).toMatchObject([{ name: 'REDIS_URL', value: 'redis://redis' }]);
});
