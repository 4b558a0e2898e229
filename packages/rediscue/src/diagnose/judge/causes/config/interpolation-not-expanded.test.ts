import { expect, test } from 'vitest';
import { foundInFiles } from '../../found-in-files.fixture.ts';

const found = async (texts: Record<string, string>) =>
  (await foundInFiles(texts, /^config\/interpolation-not-expanded$/)).map((text) => text.split(' ')[1]);

test('a variable that is not replaced is reported at its line', async () => {
  expect(
    await found({
      'redis/redis.conf': 'port 6379\nrequirepass ${REDIS_PASSWORD}\n',
      's/sentinel.conf': 'sentinel monitor m 10.0.0.1 6379 2\nsentinel auth-pass m ${PW}\n',
    }),
  ).toEqual(['redis/redis.conf:2', 's/sentinel.conf:2']);
});

test('a variable that an entry point fills in is not reported, nor is a comment', async () => {
  const conf = { 'redis/redis.conf': 'port 6379\nrequirepass ${REDIS_PASSWORD}\n' };
  expect(await found({ ...conf, 'docker-entrypoint.sh': 'envsubst < /conf/redis.conf > /tmp/redis.conf\n' })).toEqual(
    [],
  );
  expect(await found({ ...conf, 'start.sh': 'sed -i "s|\\${REDIS_PASSWORD}|$REDIS_PASSWORD|" redis.conf\n' })).toEqual(
    [],
  );
  expect(await found({ 'redis/redis.conf': 'port 6379\n# requirepass ${REDIS_PASSWORD}\n' })).toEqual([]);
});

const pod = (...env: string[]) =>
  [
    'apiVersion: apps/v1',
    'kind: Deployment',
    'metadata: { name: api }',
    'spec:',
    '  selector: { matchLabels: { app: api } }',
    '  template:',
    '    metadata: { labels: { app: api } }',
    '    spec:',
    '      containers:',
    '        - name: api',
    '          image: shop/api:1',
    '          env:',
    ...env.map((line) => `            - ${line}`),
  ].join('\n');
const url = '{ name: REDIS_URL, value: "redis://:$(REDIS_PASSWORD)@cache:6379" }';
const host = '{ name: REDIS_URL, value: "redis://$(CACHE_HOST):6379" }';

test('Kubernetes sends the text of a variable that is set below the one that uses it', async () => {
  expect(await found({ 'app.yaml': pod(url, '{ name: REDIS_PASSWORD, value: Zk3xPq81LmTtWv55 }') })).toEqual([
    'app.yaml:13',
  ]);
  expect(await found({ 'app.yaml': pod(host, '{ name: CACHE_HOST, value: cache }') })).toEqual(['app.yaml:13']);
  expect(await found({ 'app.yaml': pod(host) })).toEqual(['app.yaml:13']);
});

test('a variable that is set above is replaced, and so is one that comes from elsewhere', async () => {
  expect(await found({ 'app.yaml': pod('{ name: REDIS_PASSWORD, value: Zk3xPq81LmTtWv55 }', url) })).toEqual([]);
  expect(
    await found({ 'app.yaml': `${pod(url)}\n          envFrom: [{ secretRef: { name: made-by-an-operator } }]\n` }),
  ).toEqual([]);
});
