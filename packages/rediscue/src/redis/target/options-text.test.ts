import { describe, expect, test } from 'vitest';
import { parseTarget, type Source } from './index.ts';

const source: Source = { kind: 'file', name: 'ConnectionStrings__Redis', place: { file: 'appsettings.json', line: 3 } };
const read = (text: string) => parseTarget(text, source);

describe('an address with options, as .NET clients write it', () => {
  test.each([
    ['cache:6379,abortConnect=false', 'redis://cache:6379', null],
    ['cache,password=s3cr=t=', 'redis://:***@cache:6379', 's3cr=t='],
    [
      'shop.redis.cache.windows.net:6380,password=Ab1=,ssl=True,abortConnect=False',
      'rediss://:***@shop.redis.cache.windows.net:6380',
      'Ab1=',
    ],
    ['cache,ssl=true', 'rediss://cache:6380', null],
    ['cache:1, DEFAULTDATABASE=3 , user=app, Password=p%40 , ssl=off', 'redis://app:***@cache:1/3', 'p%40'],
    ['password=p,cache:6379', 'redis://:***@cache:6379', 'p'],
    ['a:7000,b:7001,password=p', 'cluster://:***@a:7000,b:7001', 'p'],
    ['a,b,serviceName=main,allowAdmin=true', 'sentinel://a:26379,b:26379/main', null],
    [
      '127.0.0.1:6379,password=123,defaultDatabase=13,prefix=key:,max pool size=5',
      'redis://:***@127.0.0.1:6379/13',
      '123',
    ],
    ['cache:6379,$FLUSHALL=,name=shop', 'redis://cache:6379', null],
  ])('%s', (text, name, password) => {
    const { fact, credentials } = read(text);
    expect(fact.name).toBe(name);
    expect(credentials.password).toBe(password);
    expect(fact.problems).toEqual([]);
  });

  test.each([
    ['redis://cache:6379,ssl=true', 'host', 'cache:6379,ssl=true'],
    ['http://cache,abortConnect=false', 'host', 'cache:6379,abortConnect=false'],
    ['cache:6379,password=Xk9vQ2,Zw7,ssl=true', 'password', 'cache:6379,password=***,ssl=true'],
    ['cache:6379,password=Xk9vQ2,Zw=7', 'password', 'cache:6379,password=***'],
    ['cache:6379,password=p,db=2', 'option', 'cache:6379,password=***'],
    ['cache:6379,defaultDatabase=one', 'database', 'cache:6379,defaultDatabase=one'],
    ['ssl=true,password=Xk9vQ2', 'host', null],
  ])('is wrong: %s', (text, part, corrected) => {
    const { fact } = read(text);
    expect(fact.problems).toMatchObject([{ kind: 'invalid-url', part, corrected }]);
    expect(JSON.stringify(fact)).not.toMatch(/Xk9vQ2|Zw/);
  });

  test.each(['a:1,b:2', 'sentinel://a,b/main', 'redis://cache:6379/0?ssl=true', 'cache:6379'])(
    'is no such text: %s',
    (text) => {
      expect(read(text).fact.sources).toEqual([{ ...source, hasQuery: text.includes('?') || undefined }]);
    },
  );
});
