import { expect, test } from 'vitest';
import { memoryAdvice } from './memory-advice.ts';

function why(bytes: number, fields: Record<string, string>, type = 'string'): string | undefined {
  const info = new Map(Object.entries({ used_memory: '55000000', used_memory_startup: '1000000', ...fields }));
  return memoryAdvice({ bytes, keys: 2000, sample: null, types: [{ type }] }, [info], '')[0]?.why;
}

test('says what else fills the memory, and what helps', () => {
  expect(why(280_000, { tracking_total_items: '900000' })).toMatch(/tracking table.*unexplained.*BCAST/);
});

test('says that the rest may be in collections, whose sizes Redis only estimates', () => {
  expect(why(280_000, {}, 'hash')).toContain('--via-replication');
  expect(why(280_000, {})).not.toContain('--via-replication');
});

test('is quiet if keys and their tables fill it, little is used, or sizes are unknown', () => {
  expect(why(25_000_000, { used_memory_overhead: '28000000' })).toBeUndefined();
  expect(why(48, { used_memory: '3000000' })).toBeUndefined();
  expect(why(0, {})).toBeUndefined();
});
