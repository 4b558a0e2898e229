import { expect, test } from 'vitest';
import { quoted, withDirectives } from './directives.ts';

test('a path is the same after a server has escaped its letters', () => {
  expect(withDirectives('dir "/B\\xc3\\xbcro"\n', [['dir', quoted('/Büro')]]).edits).toEqual([]);
});
