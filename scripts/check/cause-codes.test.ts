import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { catalogue } from '../../packages/rediscue/src/diagnose/judge/causes/catalogue.ts';

const root = join(import.meta.dirname, '../..');
const read = (file: string): string => readFileSync(join(root, file), 'utf8');

// Reports and stored incidents have their codes as plain strings, so the types don't see a wrong one there.
test('each code that the source names is that of a cause or of an error', () => {
  const families = new Set(Object.keys(catalogue).map((code) => code.split('/')[0]));
  const named = new RegExp(`(?<=')(?:${[...families].join('|')})/[a-z-]*[a-z](?=')`, 'g');
  const files = globSync('packages/*/src/**/*.{ts,tsx}', { cwd: root }).filter(
    (file) => !/\.(test|fixture)\./.test(file),
  );
  // Our own errors, and the IDs of the messages that `explain` knows.
  const errors = new Set([
    ...(read('docs/reference/errors.md').match(/[a-z-]+\/[a-z-]+/g) ?? []),
    ...files
      .filter((file) => file.includes('errors/table/'))
      .flatMap((file) => read(file).match(/(?<=\bid: ')[^']+/g) ?? []),
  ]);
  const codes = files.flatMap((file) => (read(file).match(named) ?? []).map((code) => ({ file, code })));
  expect(codes.length).toBeGreaterThan(500);
  const unknown = codes.filter(({ code }) => !Object.hasOwn(catalogue, code) && !errors.has(code));
  expect(unknown.map(({ file, code }) => `${file}: ${code}`)).toEqual([]);
});
