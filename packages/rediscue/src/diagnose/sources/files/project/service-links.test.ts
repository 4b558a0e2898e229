import { expect, test } from 'vitest';
import { foundInFiles } from '../../../judge/found-in-files.fixture.ts';

const deployment = (name: string, container: string[], pod: string[] = []) =>
  [
    'apiVersion: apps/v1',
    'kind: Deployment',
    `metadata: { name: ${name} }`,
    'spec:',
    `  selector: { matchLabels: { app: ${name} } }`,
    '  template:',
    `    metadata: { labels: { app: ${name} } }`,
    '    spec:',
    ...pod.map((line) => `      ${line}`),
    '      containers:',
    `        - name: ${name}`,
    ...container.map((line) => `          ${line}`),
    '',
  ].join('\n');
const service = (name: string) =>
  `---\napiVersion: v1\nkind: Service\nmetadata: { name: ${name} }\nspec: { selector: { app: redis }, ports: [{ port: 6379 }] }\n`;
const redis = (name: string) => deployment('redis', ['image: redis:7.2']) + service(name);

const php = {
  'app.php': "<?php\n$r = new Redis();\n$r->connect(getenv('REDIS_HOST'), getenv('REDIS_PORT') ?: 6379);\n",
};
const node = {
  'package.json': '{"dependencies":{"ioredis":"5"}}',
  'app.js':
    "import Redis from 'ioredis';\nnew Redis({ host: process.env.CACHE_HOST, port: process.env.CACHE_PORT || 6379 });\n",
};
const found = (files: Record<string, string>) => foundInFiles(files, /^config\/invalid-url$/);

test('code that reads a variable which Kubernetes sets for a Service', async () => {
  const app = deployment('api', ['image: shop/api:1', 'env: [{ name: REDIS_HOST, value: redis }]']);
  expect(await found({ ...php, 'api.yaml': app, 'redis.yaml': redis('redis') })).toHaveLength(1);
  const other = deployment('api', ['image: shop/api:1', 'env: [{ name: CACHE_HOST, value: cache }]']);
  expect(await found({ ...node, 'api.yaml': other, 'redis.yaml': redis('cache') })).toEqual([
    expect.stringContaining('CACHE_PORT'),
  ]);
});

test('the pod sets the variable, refuses those of Services, or the Service has another name', async () => {
  const app = (env: string, pod: string[] = []) =>
    deployment('api', ['image: shop/api:1', `env: [{ name: REDIS_HOST, value: redis }${env}]`], pod);
  const set = app(', { name: REDIS_PORT, value: "6379" }');
  expect(await found({ ...php, 'api.yaml': set, 'redis.yaml': redis('redis') })).toEqual([]);
  const refuses = app('', ['enableServiceLinks: false']);
  expect(await found({ ...php, 'api.yaml': refuses, 'redis.yaml': redis('redis') })).toEqual([]);
  expect(await found({ ...php, 'api.yaml': app(''), 'redis.yaml': redis('redis-master') })).toEqual([]);
});
