import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const source = join(import.meta.dirname, '../../packages/rediscue/src');

/** The type of a field is `number | undefined`. These are the ways to get around that. */
const shortcuts = [
  /\binfoNumber\([^()]*\)\)? (\?\?|\|\|) 0\b/,
  /\bNumber\((info|stats|cpu|memory)\??\.get\(/,
  /\bnumberOf\(info\??\.get\([^()]*\)\) (\?\?|\|\|) 0\b/,
];

test('no code takes a field that is missing in INFO for zero', () => {
  const files = readdirSync(source, { recursive: true, encoding: 'utf8' }).filter((file) =>
    /(?<!\.test|\.fixture)\.ts$/.test(file),
  );
  expect(files.length).toBeGreaterThan(100);
  const found = files.flatMap((file) =>
    readFileSync(join(source, file), 'utf8')
      .split('\n')
      .flatMap((line, index) => (shortcuts.some((each) => each.test(line)) ? [`${file}:${index + 1}`] : [])),
  );
  expect(found).toEqual([]);
});
