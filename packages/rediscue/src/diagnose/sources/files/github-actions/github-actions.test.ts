import { describe, expect, test } from 'vitest';
import type { ObjectOf } from '../../../../facts/index.ts';
import { githubActionsReader } from './index.ts';
import { file, job, read, service, summarize } from './read.fixture.ts';

describe('a job on the runner', () => {
  const text = `name: CI
on: [push, pull_request]
permissions:
  contents: read
env:
  REDIS_DB: 3
  REDIS_HOST: weakest
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    environment: { name: staging }
    env:
      REDIS_HOST: localhost
      REDIS_PASSWORD: \${{ secrets.REDIS_PASSWORD || 'hunter2' }}
      REDIS_PORT: \${{ job.services.redis.ports[6379] }}
    services:
      redis:
        image: redis:7.2
        ports:
          - 6380:6379
        options: >-
          --health-cmd "redis-cli ping" --health-interval 10s
          --health-timeout=5s --health-retries 5
    steps:
      - uses: actions/checkout@v4
      - name: Unit
        env:
          REDIS_URL: redis://localhost:\${{ job.services.redis.ports['6379'] }}/0
        run: npm test
`;
  const { programs, objects, problems } = read(text);

  test("is a program with the variables of its steps, its own and the workflow's", () => {
    expect(problems).toEqual([]);
    expect(programs[0]).toMatchObject({
      name: 'test',
      format: 'github-actions',
      place: { file, line: 9, column: 3 },
      group: `${file}#test`,
      runs: 'host',
      variant: null,
      folder: null,
      dependsOn: [{ name: 'redis' }],
      layers: [
        {
          origin: { name: 'env', of: 'Unit' },
          variables: [{ name: 'REDIS_URL', value: 'redis://localhost:6380/0', place: { line: 29, column: 22 } }],
        },
        {
          origin: { name: 'env', of: 'test' },
          variables: [
            { name: 'REDIS_HOST', value: 'localhost', place: { line: 14, column: 19 } },
            { name: 'REDIS_PASSWORD', value: null, from: { what: 'the secret REDIS_PASSWORD', place: null } },
            { name: 'REDIS_PORT', value: '6380' },
          ],
        },
        {
          origin: { name: 'env', of: file },
          variables: [
            { name: 'REDIS_DB', value: '3' },
            { name: 'REDIS_HOST', value: 'weakest' },
          ],
        },
      ],
    });
  });

  test('reaches its services at what they publish', () => {
    expect(programs[1]).toMatchObject({
      name: 'redis',
      group: `${file}#test`,
      runs: 'container',
      image: { value: 'redis:7.2', place: { line: 19, column: 16 } },
      ports: [{ inside: 6379, outside: 6380, address: null, place: { line: 21, column: 13 } }],
      healthCheck: { value: ['redis-cli ping'] },
      reachedAs: ['localhost', '127.0.0.1'],
    });
  });

  test('is reported with its steps', () => {
    expect(objects.find(({ kind }) => kind === 'pipeline-job')?.data).toMatchObject({
      runsOn: ['ubuntu-latest'],
    } satisfies Partial<ObjectOf<'pipeline-job'>['data']>);
    expect(objects.filter(({ kind }) => kind === 'pipeline-step').map(({ data }) => data)).toMatchObject([
      { uses: { action: 'actions/checkout', kind: 'repository' }, run: null },
      { uses: null, run: { text: 'npm test' } },
    ]);
  });

  test('no secret leaves the values', () => {
    expect(
      JSON.stringify({
        objects,
        origins: programs.map(({ layers }) =>
          layers.map(({ origin, variables }) => [origin, variables.map(({ from }) => from)]),
        ),
      }),
    ).not.toContain('hunter2');
  });
});

describe('variables of the workflow', () => {
  const env = ['env: { REDIS_URL: "redis://localhost:6379", LOG: 1 }', 'jobs:'];
  const names = (...lines: string[]) =>
    read([...env, ...lines].join('\n')).programs.map(
      ({ name, layers }) =>
        `${name} ${layers.flatMap(({ variables }) => variables.map((variable) => variable.name)).join()}`,
    );

  test('count for the jobs that have a Redis, where one has', () => {
    expect(
      names('  lint: { steps: [{ run: npm run test:types }] }', '  test: { services: { redis: { image: redis } } }'),
    ).toEqual(['lint LOG', 'test REDIS_URL,LOG', 'redis ']);
  });

  test('else for those that test', () => {
    expect(names('  lint: { steps: [{ run: npm run lint }] }', '  check: { steps: [{ run: npm test }] }')).toEqual([
      'lint LOG',
      'check REDIS_URL,LOG',
    ]);
  });

  test('and for those that say something of it themselves', () => {
    expect(names('  migrate: { env: { REDIS_DB: 1 } }', '  test: { steps: [{ run: docker compose up -d }] }')).toEqual([
      'migrate REDIS_DB,REDIS_URL,LOG',
      'test REDIS_URL,LOG',
    ]);
  });
});

