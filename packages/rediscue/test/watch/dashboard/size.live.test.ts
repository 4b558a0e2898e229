import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';

const dist = new URL('../../../dist/', import.meta.url);
const kibibytes = (content: Buffer): number => content.length / 1024;

test('the script and styles of the dashboard are at most 90 KiB', () => {
  const files = ['app.js', 'app.css'].map((name) => gzipSync(readFileSync(new URL(`dashboard/${name}`, dist))));
  expect(files.reduce((sum, file) => sum + kibibytes(file), 0)).toBeLessThanOrEqual(90);
});
