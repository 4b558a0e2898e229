import { expect, test } from 'vitest';
import { causes as libraryFaults } from '../../../../../client/src/faults/causes.ts';
import { catalogue } from '../../../diagnose/judge/causes/catalogue.ts';
import { codesOf, explainErrors } from '../../../diagnose/sources/error-text/index.ts';
import { readErrors } from '../../../redis/errors/read/index.ts';
import { errorTable } from '../../../redis/errors/table/index.ts';
import { explanationText } from './text.ts';

const terminal = { isTerminal: false, colour: false, unicode: true, width: 80 };
const explain = (...lines: string[]) => explainErrors(readErrors(lines.join('\n')));
const screen = (...lines: string[]): string => explanationText(explain(...lines), false, terminal);
const prose = (...lines: string[]): string => screen(...lines).replace(/\s+/g, ' ');

test.each(errorTable)('$id fits on one screen, and names only codes that exist', (row) => {
  expect(Object.keys(catalogue)).toEqual(expect.arrayContaining(codesOf(row)));
  expect(Object.keys(catalogue)).not.toContain(row.id);
  for (const example of row.examples)
    for (const text of [
      screen(example),
      screen('Error: read ECONNRESET 10.0.0.9:6379', 'redis: nil', example, example),
    ]) {
      const lines = text.trimEnd().split('\n');
      expect(lines.length, text).toBeLessThanOrEqual(24);
      expect(Math.max(...lines.map(({ length }) => length)), text).toBeLessThanOrEqual(80);
    }
});

test.each([
  ['Error: connect ECONNREFUSED 10.0.0.7:6379', 'rediscue diagnose redis://10.0.0.7:6379'],
  ['Error: connect ECONNREFUSED ::1:6380', "rediscue diagnose 'redis://[::1]:6380'"],
  ['Error: connect ECONNREFUSED 127.0.0.1:6379', 'rediscue diagnose'],
  ['Connection refused (rediss://:pw@cache:6380)', 'rediscue diagnose rediss://cache:6380'],
  ['Error connecting to cache:6379. wrong version number', 'rediscue diagnose rediss://cache:6379'],
  ['Error: connect ENOENT /run/redis.sock', 'rediscue diagnose unix:///run/redis.sock'],
  ['NOPERM No permissions to access a key [tcp://cache:7000]', 'redis-cli -h cache -p 7000 ACL LOG 5'],
  ['OOM command not allowed', 'rediscue keys'],
])('the command for %s', (text, command) => {
  expect(explain(text).errors[0]?.check?.command).toBe(command);
});

test.each([
  [
    'Timeout performing GET (5000ms), inst: 0, qu: 0, qs: 3, in: 65536, WORKER: (Busy=40,Free=32727,Min=4,Max=32767)',
    /40 WORKER threads are busy.* above 4\..* 65,536 bytes of replies/,
  ],
  [
    'Timeout performing GET (5000ms), inst: 0, qu: 0, qs: 12, in: 0, WORKER: (Busy=1,Free=32766,Min=4,Max=32767)',
    /same\. Commands that wait for a reply: 12\. Nothing is unread/,
  ],
  ["ERR unknown command 'hexpire'", /HEXPIRE needs Redis 7\.4/],
  ["ERR unknown command 'JSON.SET'", /the JSON module/],
  ["NOPERM User a has no permissions to run the 'client|setname' command", /`\+client\|setname`/],
  ['redis: getaddrinfo ENOTFOUND your-redis-host', /looks like a placeholder/],
])('uses the names and numbers in %s', (text, expected) => {
  expect(prose(text)).toMatch(expected);
});

test('of a log, the latest open failure of Redis comes first, and the others are counted', () => {
  const { errors } = explain(
    'NOAUTH Authentication required.',
    'Redis connected',
    'Error: connect ECONNREFUSED 10.0.0.7:6379',
    'Error: connect ECONNREFUSED 10.0.0.7:6379',
    'MaxRetriesPerRequestError: Reached the max retries per request limit',
    'IMPORTANT! Eviction policy is allkeys-lru. It should be "noeviction"',
    'Error: connect ECONNREFUSED 10.0.0.8:5432',
    '"GET / HTTP/1.1" 500 12',
  );
  expect(errors.map(({ id, service, count }) => `${id} ${service} ${count}`)).toEqual([
    'connection/refused redis 2',
    'client/retries-used-up redis 1',
    'reply/noauth redis 1',
    'queue/eviction-policy redis 1',
    'connection/refused postgres 1',
  ]);
});

test("another service's error gets no advice about Redis, and nobody's error says so", () => {
  expect(prose('connect ECONNREFUSED 127.0.0.1:5432')).toMatch(/^! This error is about PostgreSQL(?!.*diagnose)/);
  expect(prose('connect ECONNREFUSED 10.0.0.1:9999')).toContain("doesn't say whether this is about Redis");
});

test("a warning doesn't hide an error that is unknown", () => {
  expect(screen('WARNING Memory overcommit must be enabled!', 'redis: fatal frobnication')).toContain('frobnication');
});

test('an unknown text gives a report without secrets', () => {
  const text = screen('all is fine', 'redis error: frobnicated Zq8vLw2Zr4Tn at redis://:sunshine@cache');
  expect(text).toContain('> redis error: frobnicated *** at redis://***@cache');
  expect(text).not.toContain('all is fine');
});

test('the faults of @rediscue/client are known under their own codes', () => {
  const own = ['config/redis-disabled', 'auth/command-denied', 'app/never-connected'];
  for (const [code, [, sentence]] of Object.entries(libraryFaults).filter(([each]) => !own.includes(each))) {
    const [error] = explain(sentence.replace('NAME', 'cache:6379').replace('HOST', 'cache')).errors;
    expect(error?.codes, sentence).toContain(code);
  }
});

test('a closed connection comes after the error that it follows, also if that is vague', () => {
  const { errors } = explain('Failed to refresh slots cache.', 'ioredis: Connection is closed.');
  expect(errors.map(({ id }) => id)).toEqual(['client/no-cluster-node', 'client/retries-used-up']);
});
