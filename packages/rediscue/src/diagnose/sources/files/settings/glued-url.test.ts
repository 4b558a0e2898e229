import { expect, test } from 'vitest';
import { foundInFiles } from '../../../judge/found-in-files.fixture.ts';

const project = (files: Record<string, string>, value: string) => ({
  ...files,
  Dockerfile: 'FROM scratch\nCOPY . .\n',
  'compose.yml':
    `services:\n  web:\n    build: .\n    environment:\n      CACHE: ${value}\n` +
    '  redis:\n    image: redis:7.4\n    ports: ["6380:6379"]\n',
});
const found = async (files: Record<string, string>) =>
  (await foundInFiles(files, /^config\//)).map((each) => each.split(' ').slice(0, 2).join(' '));

const django = (location: string) => ({
  'web/settings.py': `import os
CACHES = {'default': {'BACKEND': 'django_redis.cache.RedisCache', 'LOCATION': ${location}}}
`,
});
const python = django("'redis://{}/1'.format(os.environ.get('CACHE', 'localhost:6379'))");
const javascript = { 'a.js': 'require("redis").createClient({ url: `redis://${process.env.CACHE}` });\n' };
const ruby = { Gemfile: "gem 'redis'\n", 'config/redis.rb': 'Redis.new(url: "redis://#{ENV[\'CACHE\']}/1")\n' };

test.each([
  ['Python', python],
  ['JavaScript', javascript],
  ['Ruby', ruby],
])('%s: a variable behind the scheme may hold a port', async (_, files) => {
  expect(await found(project(files, 'redis:6379'))).toEqual([]);
  expect(await found(project(files, 'redis'))).toEqual([]);
  expect(await found(project(files, 'redis:6380'))).toEqual(['config/wrong-port compose.yml:5']);
});

test('but not where the code adds one', async () => {
  const files = django('f"redis://{os.environ[\'CACHE\']}:6379/1"');
  expect(await found(project(files, 'redis:6379'))).toEqual(['config/invalid-url compose.yml:5']);
});
