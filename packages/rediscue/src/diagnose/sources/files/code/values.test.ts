import { describe, expect, test } from 'vitest';
import { read } from './languages.fixture.ts';

describe('a fixed value that something unknown may replace is not known', () => {
  test.each([
    ['js', "import Redis from 'ioredis';\nlet host = 'a';\nif (x) host = find();\nnew Redis({ host });"],
    ['py', 'import redis\nhost = "a"\nif x:\n    host = find()\nredis.Redis(host=host)'],
    [
      'go',
      'import "github.com/redis/go-redis/v9"\nfunc main() {\n\taddr := "a:1"\n\tif x {\n' +
        '\t\taddr = find()\n\t}\n\tredis.NewClient(&redis.Options{Addr: addr})\n}',
    ],
    [
      'java',
      'import redis.clients.jedis.Jedis;\nclass A { void a() {\n' +
        'String url = "redis://a";\nurl = find();\nnew Jedis(url); } }',
    ],
    [
      'rs',
      'fn main() {\nlet url = match find() { Ok(u) => u, Err(_) => "redis://a/".to_string() };\n' +
        'redis::Client::open(url);\n}',
    ],
  ] as const)('%s', (language, text) => {
    // biome-ignore format: a table
    expect(read(language, text)).toEqual([]);
  });

  test('one that nothing replaces is, and a variable counts first', () => {
    expect(read('py', 'import redis\nhost = "a"\nredis.Redis(host=host)')).toEqual(['REDIS_HOST=a']);
    expect(
      read(
        'js',
        "import Redis from 'ioredis';\nlet h = 'a';\nif (x) h = process.env.REDIS_HOST;\nnew Redis({ host: h });",
      ),
    ).toEqual(['REDIS_HOST=$REDIS_HOST=a']);
  });
});

describe('a text that grows is not known by its beginning', () => {
  test.each([
    [
      'js',
      "import Redis from 'ioredis';\nlet url = 'redis://';\nfor (const each of parts) url += each;\nnew Redis(url);",
    ],
    ['php', "<?php\n$url = 'tcp://';\n$url .= find();\nnew Predis\\Client($url);"],
    ['cs', 'using StackExchange.Redis;\nvar to = "a";\nto += ":" + port;\nConnectionMultiplexer.Connect(to);'],
    ['rb', "require 'redis'\nurl = 'redis://'\nurl << find\nRedis.new(url: url)"],
    [
      'rs',
      'fn main() {\nlet mut url = String::from("redis://");\nurl.push_str(&find());\nredis::Client::open(url);\n}',
    ],
  ] as const)('%s', (language, text) => {
    // biome-ignore format: a table
    expect(read(language, text)).toEqual([]);
  });
});

describe('numbers are added, not joined', () => {
  test.each([
    ['js', "import Redis from 'ioredis';\nconst base = 6379;\nnew Redis(base + 1, 'a');"],
    ['py', 'import redis\nBASE = 6379\nredis.Redis(host="a", port=BASE + 1)'],
    ['java', 'import redis.clients.jedis.Jedis;\nclass A { Jedis a = new Jedis("a", 6379 + 1); }'],
    ['rb', "require 'redis'\nRedis.new(host: 'a', port: 6379 + 1)"],
  ] as const)('%s', (language, text) => {
    expect(read(language, text).toSorted()).toEqual(['REDIS_HOST=a', 'REDIS_PORT=6380']);
  });

  test('a sum with something unknown is unknown, and a text with a number is a text', () => {
    expect(read('js', "import Redis from 'ioredis';\nnew Redis(7000 + index, 'a');")).toEqual(['REDIS_HOST=a']);
    expect(read('js', "import Redis from 'ioredis';\nfor (let i = 0; i < 3; i++) new Redis(7000 + i, 'a');")).toEqual([
      'REDIS_HOST=a',
    ]);
    expect(read('js', "import Redis from 'ioredis';\nnew Redis('redis://a:' + 6379 + '/' + 1);")).toEqual([
      'REDIS_URL=redis://a:6379/1',
    ]);
  });
});

test('what follows a counter is read', () => {
  const text = 'count++\n\taddr := "a:1"\n\tredis.NewClient(&redis.Options{Addr: addr})';
  expect(read('go', `import "github.com/redis/go-redis/v9"\nfunc main() {\n\t${text}\n}`)).toEqual([
    'REDIS_URL=redis://a:1',
  ]);
});

describe('an argument with a name is given to no other parameter', () => {
  test.each([
    ['py', 'import redis\ndef make(host="a", port=1):\n    return redis.Redis(host=host, port=port)\nmake(port=7000)'],
    ['rb', "require 'redis'\ndef make(host: 'a', port: 1)\n  Redis.new(host: host, port: port)\nend\nmake(port: 7000)"],
    [
      'php',
      '<?php\n' +
        "function make($host = 'a', $port = 1) { return new Predis\\Client(['host' => $host, 'port' => $port]); }\nmake(port: 7000);",
    ],
  ] as const)('%s', (language, text) => {
    // biome-ignore format: a table
    expect(read(language, text).toSorted()).toEqual(['REDIS_HOST=a', 'REDIS_PORT=7000']);
  });
});
