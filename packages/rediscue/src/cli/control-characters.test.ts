import { expect, test } from 'vitest';
import { escapeControls } from './control-characters.ts';

test('our own colours, screens and line breaks stay', () => {
  const text = '\x1b[?1049h\x1b[H\x1b[K\x1b[1;31mred\x1b[39m\tand\r\nmore\n';
  expect([escapeControls(text, []), escapeControls(text, ['/srv/a\nb', '\n'])]).toEqual([text, text]);
});

test('other control characters become visible, wherever they come from', () => {
  expect(escapeControls('a\x1b]0;title\x07b\x1b[2J\r\x9b', [])).toBe(
    'a\\u001b]0;title\\u0007b\\u001b[2J\\u000d\\u009b',
  );
});

test('in a path, so do colours and line breaks, also if it was made relative or wrapped', () => {
  const paths = ['/srv/my (a)\x1b[31m\nb'];
  expect(escapeControls('my (a)\x1b[31m\nb/.env\n', paths)).toBe('my (a)\\u001b[31m\\u000ab/.env\n');
  expect(escapeControls('  /srv/my\n  (a)\x1b[31m\n  b\n', paths)).toBe('  /srv/my\n  (a)\\u001b[31m\\u000a  b\n');
});
