import { expect, test } from 'vitest';
import { parseAclFile as parse } from './acl-file.ts';

const parseAclFile = (file: string, text: string) => parse(file, Buffer.from(text));

test('users with passwords, without, and switched off are all taken', () => {
  const text =
    'user default off\n\nuser app on >s3cretPassword12 ~app:* &* +@all -@dangerous\nuser open on nopass ~* +@read\n';
  expect(parseAclFile('users.acl', text)).toEqual([]);
});

test('a comment, another word, a user twice: the server does not start', () => {
  const problems = parseAclFile('users.acl', '# our users\nuser a on\nuser a off\ndefault on\n');
  expect(problems.map(({ place, reason }) => `${place.line}: ${reason}`)).toEqual([
    '1: a comment: servers refuse an ACL file that has one',
    '3: user `a` is defined here a second time',
    '4: a line that does not begin with `user NAME`',
  ]);
});
