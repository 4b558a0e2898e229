import { expect, it } from 'vitest';
import { firstOfFlush, restoreWords } from '../../../../data/archive/replay/restore-words.ts';
import type { Accident } from '../../../../data/archive/restore.ts';
import { newestTime } from '../../../../data/commands/backup-timeline.ts';
import { timelineText } from './text.ts';

const at = Date.parse('2026-12-21T10:00:00Z');
const event = (seconds: number, more: Partial<Accident>): Accident & { restore: string } => ({
  kind: 'deleted',
  at: at + 1000 * seconds,
  until: at + 1000 * seconds,
  database: 0,
  pattern: 'user:*',
  commands: 1,
  named: 10,
  keysBefore: null,
  keysAfter: null,
  position: null,
  restore: `rediscue … ${seconds}`,
  ...more,
});
const view = { target: 'redis://cache:6379', since: at, until: at + 3_600_000, covered: null, left: 0, others: 0 };

it('shows what cost most, on one screen', () => {
  const rows = [
    event(0, { kind: 'flushall', named: null, keysBefore: 95_101, keysAfter: 0 }),
    ...Array.from({ length: 30 }, (_, index) => event(index + 1, { named: 10 + index })),
  ];
  const lines = timelineText({ ...view, rows }, { unicode: true }).split('\n');
  expect(lines.length).toBeLessThanOrEqual(24);
  expect(lines).toContainEqual(expect.stringMatching(/ {2}FLUSHALL: 95,101 keys before, 0 after$/));
  expect(lines).toContainEqual(expect.stringMatching(/ {2}39 keys deleted, user:\*, by 1 command$/));
  expect(lines).toContain('23 more events not shown. Use a shorter time, or --json.');
});

it('says how to undo a FLUSHDB without taking the other databases back', () => {
  const textOf = (more: Partial<Accident>) => timelineText({ ...view, rows: [event(0, more)] }, { unicode: true });
  expect(textOf({ kind: 'flushdb', database: 2 })).toContain('add --db 2.');
  expect(textOf({ kind: 'flushall', database: null })).not.toContain('--db');
});

it('says so if nothing happened', () => {
  expect(timelineText({ ...view, rows: [], keys: 'cart:7' }, { unicode: true })).toContain('No key like cart:7 was');
  expect(timelineText({ ...view, rows: [] }, { unicode: true })).toContain('No data was deleted in bulk');
});

it('prints commands that can be pasted into a shell', () => {
  const options: Record<string, unknown> = { store: '/my backups', identityFiles: ['key.txt'] };
  const words = (accident: Accident, hasSeveralIds = false) =>
    restoreWords(accident, { target: 'redis://cache:6379', hasSeveralIds, request: options as never });
  const position = { replicationId: '1234567890abcdef', offset: 53 };
  expect(words(event(0, { position }))).toBe(
    "rediscue backup restore latest --store '/my backups' --before-offset 53 --identity key.txt --to redis://cache:6379",
  );
  options.keys = 'cart:*';
  expect(words(event(0, { position }))).toMatch(/ --to redis:\/\/cache:6379 --keys 'cart:\*' --db 0$/);
  expect(words(event(0, { position, kind: 'flushall', database: null }))).toMatch(/ --keys 'cart:\*'$/);
  expect(words(event(0, { position }), true)).toContain('--before-offset 12345678:53 ');
  for (const kind of ['deleted', 'drop'] as const)
    expect(words(event(0, { kind }))).toContain('--at 2026-12-21T09:59:59.800Z ');
});

it("doesn't pass the keys of the server off as those of one database, and shows a swap", () => {
  const rows = [
    event(0, { kind: 'flushdb', database: 2, keysBefore: 12, keysAfter: 11 }),
    event(1, { kind: 'swapdb', database: null, swapped: [0, 3] }),
  ];
  const text = timelineText({ ...view, rows }, { unicode: true });
  expect(text).toContain('FLUSHDB in database 2. Whole server: 12 keys before, 11 after');
  expect(text).toContain('SWAPDB: databases 0 and 3 changed places');
});

it('goes back to before the first shard of a cluster was flushed', () => {
  const flushes = [0, 4, 8, 600].map((seconds) => event(seconds, { kind: 'flushall' }));
  const firsts = flushes.map((each) => firstOfFlush(each, flushes));
  expect(firsts.map((first) => (first.at - at) / 1000)).toEqual([0, 0, 0, 600]);
  const ofOneServer = flushes.map((each) => ({ ...each, position: { replicationId: 'a', offset: each.at } }));
  expect(ofOneServer.map((each) => firstOfFlush(each, ofOneServer))).toEqual(ofOneServer);
  const rows = flushes.slice(0, 3).map((each) => ({ ...each, restore: 'rediscue …' }));
  expect(timelineText({ ...view, rows }, { unicode: true }).match(/rediscue/g)).toHaveLength(1);
});

it('reads to the end of the archive, also if the clock went back', () => {
  const covered = { from: new Date(at), until: new Date(at + 5000) };
  expect(newestTime(at, covered)).toBeGreaterThan(at + 5000);
  expect(newestTime(at + 9000, covered)).toBe(at + 9000);
});
