import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cautions } from './cautions.ts';
import { runbooks } from './index.ts';

const names = runbooks.map(({ name }) => name);

/** The names that `pattern` captures in the sources of a folder and that no runbook has, each with its file. */
function unknownNames(path: string, pattern: RegExp): string[] {
  const folder = join(import.meta.dirname, path);
  const found = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.test)\.ts$/.test(file))
    .flatMap((file) =>
      [...readFileSync(join(folder, file), 'utf8').matchAll(pattern)].map(([, name = '']) => ({ file, name })),
    );
  expect(found.length, `sources that match ${pattern}`).toBeGreaterThan(20);
  return found.filter(({ name }) => !names.includes(name)).map(({ file, name }) => `${name} in ${file}`);
}

test('every runbook of this folder is listed', () => {
  expect(unknownNames('.', /defineRunbook\b.*\(\{\s+name: '(.+)'/g), 'add it to run/runbooks/index.ts').toEqual([]);
});

test('every runbook that a fix names exists', () => {
  const unknown = unknownNames('../../diagnose/judge/causes', /\brunbook: '(.+?)'/g);
  expect(unknown, 'correct the name, or add the runbook to run/runbooks/index.ts').toEqual([]);
});

test('every caution is about a runbook', () => {
  expect(Object.keys(cautions).filter((name) => !names.includes(name))).toEqual([]);
});
