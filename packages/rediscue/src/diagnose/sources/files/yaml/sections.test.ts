import { expect, test } from 'vitest';
import { parseYaml } from '../spring/yaml-format.ts';
import { withoutOtherSections } from './sections.ts';

const other = `items:\n${Array.from({ length: 5_000 }, (_, index) => `  - name: item ${index}`).join('\n')}\n`;

test('of a long file only what speaks of Redis is parsed, with its places and what it merges in', () => {
  const text = `base: &base\n  port: 6380\n${other}# of the cache\nredis:\n  <<: *base\n  host: cache\n${other}`;
  const [entries = []] = parseYaml(withoutOtherSections(text)).documents;
  expect(entries.map(({ key, value }) => `${key}=${value}`)).toEqual([
    'base.port=6380',
    'redis.host=cache',
    'redis.port=6380',
  ]);
  expect(text.slice(entries[1]?.at).startsWith('cache\n')).toBe(true);
});

test('a short file, and one without sections, stay as they are', () => {
  expect(withoutOtherSections('a: 1\nb: 2\n')).toBe('a: 1\nb: 2\n');
  const list = '- redis\n'.repeat(20_000);
  expect(withoutOtherSections(list)).toBe(list);
});

test('many sections, each with its own anchor, are each kept or covered by themselves', () => {
  const sections = Array.from(
    { length: 20_000 },
    (_, at) => `redis${at}: *a${at}\nother${at}: 1\nbase${at}: &a${at} 2\n`,
  );
  const covered = withoutOtherSections(sections.join(''));
  expect(covered.match(/^redis/gm)).toHaveLength(20_000);
  expect(covered.match(/^base/gm)).toHaveLength(20_000);
  expect(covered).not.toContain('other');
});
