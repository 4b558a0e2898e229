import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { settleLossIn } from './settle-loss.ts';

test.each(['{"Resources":{}}', '{"nodes":3}', '{"nodes":["web"]}'])("ignores another tool's stack.json: %s", (text) => {
  const folder = mkdtempSync(join(tmpdir(), 'settle-loss-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'stack.json'), text);
  settleLossIn(join(folder, 'redis', 'data'));
  expect(readdirSync(folder)).toEqual(['stack.json']);
});
