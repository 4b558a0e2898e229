import { expect, test } from 'vitest';
import { foundInFiles } from '../../../judge/found-in-files.fixture.ts';

const env = (host: string) => `REDIS_HOST=${host}\nREDIS_PASSWORD=p4Zr2Kq0pLw5\n`;
const found = async (file: string, code: string, host = 'cache.example.com') =>
  (
    await foundInFiles(
      { '.env': env(host), 'package.json': '{"dependencies":{"ioredis":"5.4.1","bullmq":"5"}}', [file]: code },
      /^auth\//,
    )
  ).map((each) => each.split(' ').slice(0, 2).join(' '));

const python = (other: string) =>
  'import os, redis\none = redis.Redis(host=os.environ["REDIS_HOST"], password=os.environ["REDIS_PASSWORD"])\n' +
  `${other}\n`;
const script = (other: string) =>
  "import Redis from 'ioredis';\nimport { Queue } from 'bullmq';\n" +
  `const one = new Redis({ host: process.env.REDIS_HOST, password: process.env.REDIS_PASSWORD });\n${other}\n`;

test.each([
  ['app.py', python('two = redis.Redis(host=os.environ["REDIS_HOST"])'), 3],
  ['app.js', script("new Queue('mail', { connection: { host: process.env.REDIS_HOST } });"), 4],
  ['app.js', script('const two = new Redis({ host: process.env.REDIS_HOST, lazyConnect: true });'), 4],
  [
    'app.rb',
    "one = Redis.new(host: ENV['REDIS_HOST'], password: ENV['REDIS_PASSWORD'])\n" +
      "two = Redis.new(host: ENV['REDIS_HOST'])\n",
    2,
  ],
])('a client without the password that another one sends: %s', async (file, code, line) => {
  expect(await found(file, code)).toEqual([`auth/password-missing ${file}:${line}`]);
});

test.each([
  [
    'both have it',
    'app.py',
    python('two = redis.Redis(host=os.environ["REDIS_HOST"], password=os.environ["REDIS_PASSWORD"])'),
  ],
  ['it logs in later', 'app.js', script('const two = new Redis({ host: process.env.REDIS_HOST });\ntwo.auth(secret);')],
  ['it is given more', 'app.js', script('const two = new Redis({ host: process.env.REDIS_HOST, ...options() });')],
  ['it is given more', 'app.py', python('two = redis.Redis(host=os.environ["REDIS_HOST"], **options)')],
  ['it has another server', 'app.py', python('two = redis.Redis(host=os.environ["OTHER_HOST"])')],
  ['it takes a URL', 'app.py', python('two = redis.from_url(os.environ["REDIS_URL"])')],
])('quiet where %s: %s', async (_, file, code) => {
  expect(await found(file, code)).toEqual([]);
});

test('quiet on a person’s own machine, where the server may ask for none', async () => {
  expect(await found('app.py', python('two = redis.Redis(host=os.environ["REDIS_HOST"])'), 'localhost')).toEqual([]);
});
