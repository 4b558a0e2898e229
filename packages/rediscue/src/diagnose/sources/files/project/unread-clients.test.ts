import { describe, expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { projectModel, readersFor, unreadable } from './index.ts';

const compose = { 'docker-compose.yml': 'services:\n  cache:\n    image: redis:8\n' };
const ioredis = "import Redis from 'ioredis';\n";
const why = 'the files do not show which Redis this client connects to';

async function notChecked(texts: Record<string, string>): Promise<string[]> {
  const files = filesOf(texts);
  const model = projectModel(files, await readersFor(files.paths));
  expect(model.problems.every(({ isLeftOut }) => isLeftOut)).toBe(true);
  return unreadable(model).map((each) => `${each.what}: ${each.why}`);
}

describe('a client is not checked where nothing is known of its address', () => {
  test.each<[string, string, string]>([
    ['app.js', `${ioredis}new Redis(await load());`, 'app.js:2'],
    ['app.js', `${ioredis}const found = await find();\nnew Redis({ host: found.host, port: 6379 });`, 'app.js:3'],
    ['app.py', 'import redis\nr = redis.Redis(host=find(), port=6379)\n', 'app.py:2'],
    ['app.py', 'import redis\ndef make(url):\n    return redis.from_url(url)\nmake(find())\n', 'app.py:3'],
    ['app.rb', 'Redis.new(**load_settings)', 'app.rb:1'],
    ['app.php', '<?php\n$r = new Predis\\Client(load());', 'app.php:2'],
    [
      'main.go',
      'package main\nimport "github.com/redis/go-redis/v9"\n' +
        'func main() {\n\tredis.NewClient(&redis.Options{Addr: find()})\n}',
      'main.go:4',
    ],
  ])('%s %j', async (file, text, place) => {
    expect(await notChecked({ [file]: text, ...compose })).toEqual([`${place}: ${why}`]);
  });

  test('beside another client, whose address is known', async () => {
    const text = `${ioredis}new Redis(process.env.REDIS_URL);\nnew Redis(await find());`;
    expect(await notChecked({ 'app.js': text, '.env': 'REDIS_URL=redis://cache:6379\n' })).toEqual([
      `app.js:3: ${why}`,
    ]);
  });
});

describe('all is well where the address is known, or may come from elsewhere', () => {
  test.each<[string, Record<string, string>]>([
    ['a default address', { 'app.js': `${ioredis}new Redis();` }],
    ['a variable', { 'app.js': `${ioredis}new Redis(process.env.REDIS_URL);` }],
    [
      'a variable that no code is seen to read',
      { 'app.js': `${ioredis}new Redis(load());`, '.env': 'REDIS_URL=redis://a\n' },
    ],
    [
      'settings that no client is seen to take',
      { 'app.js': `${ioredis}new Redis(load());`, 'config.js': 'export const redis = { url: process.env.REDIS_URL };' },
    ],
    ['a function that nobody calls', { 'app.py': 'import redis\ndef make(url):\n    return redis.from_url(url)\n' }],
    [
      'what an object was given',
      {
        'store.go':
          'package a\nimport "github.com/redis/go-redis/v9"\nfunc (s Store) Open() {\n' +
          '\tredis.NewClient(&redis.Options{Addr: s.Addr})\n}\nfunc b(s Store) { s.Open() }',
      },
    ],
    ['a client that is made elsewhere', { 'app.py': 'import redis\nredis.Redis(connection_pool=find())\n' }],
    ['a test', { 'test/app.test.js': `${ioredis}new Redis(load());` }],
  ])('%s', async (_, texts) => {
    expect(await notChecked({ ...texts, ...compose })).toEqual([]);
  });
});
