import { expect, test } from 'vitest';
import { foundInFiles } from '../../../judge/found-in-files.fixture.ts';

const code = {
  'package.json': '{"dependencies":{"ioredis":"5"}}',
  'app.js': "const Redis = require('ioredis');\nnew Redis({ host: process.env.REDIS_HOST || 'localhost' });\n",
};
const found = async (file: string, text: string, more: Record<string, string> = {}) =>
  (await foundInFiles({ [file]: text, ...more }, /^(?:config|network)\//)).map((each) =>
    each.split(' ').slice(0, 2).join(' '),
  );
const gitlab = (...lines: string[]) =>
  ['default: { image: "node:22" }', 'test:', '  services: ["redis:7"]', ...lines.map((line) => `  ${line}`), ''].join(
    '\n',
  );
const circle = (service: string, host: string) =>
  [
    'jobs:',
    '  test:',
    '    docker:',
    `      - { image: "cimg/node:22.1", environment: { REDIS_HOST: ${host} } }`,
    `      - { image: "redis:7"${service} }`,
    '    steps: [checkout, { run: npm test }]',
    '',
  ].join('\n');

test.each([
  ['a job sets localhost', gitlab('variables: { REDIS_URL: "redis://localhost:6379" }', 'script: [npm test]'), {}, 4],
  [
    'a variable of the whole file',
    `variables:\n  KV: localhost\n${gitlab('variables:', '  REDIS_URL: redis://$KV:6379', 'script: [npm test]')}`,
    {},
    2,
  ],
  ['the code has a default', gitlab('script: [npm test]'), code, 2],
  [
    "one of GitLab's templates is included",
    `${gitlab('script: [npm test]')}include: [{ template: Jobs/SAST.gitlab-ci.yml }]\n`,
    code,
    2,
  ],
])('GitLab: localhost in a container, where %s', async (_, text, more, line) => {
  expect(await found('.gitlab-ci.yml', text, more)).toEqual([`config/localhost-in-container .gitlab-ci.yml:${line}`]);
});

test('GitLab: a service has another alias, which comes from a template', async () => {
  const text =
    '.kv:\n  services: [{ name: "acme/valkey:8", alias: kv }]\n' +
    'test:\n  image: node:22\n  extends: .kv\n  variables:\n    REDIS_HOST: redis\n  script: [npm test]\n';
  expect(await found('.gitlab-ci.yml', text)).toEqual(['network/name-not-found .gitlab-ci.yml:7']);
});

test.each([
  ['the name of the image', gitlab('variables: { REDIS_URL: "redis://redis:6379" }', 'script: [npm test]')],
  ['an alias', gitlab('variables: { REDIS_HOST: kv }').replace('"redis:7"', '{ name: "redis:7", alias: "db,kv" }')],
  ['a registry in the name', gitlab('variables: { REDIS_HOST: acme-redis }').replace('redis:7', 'acme/redis:7')],
  ['a job that has no use for the services of all', 'services: ["redis:7"]\nlint:\n  script: [eslint .]\n'],
  ['the script writes settings', gitlab('script: ["cp .env.ci .env", npm test]')],
  ['one pod for all containers', gitlab('variables: { REDIS_HOST: localhost, KUBERNETES_MEMORY_LIMIT: 2Gi }')],
  ['a value from the settings of the project', gitlab('variables: { REDIS_URL: "redis://$KV_HOST" }')],
  [
    'variables that another file may set',
    `${gitlab('script: [npm test]')}include: { project: acme/ci, file: all.yml }\n`,
  ],
  ['a file of the project that may set them', `${gitlab('script: [npm test]')}include: ci/variables.yml\n`],
  ['no Redis beside the job', 'test:\n  variables: { REDIS_HOST: localhost }\n  script: [npm test]\n'],
])('GitLab: quiet with %s', async (_, text) => {
  expect(await found('.gitlab-ci.yml', text, code)).toEqual([]);
});

test.each([
  ['tests/conftest.py', 'import os\nos.environ["REDIS_HOST"] = "redis"\n'],
  ['jest.setup.js', "process.env.REDIS_HOST = 'redis';\n"],
  ['phpunit.xml.dist', '<phpunit><php><env name="REDIS_HOST" value="redis"/></php></phpunit>\n'],
])('GitLab: quiet where %s says where Redis is', async (file, text) => {
  expect(await found('.gitlab-ci.yml', gitlab('script: [npm test]'), { ...code, [file]: text })).toEqual([]);
});

test('CircleCI: containers have only the names that the file gives them', async () => {
  const file = '.circleci/config.yml';
  expect(await found(file, circle('', 'redis'))).toEqual([`network/name-not-found ${file}:4`]);
  expect(await found(file, circle('', 'localhost'), code)).toEqual([]);
  expect(await found(file, circle(', name: redis', 'redis'), code)).toEqual([]);
});
