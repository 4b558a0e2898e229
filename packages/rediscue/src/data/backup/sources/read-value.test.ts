import { expect, test } from 'vitest';
import { type Command, RedisError, type Reply } from '../../../redis/index.ts';
import { readValue } from './read-value.ts';

function readHash(hpttl: string, keyspace: string): ReturnType<typeof readValue> {
  const replies: Record<string, Reply> = {
    TYPE: Buffer.from('hash'),
    HGETALL: [Buffer.from('field'), Buffer.from('value')],
    HPTTL: new RedisError(hpttl),
    INFO: Buffer.from(`db0:keys=1,expires=0,avg_ttl=0${keyspace}\r\n`),
  };
  const call = async ([name]: Command): Promise<Reply> => replies[String(name)] ?? null;
  return readValue(Buffer.from('key'), { call, ask: (...commands) => Promise.all(commands.map(call)) });
}

test("a hash isn't read without the TTLs that its fields may have", async () => {
  const refused = "NOPERM User backup has no permissions to run the 'hpttl' command";
  expect(await readHash(refused, ',subexpiry=1')).toContain('may have TTLs');
  expect(await readHash(refused, '')).toContain('may have TTLs');
  expect(await readHash(refused, ',subexpiry=0')).toHaveProperty('body');
  expect(await readHash("ERR unknown command 'HPTTL'", '')).toHaveProperty('body');
});
