import { expect, test } from 'vitest';
import { runbooks } from '../runbooks/index.ts';
import { findRunbook } from './find-runbook.ts';

test('a name that is nearly right runs nothing, and gets the right one', () => {
  expect(findRunbook('kill-clients', runbooks).name).toBe('kill-clients');
  expect(() => findRunbook('kill-client', runbooks)).toThrow(
    expect.objectContaining({ code: 'run/unknown-runbook', hint: expect.stringContaining('kill-clients') }),
  );
});
