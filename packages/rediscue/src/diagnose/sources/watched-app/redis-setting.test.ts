import { expect, it } from 'vitest';
import { isRedisSetting } from './redis-setting.ts';

it.each([
  ['{\n "redis_host": "127.0.0.1",\n "redis_port": 6390,\n}', true],
  ['redis:\n  host: cache\n  port: 6390', true],
  ['[redis]\nport = 6390', true],
  ["'redis' => [\n  'port' => 6390,\n]", true],
  ['CACHE=redis://localhost:6390/0', true],
  ['{\n "redis_port": 6379,\n "metrics_port": 6390\n}', false],
  ['redis:\n  port: 6379\nstatsd:\n  port: 6390', false],
  ['[redis]\nport = 6379\n[statsd]\nport = 6390', false],
  ['# redis_port 6390', false],
  ['redis_port: 16390', false],
])('%j sets 6390 for Redis: %s', (text, is) => {
  expect(isRedisSetting(text, '6390')).toBe(is);
});
