import { describe, expect, test } from 'vitest';
import { problemsIn, read } from './languages.fixture.ts';

const unclosed = 'nothing closes the bracket that begins here: what follows may be read wrongly';

describe('what follows a bracket that nothing closes is read, and the bracket is reported', () => {
  test.each([
    ['py', 2, 'import redis\nx = f(g(1)\ndef make():\n    return redis.Redis(host="a")'],
    ['py', 2, 'import redis\nx = {\n    "b": 1,\nredis.Redis(host="a")'],
    ['py', 3, 'import redis\ndef f():\n    x = [1, 2\n    return x\ndef make():\n    return redis.Redis(host="a")'],
    ['py', 2, 'import redis\nx = (1, [2, 3)\ndef make():\n    return redis.Redis(host="a")'],
    ['rb', 1, "x = f(g(1)\nRedis.new(host: 'a')"],
    ['php', 2, "<?php\n$x = f(g(1);\nnew Predis\\Client(['host' => 'a']);"],
  ] as const)('%s, line %i of %j', (language, line, text) => {
    expect(read(language, text)).toEqual(['REDIS_HOST=a']);
    expect(problemsIn(language, text)).toEqual([`${line}: ${unclosed}`]);
  });
});

test.each([
  ['js', "import Redis from 'ioredis';\nconst x = y.replace(/\\(/g, '');\nnew Redis({ host: 'a' });"],
  ['py', 'import redis\nx = f"{y:#x} ("\nredis.Redis(\nhost="a",\n)'],
  ['java', 'import redis.clients.jedis.Jedis;\nclass A { char c = \'(\'; Jedis j = new Jedis("a"); }'],
  ['rb', "x = y =~ /\\(/\nRedis.new(host: 'a')"],
  ['rb', "x = ?(\nRedis.new(host: 'a')"],
  ['exs', 'x = [?(, ?{]\nRedix.start_link(host: "a")'],
] as const)('a bracket that is a sign of a text needs no other: %s %j', (language, text) => {
  expect(read(language, text)).toEqual(['REDIS_HOST=a']);
  expect(problemsIn(language, text)).toEqual([]);
});

test('a block that begins behind `#if` and again behind `#else` is no fault', () => {
  const text = '#if A\nvoid f(int a) {\n#else\nvoid f() {\n#endif\nConnectionMultiplexer.Connect("a:1"); }';
  expect(problemsIn('cs', `using StackExchange.Redis;\n${text}`)).toEqual([]);
});
