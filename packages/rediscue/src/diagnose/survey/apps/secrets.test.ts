import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { secretsOfEnvFiles, secretsOfSettings } from './secrets.ts';

function folderWith(files: Record<string, string | Buffer>): string {
  const folder = mkdtempSync(join(tmpdir(), 'app-files-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return folder;
}

test.each([
  ['.env', 'DB_PASSWORD=sunflower # since May\n'],
  ['.env', 'export DB_PASSWORD=`sunflower`\r\n'],
  ['.env.local', '\uFEFFdb_password="sunflower"'],
  ['shop.env', 'DATABASE=postgres://shop:sunflower@db/shop'],
  ['.env', Buffer.from('\uFEFFDB_PASSWORD=sunflower\r\n', 'utf16le')],
])('finds the secret of %s (%#)', (name, content) => {
  expect(secretsOfEnvFiles(folderWith({ [name]: content }))).toContain('sunflower');
});

test('finds the secrets of arguments, of the files that they name, and of settings', () => {
  const elsewhere = folderWith({ 'shop.ini': 'password = marigold' });
  const folder = folderWith({ 'config/database.yml': 'db:\n  password: sunflower\n  user: shopkeeper\n' });
  const command = ['shop', '--db-password', 'cornflower', `--settings=${elsewhere}/shop.ini`];
  expect(new Set(secretsOfSettings(folder, command))).toEqual(new Set(['cornflower', 'marigold', 'sunflower']));
});
