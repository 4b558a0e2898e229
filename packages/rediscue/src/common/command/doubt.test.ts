import { expect, test } from 'vitest';
import { RediscueError } from '../errors/errors.ts';
import { type Doubt, settleDoubt } from './doubt.ts';

const doubt: Doubt<string> = {
  why: 'there are two',
  candidates: ['old', 'new'].map((meaning) => ({ what: `the ${meaning} one`, meaning })),
  notes: [],
  refuse: ({ why, hint }) => new RediscueError('backup/which-latest', 2, why, hint),
};
const commandOf = (meaning: string) => `rediscue backup restore ${meaning}`;

test('a person chooses a candidate', async () => {
  expect(await settleDoubt(doubt, { commandOf, choose: async () => 2 })).toBe('new');
});

test.each([{}, { choose: async () => null }, { choose: async () => 1, yes: true }])(
  'a script gets the command of each: %j',
  async (caller) => {
    await expect(settleDoubt(doubt, { commandOf, ...caller })).rejects.toMatchObject({
      hint: expect.stringMatching(/restore old\n.*\n +rediscue backup restore new$/),
    });
  },
);
