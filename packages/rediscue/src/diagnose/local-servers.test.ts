import { expect, it } from 'vitest';
import { urlInTitle } from './local-servers.ts';

it.each([
  ['/opt/homebrew/opt/redis/bin/redis-server 127.0.0.1:6379   ', ['redis://127.0.0.1:6379']],
  ['valkey-server *:7000 [cluster]', ['cluster://127.0.0.1:7000']],
  ['redis-server ::1:6380', ['redis://[::1]:6380']],
  ['redis-server unixsocket:/run/redis.sock', ['unix:///run/redis.sock']],
  ['redis-server *:26379 [sentinel]', []],
  ['grep /usr/bin/redis-server *:6379', []],
])('reads the address in %s', (title, urls) => {
  expect(urlInTitle(title)).toEqual(urls);
});
