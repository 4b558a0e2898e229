import { expect, onTestFinished, test } from 'vitest';
import { addKnownPassword, forgetPasswords } from '../../common/secrets/known-passwords.ts';
import { prose } from '../reports/markdown.ts';
import { hideInMarkdown } from './export.ts';

test('a password is hidden although Markdown has escaped a part of it', () => {
  onTestFinished(forgetPasswords);
  addKnownPassword('blue_horse*tree');
  const hidden = hideInMarkdown(prose('web_1 logged in with blue_horse*tree', ''));
  expect(hidden).toBe(prose('web_1 logged in with ***', ''));
});
