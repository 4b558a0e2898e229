import * as nodeRedis from '@redis/client';
import { ReplyError } from 'ioredis';
import { expect, test } from 'vitest';
import { mayHaveRun } from '../breaker/unavailable.ts';
import { type Origin, originOf } from './origin.ts';

const ofClients: [Error, Origin][] = [
  [new nodeRedis.ClientClosedError(), 'unsent'],
  [new nodeRedis.ClientOfflineError(), 'unsent'],
  [new nodeRedis.AbortError(), 'unsent'],
  [new nodeRedis.WatchError(), 'unsent'],
  [new Error("Stream isn't writeable and enableOfflineQueue options is false"), 'unsent'],
  [new nodeRedis.SocketClosedUnexpectedlyError(), 'connection'],
  [new nodeRedis.SocketTimeoutError(5), 'connection'],
  [new nodeRedis.TimeoutReadError(5), 'connection'],
  [new Error('Command aborted due to connection close'), 'connection'],
  [Object.assign(new Error('read ECONNRESET'), { code: 'ECONNRESET', syscall: 'read' }), 'connection'],
  [new nodeRedis.DisconnectsClientError(), 'connection'],
  [new nodeRedis.AbortReadError(), 'unknown'],
  [new Error('of a later version'), 'unknown'],
];

test.each(ofClients)('%s: %s', (error, origin) => {
  expect(originOf(error)).toBe(origin);
  expect(mayHaveRun(error)).toBe(origin !== 'unsent');
});

test.each(ofClients)('a reply with the text of "%s" is a reply', ({ message }) => {
  for (const error of [new nodeRedis.SimpleError(message), new ReplyError(message)])
    expect(originOf(error)).toBe('reply');
});
