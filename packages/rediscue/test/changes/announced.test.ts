import { expect, test } from 'vitest';
import {
  acceptsLoss,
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
const accepted = { ...none, isAccepted: true };
const lost = (...names: string[]) => dataDifferences(new Map(names.map((name) => [name, 'v1'])), new Map());
const names = (differences: readonly { name: string }[]) => differences.map(({ name }) => name);
const server = (settings: Record<string, string>) => [{ port: 1, settings, users: {}, rights: {}, isLinked: null }];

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
  expect(
    names(unannouncedByChange(differences, 'Delete 5 keys\n like cart:*', { ...none, asked: 'keys delete cart:*' })),
  ).toEqual(['order:1', 'db1.cart:1']);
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
  expect(leftUnannounced(lost('a', 'b'), printed, accepted)).toEqual([]);
  expect(leftUnannounced(lost('a', 'b', 'c'), printed, accepted)).toHaveLength(3);
  expect(leftUnannounced(lost('a'), 'Undone, except for this: a file was changed', none)).toHaveLength(1);
});

test('a warning excuses a loss at a restart only if the operator has accepted one', () => {
  const [text, isAccepted] = ['It saves nothing any more: a restart\n  loses all data.', true];
  expect(unannouncedAtRestart(lost('a'), text)).toHaveLength(1);
  expect(unannouncedAtRestart(lost('a'), text, { isAccepted })).toEqual([]);
  expect(unannouncedAtRestart(lost('a'), 'If it crashes, writes are lost.', { isAccepted })).toHaveLength(1);
});

test.each([
  'This replaces all data.',
  'It deletes a and b.',
  '4 KiB after the damage are lost: later commands',
  "Saved first: 2 keys. An undo can't bring back any writes during the restore.",
  '! Undone, except for this: 2 keys stay as they are',
])('an announced loss is a loss: %s', (printed) => {
  for (const judge of [unannouncedByChange, unannouncedByUndo, leftUnannounced])
    expect(judge(lost('a', 'b'), printed, none)).toHaveLength(2);
});

test('only a typed flag that names a loss accepts one', () => {
  expect(acceptsLoss('$ rediscue undo --yes\nAdd --accept-data-loss to go on.\n')).toBe(false);
  expect(acceptsLoss('$ rediscue undo --accept-data-loss --yes\n')).toBe(true);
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
  for (const judge of [unannouncedByChange, unannouncedByUndo])
    expect(names(judge(lost('a', 'b', 'c'), 'Saved first: 3 keys', evidence))).toEqual(['b', 'c']);
  expect(names(missingInCopies(lost('a', 'b', 'c'), evidence))).toEqual(['b', 'c']);
  expect(names(unannouncedByChange(lost('a'), 'Saved first: 3 keys', { ...evidence, isStart: true }))).toEqual(['a']);
});

test('no sentence lets a copy excuse a loss at a start', () => {
  const evidence = { ...none, copies: [items({ a: 'v1' })], isStart: true };
  expect(unannouncedByChange(lost('a'), 'It loses its own keys. Saved first: 1 key', evidence)).toHaveLength(1);
});

test('a damaged file excuses no loss of what a replica had', () => {
  const printed = '4 KiB after the damage are lost: later commands';
  expect(unannouncedByChange(lost('a'), printed, accepted)).toEqual([]);
  expect(unannouncedByChange(lost('a'), printed, { ...accepted, hadReplica: true })).toHaveLength(1);
});

test('the end of a log excuses no more than fits into it', () => {
  expect(unannouncedByChange(lost('a', 'b'), '30 B after the damage are lost: later commands', accepted)).toHaveLength(
    2,
  );
});

test('a key that is back has to be named', () => {
  const back = dataDifferences(items({}), items({ 'cart:1': 'v1', 'coupon:1': 'v2' }));
  expect(names(unannouncedByChange(back, 'Load cart:*', none))).toEqual(['coupon:1']);
});

test('an eviction excuses only lost keys, and no more than both the text and Redis have counted', () => {
  const printed = 'It deletes about 2 keys';
  const evicted = (total: number, lately = 0) => ({ ...accepted, evicted: { total, lately } });
  expect(unannouncedByChange(lost('a', 'b'), printed, evicted(2))).toEqual([]);
  expect(unannouncedByChange(lost('a', 'b'), printed, evicted(1))).toHaveLength(2);
  expect(unannouncedByChange(lost('a', 'b', 'c'), printed, evicted(3))).toHaveLength(3);
  expect(unannouncedByChange(lost('a', 'b', 'c'), printed, evicted(3, 1))).toEqual([]);
  expect(unannouncedByChange(dataDifferences(items({}), items({ a: 'v1' })), printed, evicted(2))).toHaveLength(1);
  expect(unannouncedAtRestart(lost('a'), printed, { isAccepted: true })).toHaveLength(1);
  expect(unannouncedByUndo(lost('a', 'b'), "An undo can't bring back evicted keys", evicted(1))).toHaveLength(2);
});

test('only a command that fails can foretell what a new container changes', () => {
  const text = 'A new container gives 127.0.0.1:6379 `appendonly no` (now yes). Writes get lost.';
  expect(foretoldOfNewContainer({ status: 1, text })).toEqual(['appendonly']);
  expect(foretoldOfNewContainer({ status: 0, text })).toEqual([]);
});
