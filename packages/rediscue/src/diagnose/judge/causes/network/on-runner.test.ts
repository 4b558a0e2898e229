import { describe, expect, test } from 'vitest';
import { foundInFiles } from '../../found-in-files.fixture.ts';

/** What is found for a job with this service and these steps. */
const found = async (service: string, env: string, ...runs: string[]) => {
  const steps = [...runs.map((run) => `      - run: ${run}`), `      - run: npm test\n        env: { ${env} }`];
  const text = [
    'on: push',
    'jobs:',
    '  test:',
    '    runs-on: ubuntu-latest',
    '    services:',
    `      cache: { image: "redis:7"${service} }`,
    '    steps:',
    ...steps,
    '',
  ].join('\n');
  const all = await foundInFiles({ '.github/workflows/ci.yml': text }, /outside-network|port-not-published/);
  return all.map((each) => each.split(' ')[0]);
};

const published = ', ports: ["6379:6379"]';

test('a job on the runner that uses the name of its service', async () => {
  expect(await found(published, 'REDIS_URL: "redis://cache:6379"')).toEqual(['config/service-name-outside-network']);
  expect(await found(published, 'REDIS_HOST: cache')).toEqual(['config/service-name-outside-network']);
});

test('a service without a port on the runner, or with another one', async () => {
  const url = 'REDIS_URL: "redis://localhost:6379"';
  expect(await found('', url)).toEqual(['network/port-not-published']);
  expect(await found(', ports: ["6379"]', url)).toEqual(['network/port-not-published']);
  expect(await found(', ports: ["6380:6379"]', url)).toEqual(['network/port-not-published']);
  expect(await found(published, url)).toEqual([]);
});

test('a step may give the runner the name, or a server', async () => {
  const hosts = 'echo "127.0.0.1 cache" | sudo tee -a /etc/hosts';
  expect(await found(published, 'REDIS_URL: "redis://cache:6379"', hosts)).toEqual([]);
  expect(await found('', 'REDIS_URL: "redis://localhost:6379"', 'docker compose up -d')).toEqual([]);
});

describe('a job that starts no Redis', () => {
  const workflow = (host: string, run = 'npm test', runsOn = 'ubuntu-24.04') =>
    `on: push\njobs:\n  test:\n    runs-on: ${runsOn}\n    env: { REDIS_HOST: ${host} }\n    steps:\n      - run: ${run}\n`;
  const code = {
    'package.json': '{"scripts":{"test":"vitest run"},"dependencies":{"ioredis":"5.4.1"}}',
    'src/cache.js':
      "import Redis from 'ioredis';\nexport const cache = new Redis({ host: process.env.REDIS_HOST ?? 'localhost' });\n",
    'test/cache.test.js': "import { cache } from '../src/cache.js';\ntest('it answers', () => cache.ping());\n",
  };
  const foundWith = async (files: Record<string, string>) =>
    (await foundInFiles({ ...code, ...files }, /outside-network/)).length;

  test('tests with the name of a container', async () => {
    expect(await foundWith({ '.github/workflows/ci.yml': workflow('cache') })).toBe(1);
  });

  test.each([
    ['the host is elsewhere', { '.github/workflows/ci.yml': workflow('cache.example.com') }],
    ['a machine of its own may know the name', { '.github/workflows/ci.yml': workflow('cache', 'npm test', 'ours') }],
    [
      'an action runs the tests in a container',
      { '.github/workflows/ci.yml': workflow('cache').replace('run: npm test', 'uses: devcontainers/ci@v0.3') },
    ],
    [
      'it only builds',
      { '.github/workflows/ci.yml': workflow('cache', 'npm run build').replace('  test:', '  site:') },
    ],
    [
      'a script runs the tests in containers',
      {
        '.github/workflows/ci.yml': workflow('cache', 'make test'),
        Makefile: 'test:\n\tdocker compose run app npm test\n',
      },
    ],
    [
      'the tests have a stand-in',
      {
        '.github/workflows/ci.yml': workflow('cache'),
        'test/cache.test.js': "import { cache } from '../src/cache.js';\nvi.mock('ioredis');\n",
      },
    ],
  ])('%s', async (_, files) => {
    expect(await foundWith(files)).toBe(0);
  });
});
