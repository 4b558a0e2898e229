import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { loadConfig } from './load.ts';

const folder = mkdtempSync(join(tmpdir(), 'rediscue-config-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test('rediscue.yml counts where there is no rediscue.yaml', async () => {
  expect(await loadConfig(folder)).toBeNull();
  writeFileSync(join(folder, 'rediscue.yml'), Buffer.from('\uFEFFtargets: { short: redis://h }\n', 'utf16le'));
  expect(await loadConfig(folder)).toMatchObject({
    file: 'rediscue.yml',
    settings: { targets: { short: 'redis://h' } },
  });
  writeFileSync(join(folder, 'rediscue.yaml'), 'targets: { long: redis://h }\n');
  expect(await loadConfig(folder)).toMatchObject({
    file: 'rediscue.yaml',
    settings: { targets: { long: 'redis://h' } },
  });
});

test('UTF-16 without a byte order mark is refused for its zero bytes', async () => {
  writeFileSync(join(folder, 'rediscue.yaml'), 'targets: { shop: redis://h }\n', 'utf16le');
  await expect(loadConfig(folder)).rejects.toThrow('it has zero bytes, so save it as UTF-8');
});
