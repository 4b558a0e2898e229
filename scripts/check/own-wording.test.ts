import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const packages = join(import.meta.dirname, '../../packages');

/** They turn the sentences that earlier releases stored into fields. */
const translations = /earlier-(?:facts|records)\.ts$/;

/** Lines of the source in `folder` that `isWrong` objects to, as `file: line`. Comments don't count. */
function linesWhere(folder: string, isWrong: (line: string) => boolean): string[] {
  const files = readdirSync(join(packages, folder), { recursive: true, encoding: 'utf8' }).filter(
    (file) => /(?<!\.test|\.fixture)\.tsx?$/.test(file) && !translations.test(file),
  );
  expect(files.length).toBeGreaterThan(10);
  return files.flatMap((file) =>
    readFileSync(join(packages, folder, file), 'utf8')
      .split('\n')
      .filter((line) => !/^\s*(\/\/|\/?\*)/.test(line) && isWrong(line))
      .map((line) => `${file}: ${line.trim()}`),
  );
}

/** Fields that only ever hold our own sentences. `message` and `reason` also hold those of other programs. */
const field = String.raw`\b(?:summary|headline|hint|advice|sentence|title|what|says|figure)`;
const regex = String.raw`/((?:\\.|[^/\\])+)/[a-z]*`;
const searches = [
  new RegExp(
    String.raw`${field}\??\.(?:startsWith|endsWith|includes|indexOf|split|match|replace\w*)\((?:'([^']*)'|${regex})`,
  ),
  new RegExp(String.raw`${regex}\.(?:test|exec)\([\w.?]*${field}\b`),
  new RegExp(String.raw`isRediscueError\(.*${regex}\.(?:test|exec)\([\w.]*message\)`),
];

/** It looks for a word. Punctuation, and values such as the name of a file, don't depend on the wording. */
const readsWords = (line: string): boolean =>
  searches.some((search) => /[a-z]{2}/i.test(search.exec(line)?.slice(1).join('').replace(/\\./g, '') ?? ''));

test.each([
  [true, "if (title.startsWith('If ')) return;"],
  [true, 'const unread = notChecked.find(({ what }) => /^the logs? of /.test(what));'],
  [true, 'if (isRediscueError(error) && / refused ACL/.test(error.message)) return;'],
  [false, 'const isNamed = root.summary.includes(first.file);'],
  [false, 'const hasEnd = /[.?!]$/.test(title);'],
])('a line reads words: %s for %s', (expected, line) => {
  expect(readsWords(line)).toBe(expected);
});

/** Patterns that are no search for our wording, and what they read. */
const exceptions: Readonly<Record<string, string>> = {
  'max number of (clients': "a server's reply, whichever of our errors quotes it",
  "'{host}'": 'a placeholder in a template',
  "what.startsWith('user ')": 'a directive of redis.conf',
  '/tls\\/': 'the path of a file',
  '-bgsave|': 'the title of a process',
  '|exception|': 'the title of a web page',
  '\\bline \\d+': 'baselines of version 0.1.0, which stored only the sentence',
};

test('no code searches our own sentences for words: use a field, or `detailOf` for an error', () => {
  const found = ['rediscue/src', 'dashboard/src', 'client/src'].flatMap((folder) => linesWhere(folder, readsWords));
  expect(found.filter((line) => !Object.keys(exceptions).some((pattern) => line.includes(pattern)))).toEqual([]);
});

test('readers of files write no findings: a severity, a summary and a fix belong in causes/', () => {
  const writesFinding = (line: string) => /\b(?:severity|summary|remed(?:y|ies)):|'declared-fault'/.test(line);
  expect(linesWhere('rediscue/src/diagnose/sources/files', writesFinding)).toEqual([]);
});
