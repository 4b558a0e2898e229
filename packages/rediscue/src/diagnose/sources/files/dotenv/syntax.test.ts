import { describe, expect, test } from 'vitest';
import { parseDotenv } from './parse.ts';
import { resolverOf } from './resolve.ts';
import { type SyntaxName, syntaxes } from './syntax.ts';

const programs = [
  'node',
  'dotenv',
  'dotenvExpand',
  'pythonDotenv',
  'djangoEnviron',
  'symfony',
  'phpdotenv',
  'ruby',
  'godotenv',
] as const satisfies readonly SyntaxName[];

/** The program stops there, or warns and skips the line. */
const refused = undefined;

/**
 * What the programs themselves answered: Node.js 24.21, dotenv 17, @next/env, python-dotenv 1.2, django-environ,
 * symfony/dotenv 5.4, phpdotenv 5.4, Ruby's dotenv 2.4, godotenv. `B` is set to `bee`.
 */
// biome-ignore format: a table to read
const answers: [string, ...(string | null | undefined)[]][] = [
  ['A=1', '1', '1', '1', '1', '1', '1', '1', '1', '1'],
  ['A: x', null, 'x', 'x', null, null, refused, refused, 'x', 'x'],
  ['A=one two', 'one two', 'one two', 'one two', 'one two', 'one two', refused, refused, 'one two', 'one two'],
  ['A=#b', '', '', '', '#b', '', '', '', '', '#b'],
  ['A=a#b', 'a', 'a', 'a', 'a#b', 'a', 'a#b', 'a', 'a', 'a#b'],
  ['A=redis://:p#w@h:6379/0', 'redis://:p', 'redis://:p', 'redis://:p', 'redis://:p#w@h:6379/0', 'redis://:p', 'redis://:p#w@h:6379/0', 'redis://:p', 'redis://:p', 'redis://:p#w@h:6379/0'],
  ['A="a#b"', 'a#b', 'a#b', 'a#b', 'a#b', '"a', 'a#b', 'a#b', 'a#b', 'a#b'],
  ['A=`a#b`', 'a#b', 'a#b', 'a#b', '`a#b`', '`a', '`a#b`', '`a', '`a', '`a#b`'],
  ['A="a\\nb"', 'a\nb', 'a\nb', 'a\nb', 'a\nb', 'a\\nb', 'a\nb', 'a\nb', 'a\nb', 'a\nb'],
  ['A="a\\tb"', 'a\\tb', 'a\\tb', 'a\\tb', 'a\tb', 'a\\tb', 'a\\tb', 'a\tb', 'atb', 'atb'],
  ['A="Xk\\\\29"', 'Xk\\\\29', 'Xk\\\\29', 'Xk\\\\29', 'Xk\\29', 'Xk\\29', 'Xk\\29', 'Xk\\29', 'Xk\\29', 'Xk\\29'],
  ['A=\'Xk\\\\29\'', 'Xk\\\\29', 'Xk\\\\29', 'Xk\\\\29', 'Xk\\29', 'Xk\\\\29', 'Xk\\\\29', 'Xk\\\\29', 'Xk\\\\29', 'Xk\\\\29'],
  ['A="Xk\\29"', 'Xk\\29', 'Xk\\29', 'Xk\\29', 'Xk\\29', 'Xk29', 'Xk\\29', refused, 'Xk29', 'Xk29'],
  ['A=\'${B}\'', '${B}', '${B}', 'bee', 'bee', '${B}', '${B}', '${B}', '${B}', '${B}'],
  ['A=pa$word', 'pa$word', 'pa$word', 'pa', 'pa$word', 'pa$word', 'pa', 'pa$word', 'pa', 'pa$word'],
  ['A=pa$$word', 'pa$$word', 'pa$$word', 'pa$', 'pa$$word', 'pa$$word', 'pa$', 'pa$$word', 'pa$', 'pa$$word'],
  ['A="pa$word"', 'pa$word', 'pa$word', 'pa', 'pa$word', 'pa$word', 'pa', 'pa$word', 'pa', 'pa$word'],
  ['A=\'pa$word\'', 'pa$word', 'pa$word', 'pa', 'pa$word', 'pa$word', 'pa$word', 'pa$word', 'pa$word', 'pa$word'],
  ['A=pa\\$word', 'pa\\$word', 'pa\\$word', 'pa$word', 'pa\\$word', 'pa\\$word', 'pa$word', 'pa\\$word', 'pa$word', 'pa$word'],
  ['A=1\u00a0', '1\u00a0', '1', '1', '1', '1\u00a0', '1\u00a0', '1\u00a0', '1\u00a0', '1'],
  ['A=a b#c', 'a b', 'a b', 'a b', 'a b#c', 'a b', refused, refused, 'a b', 'a b#c'],
  ['A=a;b', 'a;b', 'a;b', 'a;b', 'a;b', 'a;b', 'a;b', 'a;b', 'a;b', 'a;b'],
  ['A=`hi`', 'hi', 'hi', 'hi', '`hi`', '`hi`', '`hi`', '`hi`', '`hi`', '`hi`'],
];

describe.each(programs.map((name, index) => ({ name, index })))('an env file as $name reads it', ({ name, index }) => {
  test.each(answers.filter((row) => row[index + 1] !== refused).map((row) => [row[0], row[index + 1]]))(
    '%j is %j',
    (text, value) => {
      const found = new Map(parseDotenv(text ?? '', syntaxes[name]).map((each) => [each.name, each]));
      const own = found.get('A');
      expect(own === undefined ? null : resolverOf([found], { B: 'bee' }, syntaxes[name]).meant(own).value).toBe(value);
    },
  );
});
