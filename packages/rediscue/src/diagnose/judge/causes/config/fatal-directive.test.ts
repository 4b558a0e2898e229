import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { audit } from '../../../audit.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'rediscue-directive-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

async function keysOf(conf: string): Promise<string[]> {
  writeFileSync(join(folder, 'redis.conf'), conf);
  const { findings } = (await audit(folder, {})).report;
  return findings.filter(({ code }) => code === 'config/fatal-directive').map(({ key }) => key);
}

test('each refused line has a key with its directive, which stays when another line is corrected', async () => {
  const port = 'port none\n';
  const rest = 'appendonly maybe\nsentinel down-after-milliseconds main many\n';
  const [first, ...others] = await keysOf(port + rest);
  expect([first, ...others].map((key) => key?.split(' | ').at(-1))).toEqual([
    'port',
    'appendonly',
    'sentinel down-after-milliseconds',
  ]);
  expect(await keysOf(rest)).toEqual(others);
});
