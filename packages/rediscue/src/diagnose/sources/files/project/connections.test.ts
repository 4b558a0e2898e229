import { expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { projectModel } from './index.ts';
import { readersFor } from './readers.ts';

/** Servers, with `:***@` where a password would be sent. */
async function serversOf(env: string, code: string): Promise<string[]> {
  const files = filesOf({ '.env': env, 'app.py': `import os, redis\n${code}\n` });
  return projectModel(files, await readersFor(files.paths))
    .targets.map(({ target }) => target.fact.name.replace('redis://', ''))
    .toSorted();
}
const variable = (name: string) => `os.environ["${name}"]`;

test.each([
  [
    'hosts and a password from variables',
    'ONE_HOST=a\nTWO_HOST=b\nTWO_PASSWORD=k3Qv9sWm2xT7\n',
    `one = redis.Redis(host=${variable('ONE_HOST')})\n` +
      `two = redis.Redis(host=${variable('TWO_HOST')}, password=${variable('TWO_PASSWORD')})`,
  ],
  [
    'a password in the code',
    'ONE_HOST=a\nTWO_HOST=b\n',
    `one = redis.Redis(host=${variable('ONE_HOST')})\n` +
      `two = redis.Redis(host=${variable('TWO_HOST')}, password="k3Qv9sWm2xT7")`,
  ],
  [
    'hosts in the code',
    'REDIS_PASSWORD=k3Qv9sWm2xT7\n',
    `two = redis.Redis(host="b", password=${variable('REDIS_PASSWORD')})\none = redis.Redis(host="a")`,
  ],
  [
    'hosts in one line of the code',
    'REDIS_PASSWORD=k3Qv9sWm2xT7\n',
    `one = redis.Redis(host="a"); two = redis.Redis(host="b", password=${variable('REDIS_PASSWORD')})`,
  ],
  [
    'a host in the code beside one from a variable',
    'REDIS_PASSWORD=k3Qv9sWm2xT7\nREDIS_HOST=b\n',
    `two = redis.Redis(host=${variable('REDIS_HOST')}, password=${variable('REDIS_PASSWORD')})\n` +
      'one = redis.Redis(host="a")',
  ],
  [
    'a fixed URL beside a host from a variable',
    'REDIS_PASSWORD=k3Qv9sWm2xT7\nREDIS_HOST=b\n',
    `one = redis.from_url("redis://a")\n` +
      `two = redis.Redis(host=${variable('REDIS_HOST')}, password=${variable('REDIS_PASSWORD')})`,
  ],
  [
    'a fixed URL beside a fixed host',
    'REDIS_PASSWORD=k3Qv9sWm2xT7\n',
    `one = redis.from_url("redis://a")\ntwo = redis.Redis(host="b", password=${variable('REDIS_PASSWORD')})`,
  ],
])('a password goes only to the server that code gives it to: %s', async (_, env, code) => {
  expect(await serversOf(env, code)).toEqual([':***@b:6379', 'a:6379']);
});

test('clients of one server, and code that takes a URL or else a host, connect to one', async () => {
  const host = 'os.environ.get("REDIS_HOST", "localhost")';
  const password = 'password=os.environ.get("REDIS_PASSWORD")';
  const twice = `one = redis.Redis(host=${host}, ${password})\ntwo = redis.Redis(host=${host}, ${password})`;
  expect(await serversOf('REDIS_HOST=a\nREDIS_PASSWORD=k3Qv9sWm2xT7\n', twice)).toEqual([':***@a:6379']);
  const either =
    `if "REDIS_URL" in os.environ:\n  one = redis.from_url(${variable('REDIS_URL')})\n` +
    `else:\n  one = redis.Redis(host=${host}, ${password})`;
  expect(await serversOf('REDIS_URL=redis://u\n', either)).toEqual(['u:6379']);
  expect(await serversOf('REDIS_HOST=a\n', either)).toEqual(['a:6379']);
});

test('a password that only the other way to connect takes is not sent', async () => {
  const login = 'REDIS_PASSWORD=k3Qv9sWm2xT7\n';
  const other = `redis.Redis(host=os.environ.get("REDIS_HOST", "localhost"), password=${variable('REDIS_PASSWORD')})`;
  const url = `redis.from_url(${variable('REDIS_URL')})`;
  for (const code of [
    `one = ${url} if "REDIS_URL" in os.environ else ${other}`,
    `if "REDIS_URL" in os.environ:\n  one = ${url}\nelse:\n  one = ${other}`,
  ]) {
    expect(await serversOf(`${login}REDIS_URL=redis://u\n`, code)).toEqual(['u:6379']);
    expect(await serversOf(`${login}REDIS_URL=redis://u\nREDIS_HOST=a\n`, code)).toEqual(['u:6379']);
    expect(await serversOf(`${login}REDIS_HOST=a\n`, code)).toEqual([':***@a:6379']);
  }
  const both = `redis.from_url(${variable('REDIS_URL')}, password=${variable('REDIS_PASSWORD')})`;
  expect(await serversOf(`${login}REDIS_URL=redis://u\n`, both)).toEqual([':***@u:6379']);
});

test.each([
  ['OTHER_URL', 'u:6379'],
  ['CACHE_URL', 'u:6379'],
  ['CELERY_BROKER_URL', 'u:6379'],
  ['REDIS_URL', ':***@u:6379'],
  ['REDIS_CACHE_URL', ':***@u:6379'],
])('without code, REDIS_PASSWORD is for servers that are called after Redis: %s', async (name, server) => {
  expect(await serversOf(`${name}=redis://u\nREDIS_PASSWORD=k3Qv9sWm2xT7\n`, '')).toEqual([server]);
});
