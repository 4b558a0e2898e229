import { expect, test } from 'vitest';
import { findingsInFiles } from '../../found-in-files.fixture.ts';

const files = (name: string, code: string, variable: string) => ({
  'compose.yaml':
    `services:\n  app:\n    build: .\n    environment:\n      ${variable}\n      LEVEL: info\n  cache:\n    ` +
    'image: valkey/valkey:8.0\n',
  'package.json': '{"dependencies":{"ioredis":"5.9.0","bullmq":"5.1.0"}}',
  [name]: code,
});
const url = 'CACHE_URL: redis://cache:6379';

test.each([
  ['app.js', "const Redis = require('ioredis');\nnew Redis('redis://localhost:6379');\n", url, 'process.env.CACHE_URL'],
  [
    'app.py',
    "from celery import Celery\nCelery('a', broker='redis://localhost:6379/0')\n",
    url,
    'os.environ["CACHE_URL"]',
  ],
  ['config/redis.yml', "# <%= %>\nproduction: { url: 'redis://localhost:6379' }\n", url, '<%= ENV["CACHE_URL"] %>'],
  ['app.rb', "require 'redis'\nRedis.new(host: 'localhost')\n", 'REDIS_HOST: cache', 'ENV["REDIS_HOST"]'],
  [
    'queue.js',
    "const { Queue } = require('bullmq');\nnew Queue('mail');\n",
    url,
    'in CACHE_URL: `connection: { url: process.env.CACHE_URL }`',
  ],
  ['queue.js', "const { Queue } = require('bullmq');\nnew Queue('mail');\n", 'A: b', 'address cache:6379: `connection'],
  ['app.js', "const Redis = require('ioredis');\nnew Redis({ host: 'localhost' });\n", 'A: b', 'Use the service name'],
])('%s: %s with %s', async (name, code, variable, remedy) => {
  const found = await findingsInFiles(files(name, code, variable), /^config\//);
  expect(found.map(({ cause, found: { where } }) => [cause.code, where?.[0]?.file, where?.[0]?.line])).toEqual([
    ['config/localhost-in-container', name, 2],
  ]);
  expect(found[0]?.found.remedies?.[0]?.title).toContain(remedy);
});
