import { expect, test } from 'vitest';
import { leftOver } from './left-over.ts';

const run = {
  named: null,
  causes: [{ key: 'missing', summary: 'It has no password.' }],
  operations: [{ kind: 'write-passwords', input: { guessed: ['CACHE_PASSWORD'] } }],
};
const refused = { key: 'logged', code: 'app/logged-error', summary: 'It sent none.', isCritical: true } as const;

test('an app that still fails with its new password fails the run, which names its guess', () => {
  expect(leftOver(run, [refused], ['missing'])).toMatchObject({
    remaining: [{ key: 'logged', summary: expect.stringContaining('CACHE_PASSWORD is a guess') }],
    others: [],
  });
});

test('a second fault is named, and is no failure of the run', () => {
  const named = { remaining: [], others: [refused.summary] };
  expect(leftOver(run, [refused], ['logged'])).toMatchObject(named);
  expect(leftOver(run, [{ ...refused, code: 'memory/full-noeviction' }], [])).toMatchObject(named);
  expect(leftOver({ ...run, operations: [] }, [refused], [])).toMatchObject(named);
});

test('a failing link is named, also if no critical cause is left', () => {
  const after = (mark: 'fails' | 'risk') =>
    leftOver(run, [{ ...refused, isCritical: false }], [], { mark, sentence: 'web gets errors from Redis' });
  expect(after('fails')).toMatchObject({ remaining: [], others: ['web gets errors from Redis.'] });
  expect(after('risk').others).toEqual([]);
});
