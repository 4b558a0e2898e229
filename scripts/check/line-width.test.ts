import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const packages = join(import.meta.dirname, '../../packages');
const maxColumns = 120;

const exemptFiles = [/\.test\.tsx?$/, /\/generated\//];

/** The path of an import cannot be split. */
const isTooWide = (line: string): boolean =>
  line.length > maxColumns && [...line].length > maxColumns && !/^import .* from '[^']+';$/.test(line);

// The formatter leaves long strings, regular expressions and comments as they are.
test('lines of source code fit in 120 columns', () => {
  const files = globSync('*/src/**/*.{ts,tsx}', { cwd: packages })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => !exemptFiles.some((pattern) => pattern.test(file)));
  expect(files.length).toBeGreaterThan(100);
  const found = files.flatMap((file) =>
    readFileSync(join(packages, file), 'utf8')
      .split('\n')
      .flatMap((line, index) => (isTooWide(line) ? [`${file}:${index + 1}`] : [])),
  );
  expect(found).toEqual([]);
});
