import { expect, test } from 'vitest';
import { renameValue, showsValue } from './shown-value.ts';

test.each([
  [true, 'The queue `mail` has no worker.', 'mail'],
  [true, 'Nothing runs on cache:6379.', 'cache:6379'],
  [true, 'redis://cache:6379/0 is full', 'cache:6379'],
  [true, 'REDIS_URL (api/.env:3) has none', '.env:'],
  [true, 'It refuses (a+b)', '(a+b)'],
  [false, 'The queue `email` has no worker.', 'mail'],
  [false, 'Nothing runs on my-cache:6379.', 'cache:6379'],
  [false, 'Nothing runs on cache:63790.', 'cache:6379'],
  [false, 'See .env.local', '.env'],
  [false, 'See prod.env', '.env'],
  [false, 'CELERY_REDIS_URL has no password', 'REDIS_URL'],
])('%s that "%s" shows %s', (expected, sentence, value) => {
  expect(showsValue(sentence, value)).toBe(expected);
});

test('only the whole value is renamed', () => {
  expect(renameValue('a:10 follows a:1.', 'a:1', '$&cache')).toBe('a:10 follows $&cache.');
});
