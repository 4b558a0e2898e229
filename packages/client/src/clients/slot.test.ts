import { Command } from 'ioredis';
import { expect, test } from 'vitest';
import { slotOf } from './slot.ts';

const keys = ['123456789', 'a{b}c{d}', '{}a{b}', '{{a}}', 'a{b', '}a{b}', 'grüße', 'ü{😀}', Buffer.from([255, 0, 200])];

test.each(keys)('%s has the slot that clients send it to', (key) => {
  expect(slotOf(key)).toBe(new Command('get', [key]).getSlot());
});
