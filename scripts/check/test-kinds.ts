import { globSync, readFileSync } from 'node:fs';

const patterns = [
  'packages/*/src/**/*.test.ts',
  'packages/*/test/**/*.test.ts',
  'testbed/**/*.test.ts',
  'gauntlet/**/*.test.ts',
  'scripts/**/*.test.ts',
  'examples/**/*.test.ts',
  'bench/**/*.test.ts',
];

/**
 * - `unit`, `NAME.test.ts`: needs no server, no program and no build.
 * - `journey`, `NAME.journey.test.ts`: runs commands of the built program, and needs only a Redis server.
 * - `live`, `NAME.live.test.ts`: may need anything.
 */
export type TestKind = 'unit' | 'journey' | 'live';

export function kindOf(file: string): TestKind {
  if (file.endsWith('.live.test.ts')) return 'live';
  return file.endsWith('.journey.test.ts') ? 'journey' : 'unit';
}

/** In these tests, a diagnosis measures waits of a few hundred milliseconds. A busy machine makes all that long. */
export const measuresWaits = (file: string): boolean =>
  kindOf(file) === 'live' && ['test/time-outs', 'test/diagnose/stalls'].some((at) => isInFolder(file, at));

/** All test files, relative to the root of the repository. */
export function testFiles(): string[] {
  return globSync(patterns, { exclude: ['**/node_modules'] }).map((file) => file.replaceAll('\\', '/'));
}

/**
 * `folder` counts from the root of the repository, from `packages`, or from `src` and `test` of a package. So `data`
 * means both `packages/rediscue/src/data` and `packages/rediscue/test/data`. It may also name one file.
 */
export function isInFolder(file: string, folder: string): boolean {
  const wanted = `${folder.replace(/^\.\//, '').replace(/\/+$/, '')}/`;
  const starts = [/^/, /^packages\//, /^packages\/\w+\//, /^packages\/\w+\/(src|test)\//];
  return starts.some((start) => `${file.replace(start, '')}/`.startsWith(wanted));
}

const variable = 'RUN_FILES';

/** Environment variables that make vitest run only the files that are listed in this file, as JSON. */
export const onlyFilesIn = (list: string): Record<string, string> => ({ [variable]: list });

/** What vitest is to run. It takes the variable away: tests may start a vitest of their own. */
export function chosenTests(): string[] {
  const list = process.env[variable];
  delete process.env[variable];
  return list === undefined ? patterns : (JSON.parse(readFileSync(list, 'utf8')) as string[]);
}
