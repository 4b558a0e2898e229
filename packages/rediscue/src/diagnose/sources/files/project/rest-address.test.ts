import { expect, test } from 'vitest';
import { foundInFiles } from '../../../judge/found-in-files.fixture.ts';

const packageFile = { 'package.json': '{"dependencies":{"@upstash/redis":"1.34.0","ioredis":"5.4.1"}}' };
const client = "import { Redis } from '@upstash/redis';\nexport const redis = Redis.fromEnv();\n";

test.each<[string, string, string, string[]]>([
  ['.env', 'UPSTASH_REDIS_REST_URL=redis://default:p4Zr2Kq0pLw5@moth.upstash.io:38117', client, ['.env:1']],
  [
    '.env.local',
    'UPSTASH_REDIS_REST_URL="rediss://default:p4Zr2Kq0pLw5@moth.upstash.io:6379"',
    client,
    ['.env.local:1'],
  ],
  ['.env', 'A=1\nKV_REST_API_URL=redis://default:p4Zr2Kq0pLw5@moth.kv.vercel-storage.com:30000', client, ['.env:2']],
  ['.env', 'UPSTASH_REDIS_REST_URL=https://moth.upstash.io\nUPSTASH_REDIS_REST_TOKEN=p4Zr2Kq0pLw5', client, []],
  [
    '.env',
    'UPSTASH_REDIS_REST_URL=rediss://default:p4Zr2Kq0pLw5@moth.upstash.io:6379',
    "import Redis from 'ioredis';\nexport const redis = new Redis(process.env.UPSTASH_REDIS_REST_URL);\n",
    [],
  ],
  ['.env', 'REDIS_URL=rediss://default:p4Zr2Kq0pLw5@moth.upstash.io:6379', client, []],
])('%s: %s', async (file, line, code, expected) => {
  const found = await foundInFiles(
    { ...packageFile, [file]: `${line}\n`, 'lib/redis.ts': code },
    /^config\/invalid-url/,
  );
  expect(found.map((each) => each.split(' ')[1])).toEqual(expected);
  expect(found.join('')).not.toContain('p4Zr2Kq0pLw5');
});
