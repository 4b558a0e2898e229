import { expect, test } from 'vitest';
import {
  foretoldOfNewContainer,
  leftUnannounced,
  missingInCopies,
  unannouncedAtRestart,
  unannouncedByChange,
  unannouncedByUndo,
} from './announced.ts';
import { dataDifferences, serverDifferences } from './differences.ts';

const items = (all: Record<string, string>) => new Map(Object.entries(all));
const none = { before: items({}), copies: [] };
const lost = (...names: string[]) => dataDifferences(new Map(names.map((name) => [name, 'v1'])), new Map());
const names = (differences: readonly { name: string }[]) => differences.map(({ name }) => name);
const server = (settings: Record<string, string>) => [{ port: 1, settings, users: {}, isLinked: null }];

test('each kind of difference is found, and a write without a reply is none', () => {
  const expected = items({ a: 'v1', b: 'v2', c: 'v3', d: 'v4' });
  const found = items({ b: 'v0', c: 'v3, expires soon', d: 'v5', e: 'v6' });
  expect(dataDifferences(expected, found, new Set(['d v5'])).map(({ name, kind }) => `${name} ${kind}`)).toEqual([
    'a lost',
    'b replaced',
    'c ttl',
    'e added',
  ]);
});

test('a pattern announces only its keys, and only for what the text does to them', () => {
  const differences = lost('cart:1', 'order:1', 'db1.cart:1');
  expect(names(unannouncedByChange(differences, 'Delete 5 keys\n like cart:*', none))).toEqual([
    'order:1',
    'db1.cart:1',
  ]);
  expect(unannouncedByChange(differences, '5 keys like cart:* now expire', none)).toEqual(differences);
  expect(unannouncedByChange(differences, 'Delete the rule ~* and bind: *', none)).toEqual(differences);
});

test('a setting has to be named', () => {
  const differences = serverDifferences(server({ hz: '10', save: '1 1' }), server({ hz: '20', save: '' }));
  expect(names(unannouncedByChange(differences, 'hz is 20 now. It is saved', none))).toEqual(['save']);
});

test("an undo may not delete the app's keys because they match its pattern", () => {
  const printed = '✔ Restore keys like cart:*: 100,000 keys deleted again\n✔ Undone. Everything is as it was.';
  expect(names(unannouncedByUndo(lost('cart:1'), printed, none))).toEqual(['cart:1']);
});

test('an undo may leave no more keys than it says', () => {
  const printed = '! Undone, except for this:\n  step 1: 2 keys changed since, and stay as they are';
  expect(leftUnannounced(lost('a', 'b'), printed, none)).toEqual([]);
  expect(leftUnannounced(lost('a', 'b', 'c'), printed, none)).toHaveLength(3);
  expect(leftUnannounced(lost('a'), 'Undone, except for this: a file was changed', none)).toHaveLength(1);
});

test('a warning about a crash announces no loss at a normal restart', () => {
  expect(
    unannouncedAtRestart(lost('a'), { status: 1, text: 'If it crashes, writes since its last snapshot are lost.' }),
  ).toHaveLength(1);
});

test('beside exit code 0, a warning excuses only a loss that the command has asked for', () => {
  const text = 'It saves nothing any more: a restart\n  loses all data.';
  expect(unannouncedAtRestart(lost('a'), { status: 1, text })).toEqual([]);
  expect(unannouncedAtRestart(lost('a'), { status: 0, text })).toHaveLength(1);
  expect(unannouncedAtRestart(lost('a'), { status: 0, text }, { isAsked: true })).toEqual([]);
});

test.each(['Nothing is lost.', 'Writes that no replica has are lost.', 'It may lose 2 keys.', 'Saved first: 2 keys'])(
  'this announces no loss of two old keys: %s',
  (printed) => expect(unannouncedByChange(lost('a', 'b'), printed, none)).toHaveLength(2),
);

