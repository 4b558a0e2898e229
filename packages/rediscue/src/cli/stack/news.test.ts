import { expect, test } from 'vitest';
import type { StackEvent } from '../../stack/contract.ts';
import { newsOf } from './news.ts';

const events = (...all: [StackEvent['event'], string, string][]): StackEvent[] =>
  all.map(([event, member, text]) => ({ at: '2026-12-23T02:25:03.839Z', event, member, text }));
const texts = (all: readonly StackEvent[]) => all.map(({ text }) => text);

test('a first start is no news, a failover and what comes back is', () => {
  const seen = events(
    ['supervisor-started', '', 'the supervisor started'],
    ['primary-changed', 'node-1', 'node-1 is the primary'],
    ['started', 'node-1', 'node-1 started'],
    ['started', 'node-2', 'node-2 started as a replica of node-1'],
    ['ended', 'node-1', 'node-1 stopped'],
    ['primary-changed', 'node-2', 'node-1 died. node-2 is the new primary'],
    ['started', 'node-1', 'node-1 is back as a replica of node-2'],
  );
  expect(texts(newsOf(seen))).toEqual([
    'node-1 died. node-2 is the new primary',
    'node-1 is back as a replica of node-2',
  ]);
});

test('the end of a server that stays away is news', () => {
  expect(texts(newsOf(events(['started', 'node-1', 'node-1 started'], ['ended', 'node-1', 'node-1 stopped'])))).toEqual(
    ['node-1 stopped'],
  );
});
