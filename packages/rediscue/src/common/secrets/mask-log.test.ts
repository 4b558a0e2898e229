import { expect, test } from 'vitest';
import { masker } from './mask-log.ts';

const secret = 'Zk9vQw7XtB';
const shown = (text: string, known: readonly string[] = []) => masker(known)(text, 500);

test.each([
  ...['redis://app:§/x@cache:6379/0', 'redis://app:p@§@cache:6379/0', 'redis://app:§#1@cache:6379,cache-2:6379/0'],
  ...[
    'AUTH §',
    'auth app §',
    '> AUTH "§"',
    'hello 3 auth app § SETNAME web',
    String.raw`*2\r\n$4\r\nAUTH\r\n$10\r\n§\r\n`,
  ],
  ...['1339518083.107412 [0 127.0.0.1:60866] "auth" "§"', '1339518083.107412 [0 127.0.0.1:60866] "SET" "cart:1" "§"'],
  '1339518083.107412 [0 127.0.0.1:60866] "CONFIG" "SET" "requirepass" "§"',
  "ERR unknown command 'AUHT', with args beginning with: '§'",
  ...['REDIS_PASS=§', 'export REDISCLI_AUTH="§ and more"', '{ REDIS_PASS: \'§\', REDIS_AUTH: "§" }', 'APP_KEY=§'],
  ...['{"auth_pass":"§","port":6379}', String.raw`{\"password\":\"§\"}`, '{:host=>"cache", :password=>"§"}'],
  ...['Cookie: theme=dark; session=§', 'Authorization: token §', 'GET /login?code=§&state=1', 'curl -u app:§ cache'],
  ...['using password §', 'the token of web is §', '-----BEGIN PRIVATE KEY----- §', `${'§'.repeat(6)}==`],
])('a secret that nobody knows is recognised by its form: %s', (form) => {
  expect(shown(form.replaceAll('§', secret))).not.toContain(secret);
});

test.each([
  'connect ECONNREFUSED redis://cache:6379',
  'AssertionError: 1 != 2',
  'GET http://localhost:8080/users/@bob 200',
  'auth service listens on 0.0.0.0:8080',
  'auth: failed for shop.k7q2x9.ng.0001.use1.cache.amazonaws.com:6379',
  'NOAUTH Authentication required.',
  'WRONGPASS invalid username-password pair or user is disabled.',
  'pass: 2 of 3, key=cart:17, trace 4bf92f3577b34da6',
  'MASTER <-> REPLICA sync: Finished with success',
])('what is no secret stays: %s', (text) => {
  expect(shown(text)).toBe(text);
});

test('a known password is hidden, however it is written', () => {
  const known = 'horse/battery staple';
  const written = [known, encodeURIComponent(known), Buffer.from(known).toString('hex')];
  for (const form of written) expect(shown(`sent ${form}.`, [known])).toBe('sent ***.');
});
