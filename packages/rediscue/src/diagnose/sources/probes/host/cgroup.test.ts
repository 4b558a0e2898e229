import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { usedMemory } from './cgroup.ts';

test.each([
  [1, 'memory.usage_in_bytes', 'total_'],
  [2, 'memory.current', ''],
] as const)('cached files are no used memory in version %i', (version, file, prefix) => {
  const folder = mkdtempSync(join(tmpdir(), 'cgroup-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, file), '300\n');
  writeFileSync(join(folder, 'memory.stat'), `${prefix}inactive_file 190\n${prefix}active_file 10\n`);
  expect(usedMemory(folder, version)).toBe(100);
});
