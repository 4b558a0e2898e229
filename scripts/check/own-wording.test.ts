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

/** Fields that hold our own sentences. `message` and `reason` more often hold those of other programs. */
const field = String.raw`\b(?:summary|headline|hint|advice|sentence|title|what|why|note|says|figure)`;
const regex = String.raw`/((?:\\.|[^/\\])+)/[a-z]*`;
const method = String.raw`\??\.(?:startsWith|endsWith|includes|(?:lastI|i)ndexOf|search|split|match\w*|replace\w*)\(`;
const searches = [
  new RegExp(`${field}${method}(?:'([^']*)'|"([^"]*)"|${regex})`),
  new RegExp(String.raw`${regex}\.(?:test|exec)\([\w.?]*${field}\b`),
  new RegExp(String.raw`isRediscueError\(.*${regex}\.(?:test|exec)\([\w.]*message\)`),
];
/** What a variable, a template or a named pattern holds can't be seen in the line. */
const searchesForValues = [
  new RegExp(`(?:${field}|\\berror\\.message)${method}[\\w\`]`),
  new RegExp(String.raw`(?:\b(?<!/)\w+|\))\.(?:test|exec)\([\w.?]*${field}\)`),
];

/** It looks for a word or a value. Punctuation doesn't depend on the wording. */
const readsWords = (line: string): boolean =>
  searchesForValues.some((search) => search.test(line)) ||
  searches.some((search) => /[a-z]{2}/i.test(search.exec(line)?.slice(1).join('').replace(/\\./g, '') ?? ''));

test.each([
  [true, "if (title.startsWith('If ')) return;"],
  [true, 'const unread = notChecked.find(({ what }) => /^the logs? of /.test(what));'],
  [true, 'if (isRediscueError(error) && / refused ACL/.test(error.message)) return;'],
  [true, 'const isNamed = root.summary.includes(first.file);'],
  [true, 'const isNamed = what.startsWith(`a` + name);'],
  [true, "const isClosed = notChecked.some(({ why }) => why.includes('EACCES'));"],
  [true, 'const needsSudo = notes.some((note) => note.endsWith(againWithSudo));'],
  [true, 'if (error.message.includes(changed)) throw error;'],
  [true, 'if (aboutLogins.test(root.summary)) return;'],
  [false, 'const isNamed = showsValue(root.summary, first.file);'],
  [false, 'const hasEnd = /[.?!]$/.test(title);'],
])('a line reads words: %s for %s', (expected, line) => {
  expect(readsWords(line)).toBe(expected);
});

/** Patterns that are no search for our wording, and what they read. */
const exceptions: Readonly<Record<string, string>> = {
  'max number of (clients': "a server's reply, whichever of our errors quotes it",
  "why.startsWith('BUSYKEY')": "a server's reply",
  "why.startsWith('NOPERM')": "a server's reply",
  '/after the \\* pattern/': "a server's reply",
  '^Failed(Mount|': 'the reason of an event in Kubernetes',
  "'{host}'": 'a placeholder in a template',
  "what.startsWith('user ')": 'a directive of redis.conf',
  'stack/files/changes.ts: ).test(what)': 'a directive of redis.conf',
  '/tls\\/': 'the path of a file',
  '-bgsave|': 'the title of a process',
  '|exception|': 'the title of a web page',
  '\\bline \\d+': 'baselines of version 0.1.0, which stored only the sentence',
  'common/text/shown-value.ts: ': 'a value, so that it is printed only once',
};

test('no code searches our own sentences for words: use a field, `detailOf`, or `showsValue` for layout', () => {
  const found = ['rediscue/src', 'dashboard/src', 'client/src'].flatMap((folder) => linesWhere(folder, readsWords));
  expect(found.filter((line) => !Object.keys(exceptions).some((pattern) => line.includes(pattern)))).toEqual([]);
});

test('readers of files write no findings: a severity, a summary and a fix belong in causes/', () => {
  const writesFinding = (line: string) => /\b(?:severity|summary|remed(?:y|ies)):|'declared-fault'/.test(line);
  expect(linesWhere('rediscue/src/diagnose/sources/files', writesFinding)).toEqual([]);
});
