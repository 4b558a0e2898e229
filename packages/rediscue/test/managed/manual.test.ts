import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { imitations, type ManagedName } from '../../../../testbed/managed/index.ts';
import { columns, rows } from './matrix.ts';

const page = readFileSync(join(import.meta.dirname, '../../../../docs/managed.md'), 'utf8');

/** The cells of the first table below a heading, without the line under its head. */
function tableBelow(heading: string): string[][] {
  const [table = ''] = /(^\|.*\n)+/m.exec(page.slice(page.indexOf(`\n## ${heading}\n`))) ?? [];
  return table
    .trim()
    .split('\n')
    .toSpliced(1, 1)
    .map((line) =>
      line
        .split('|')
        .slice(1, -1)
        .map((cell) => cell.trim()),
    );
}

test('the manual shows the matrix that is tested, and marks the imitations', () => {
  const names = Object.keys(columns) as ManagedName[];
  expect(tableBelow('What works where')).toEqual([
    ['', ...names.map((name) => `${columns[name]}${name in imitations ? ' \\*' : ''}`)],
    ...rows.map(({ title, refused }) => [
      `\`${title}\``,
      ...names.map((name) => (refused[name] ? `no ${refused[name]}` : 'works')),
    ]),
  ]);
});

test('the manual gives the sources of each imitation', () => {
  expect(tableBelow('The imitations').slice(1)).toEqual(
    Object.values(imitations).map(({ title, sources, guessed }) => [
      title,
      sources.info,
      sources.commands,
      sources.errors,
      guessed,
    ]),
  );
});