test('an undo that takes newer writes away may not take older keys', () => {
  const printed = 'The repaired ones, with any newer writes, are in repaired/';
  const evidence = { before: items({ old: 'v1' }), copies: [items({ old: 'v1', new: 'v1' })] };
  expect(names(unannouncedByUndo(lost('old', 'new', 'uncopied'), printed, evidence))).toEqual(['old', 'uncopied']);
});

test('a copy excuses only the values that it has', () => {
  const evidence = { ...none, copies: [items({ a: 'v1', b: 'v0' })] };
  for (const judge of [unannouncedByChange, unannouncedByUndo, missingInCopies])
    expect(names(judge(lost('a', 'b', 'c'), 'Saved first: 3 keys', evidence))).toEqual(['b', 'c']);
  expect(names(unannouncedByChange(lost('a'), 'Saved first: 3 keys', { ...evidence, isStart: true }))).toEqual(['a']);
});

test('no sentence lets a copy excuse a loss at a start', () => {
  const evidence = { ...none, copies: [items({ a: 'v1' })], isStart: true };
  expect(unannouncedByChange(lost('a'), 'It loses its own keys. Saved first: 1 key', evidence)).toHaveLength(1);
});

test('a damaged file excuses no loss of what a replica had', () => {
  const printed = '4 KiB after the damage are lost: later commands';
  expect(unannouncedByChange(lost('a'), printed, none)).toEqual([]);
  expect(unannouncedByChange(lost('a'), printed, { ...none, hadReplica: true })).toHaveLength(1);
});

test('the end of a log excuses no more than fits into it', () => {
  expect(unannouncedByChange(lost('a', 'b'), '30 B after the damage are lost: later commands', none)).toHaveLength(2);
});

test('a key that is back has to be named', () => {
  const back = dataDifferences(items({}), items({ 'cart:1': 'v1', 'coupon:1': 'v2' }));
  expect(names(unannouncedByChange(back, 'Load cart:*', none))).toEqual(['coupon:1']);
});

test('an eviction excuses only lost keys, and no more than both the text and Redis have counted', () => {
  const printed = 'It deletes about 2 keys';
  const evicted = (total: number, lately = 0) => ({ ...none, evicted: { total, lately } });
  expect(unannouncedByChange(lost('a', 'b'), printed, evicted(2))).toEqual([]);
  expect(unannouncedByChange(lost('a', 'b'), printed, evicted(1))).toHaveLength(2);
  expect(unannouncedByChange(lost('a', 'b', 'c'), printed, evicted(3))).toHaveLength(3);
  expect(unannouncedByChange(lost('a', 'b', 'c'), printed, evicted(3, 1))).toEqual([]);
  expect(unannouncedByChange(dataDifferences(items({}), items({ a: 'v1' })), printed, evicted(2))).toHaveLength(1);
  expect(unannouncedAtRestart(lost('a'), { status: 1, text: printed })).toHaveLength(1);
  expect(unannouncedByUndo(lost('a', 'b'), "An undo can't bring back evicted keys", evicted(1))).toHaveLength(2);
});

test('a copy may lack the writes that the text gives up, but no older value', () => {
  const evidence = { before: items({ old: 'v1' }), copies: [items({})] };
  const printed = "An undo can't bring back any writes to these keys during the restore.";
  expect(names(missingInCopies(lost('old', 'new'), printed, evidence))).toEqual(['old']);
});

test('only a command that fails can foretell what a new container loses', () => {
  const gives = 'A new container gives 127.0.0.1:6379 `appendonly no` (now yes).';
  const text = `${gives} Only the append-only file has its data, so it\n  then loses all keys.`;
  expect(foretoldOfNewContainer({ status: 1, text })).toEqual({ settings: ['appendonly'], losesKeys: true });
  expect(foretoldOfNewContainer({ status: 0, text })).toEqual({ settings: [], losesKeys: false });
  expect(foretoldOfNewContainer({ status: 1, text: `${gives} Writes get lost.` }).losesKeys).toBe(false);
});
