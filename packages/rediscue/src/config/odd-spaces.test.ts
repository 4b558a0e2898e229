import { expect, test } from 'vitest';
import { readConfig } from './read.ts';
import { withChannel } from './with-channel.ts';

const text = '# Café\u00A0settings\nwatch:\n  port: 7000\nstack:\n  replicas: 2\n';
const read = (each: string) => readConfig(each, 'rediscue.yaml');

test.for([
  ['in the indentation', '  replicas', '\u00A0\u00A0replicas', 5],
  ['after a colon', 'port: ', 'port:\u00A0', 3],
  ['after a value', '7000', '7000\u00A0', 3],
  ['after the name of a section', 'stack:', 'stack:\u00A0', 4],
] as const)('a non-breaking space %s is named, with its line', ([, from, to, line]) => {
  expect(() => read(text.replace(from, to))).toThrow(
    new RegExp(`yaml:${line}\\b.*a non-breaking space \\(U\\+00A0\\)`, 's'),
  );
});

test('one in a comment is no reason for another mistake', () => {
  expect(() => read(text.replace('port', 'prot'))).toThrow(/prot/);
});

test.for(['\r', '\r\n'])('%j ends a line', (end) => {
  const config = read(text.replaceAll('\n', end));
  expect(config.settings).toEqual(read(text).settings);
  expect(config.place(['stack', 'replicas']).line).toBe(5);
});

test('a file with lone CRs keeps them when it gets a channel', () => {
  const added = withChannel('watch:\r  port: 0\r', { service: 'ntfy', urlFile: 'hook' });
  expect(added).toBe('watch:\r  port: 0\r  notify:\r    - { service: ntfy, urlFile: hook }\r');
});

test.for(['url:\u00A0redis://localhost', 'url: redis://localhost:6379\u00A0# prod', 'url: redis://cache\u00A0'])(
  'one in a target is named too: %s',
  (line) => {
    expect(() => read(`targets:\n  main:\n    ${line}\n`)).toThrow(/yaml:3\b.*a non-breaking space/s);
  },
);