describe('a job in a container', () => {
  test('reaches its services by their names', () => {
    const { programs } = job(
      'container: node:24',
      'services:',
      '  cache:',
      '    image: redis',
      '    options: --network-alias store --name other',
      'env:',
      '  REDIS_URL: redis://cache:6379',
    );
    expect(programs).toMatchObject([
      {
        name: 'test',
        runs: 'container',
        image: { value: 'node:24' },
        networks: [{ name: 'test' }],
        hostNetwork: false,
      },
      {
        name: 'cache',
        networks: [{ name: 'test', aliases: ['cache', 'store', 'other'] }],
        reachedAs: ['cache', 'store', 'other'],
        ports: [],
      },
    ]);
  });

  test('has the variables of its container', () => {
    expect(summarize(job('container:', '  image: node', '  env:', '    REDIS_HOST: x').programs)).toEqual([
      ['test', 'REDIS_HOST=x'],
    ]);
  });
});

describe('a service', () => {
  test.each([
    ['6379', [6379, null, null]],
    ['6380:6379', [6379, 6380, null]],
    ["'127.0.0.1:6380:6379/tcp'", [6379, 6380, '127.0.0.1']],
    ['6379/tcp', [6379, null, null]],
  ])('port %s', (port, expected) => {
    const [found] = service('image: redis', 'ports:', `  - ${port}`)?.ports ?? [];
    expect([found?.inside, found?.outside, found?.address]).toEqual(expected);
  });

  test('options', () => {
    const found = service(
      'image: redis',
      "options: --health-cmd 'redis-cli -a x ping' --entrypoint redis-server -e A=b -p6380:6379 --memory 256m " +
        '--restart always --user 999 -v x:/data',
    );
    expect(found).toMatchObject({
      healthCheck: { value: ['redis-cli -a x ping'], place: { line: 8, column: 31 } },
      command: { value: ['redis-server'] },
      layers: [{ variables: [{ name: 'A', value: 'b' }] }],
      ports: [{ inside: 6379, outside: 6380 }],
      memoryLimitBytes: { value: 256 * 1024 * 1024 },
      restart: { value: 'always' },
      user: { value: '999' },
    });
    expect(service('image: redis', 'options: --no-healthcheck')?.healthCheck?.value).toBeNull();
  });

  test('variables and volumes', () => {
    expect(
      service(
        'image: bitnami/redis',
        'env:',
        '  ALLOW_EMPTY_PASSWORD: yes',
        'volumes:',
        '  - data:/data:ro',
        '  - /x:/y',
      ),
    ).toMatchObject({
      layers: [{ origin: { name: 'env', of: 'redis' }, variables: [{ name: 'ALLOW_EMPTY_PASSWORD', value: 'yes' }] }],
      mounts: [
        { kind: 'volume', source: 'data', target: '/data', readOnly: true },
        { kind: 'bind', source: '/x', target: '/y', readOnly: false },
      ],
    });
  });

  test('an image of a matrix with one value is known, one of several is not', () => {
    const of = (values: string) =>
      job(
        'strategy:',
        '  matrix:',
        `    redis: ${values}`,
        'services:',
        '  redis:',
        '    image: redis:${{ matrix.redis }}',
      ).programs[1]?.image?.value;
    expect(of('[7]')).toBe('redis:7');
    expect(of('[6, 7]')).toBe('redis:${{ matrix.redis }}');
  });

  test('a port that docker chooses is not known', () => {
    const { programs } = job(
      'services:',
      '  redis:',
      '    image: redis',
      '    ports: [6379]',
      'env:',
      '  REDIS_PORT: ${{ job.services.redis.ports[6379] }}',
    );
    expect(programs[0]?.layers[0]?.variables).toMatchObject([{ value: null, from: { what: 'an expression' } }]);
  });
});

test.each([
  'ci.yml',
  '.github/ci.yml',
  'x/.github/workflows/ci.yml',
  '.github/workflows/a/b.yml',
  '.github/workflows/ci.yml.off',
])('%s is none', (path) => {
  expect(githubActionsReader.detect(path)).toBe(false);
});
