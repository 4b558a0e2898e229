import { expect, test } from 'vitest';
import { filesOf } from '../files.fixture.ts';
import { projectModel, readersFor } from './index.ts';

async function problemsOf(library: string, made: string, options: string) {
  const files = filesOf({
    'Cache.cs': `using ${library};\nclass Cache { object client = ${made}(configuration["Redis:Main"]); }\n`,
    'appsettings.json': `{ "Redis": { "Main": "cache:6379,${options}" } }\n`,
  });
  const [one] = projectModel(files, await readersFor(files.paths)).targets;
  return one?.target.fact.problems.map(({ kind, part, text }) => `${kind} ${part} ${text}`);
}

test.each([
  ['FreeRedis', 'new RedisClient', 'pwd=u8Zr2Kq0pLw5', ['altered-value password pwd=']],
  ['CSRedis', 'new CSRedisClient', 'password=u8Zr2Kq0pLw5,db=2,ssl=false', []],
  ['StackExchange.Redis', 'ConnectionMultiplexer.Connect', 'pwd=u8Zr2Kq0pLw5,ssl=false', ['invalid-url option pwd']],
])('%s with %s(…%s)', async (library, made, options, expected) => {
  expect(await problemsOf(library, made, options)).toEqual(expected);
});
