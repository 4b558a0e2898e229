import { mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkAof, type LogLoss, lossOfLog } from '../../../redis/rdb/index.ts';
import { type DamagedLog, examineLog } from './log.ts';

const command = (...words: string[]): string =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
const write = command('SET', 'a', '1');
const [zeros, damage] = ['\0'.repeat(4096), '?'.repeat(100)];
const whole = {
  'a.manifest': ['1.base.aof seq 1 type b', '1.incr.aof seq 1 type i', '2.incr.aof seq 2 type i']
    .map((part) => `file a.${part}\n`)
    .join(''),
  'a.1.base.aof': write,
  'a.1.incr.aof': write,
  'a.2.incr.aof': write,
};
type Changes = Partial<Record<keyof typeof whole | '../a', string | null>>;

/** What the plan and the report make of a log in which these files are different, or missing (null). */
async function examineChanged(changes: Changes): Promise<DamagedLog & { reported: LogLoss }> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'rediscue-repair-log-'));
  mkdirSync(join(folder.path, 'log'));
  for (const [name, text] of Object.entries({ ...whole, ...changes }))
    if (text !== null) writeFileSync(join(folder.path, 'log', name), text, 'latin1');
  const names = { snapshot: 'dump.rdb', log: 'a', logFolder: 'log', usesLog: true };
  const log = await examineLog(folder.path, names, new AbortController().signal);
  if (log === null) throw new Error('the log is whole');
  const { parts } = await checkAof({ directory: folder.path, fileName: 'a', folderName: 'log' });
  return { ...log, reported: lossOfLog(parts) };
}

test.each<[string, Changes, Partial<LogLoss>]>([
  ['zeros end the last part', { 'a.2.incr.aof': write + zeros }, { kind: 'zeros', bytes: 4096 }],
  ['nothing else follows them', { 'a.1.incr.aof': write + zeros, 'a.2.incr.aof': '' }, { kind: 'zeros', bytes: 4096 }],
  ['zeros behind damage', { 'a.2.incr.aof': write + damage + zeros }, { kind: 'writes', bytes: 4196 }],
  ['a part behind damage', { 'a.1.incr.aof': write + damage }, { kind: 'writes', bytes: 100 + write.length }],
  ['a part behind zeros', { 'a.1.incr.aof': write + zeros }, { kind: 'writes', bytes: 4096 + write.length }],
  ['a part behind a cut', { 'a.1.incr.aof': write.slice(0, 9) }, { kind: 'writes', bytes: 9 + write.length }],
  ['a part is missing', { 'a.1.incr.aof': null }, { kind: 'writes', missing: 'a.1.incr.aof' }],
  ['the base is damaged', { 'a.1.base.aof': write + zeros }, { kind: 'keys' }],
])('the plan and the report have the same loss: %s', async (_, changes, expected) => {
  const { loss, reported } = await examineChanged(changes);
  expect(loss).toMatchObject(expected);
  expect(reported).toEqual(loss);
});

test('a missing part behind zeros is a loss, and the damage is still in the part with the zeros', async () => {
  const loss = { kind: 'writes', missing: 'a.2.incr.aof' };
  const log = await examineChanged({ 'a.1.incr.aof': write + zeros, 'a.2.incr.aof': null });
  expect(log).toMatchObject({ file: 'log/a.1.incr.aof', kind: 'damaged', loss, reported: loss });
});

test.each<[Changes, LogLoss['kind'] | undefined]>([
  [{}, undefined],
  [{ 'a.2.incr.aof': write + zeros }, 'zeros'],
  [{ 'a.1.base.aof': write + zeros, 'a.1.incr.aof': '', 'a.2.incr.aof': '' }, 'keys'],
])('with a damaged manifest, the loss is read from the files beside it: %#', async (changes, kind) => {
  expect((await examineChanged({ 'a.manifest': '?', ...changes })).loss?.kind).toBe(kind);
});

const tooLong = (value: string): string => command('SET', 'b', value).replace(/b\r\n\$\d+/, 'b\r\n$99999');
const tornWith = (value: string): string => command('SET', 'b', value).slice(0, -10);

test.each<[string, string, LogLoss['kind']]>([
  ['a plain value', tornWith('x'.repeat(100)), 'torn'],
  ['a value of commands', tornWith(write.repeat(9)), 'torn'],
  ['a value of text and commands', tornWith(`sent: ${write.repeat(9)}`), 'torn'],
  ['a command amid the lines of a value', tornWith(`sent:\r\n${write}${damage}`), 'torn'],
  ['a value of replies', tornWith(`got:\r\n${command('name', 'Ada').repeat(9)}`), 'torn'],
  ['a transaction', command('MULTI') + write + write, 'torn'],
  ['a value in a transaction', command('MULTI') + write + tornWith(damage), 'torn'],
  ['a length before one write', tooLong(damage) + write, 'writes'],
  ['the length of an empty value', tooLong('') + write, 'writes'],
  ['the length of a value of commands', tooLong(write.repeat(9)) + write, 'writes'],
  ['the length of a name', write.replace('$3', '$99999') + write, 'writes'],
  ["a length before a module's write", tooLong('x') + command('JSON.SET', 'a', '$', '1'), 'writes'],
  ['a length before a time stamp', `${tooLong('x')}#TS:1700000000\r\n${write}`, 'writes'],
  ['a length, and a torn end', tooLong(damage) + write + write.slice(0, 9), 'writes'],
  ['a length, and zeros', tooLong(damage) + write + zeros, 'writes'],
  ['a length, and more damage', tooLong('x') + write.repeat(9) + damage, 'writes'],
  ['a misspelt EXEC at the end', command('MULTI') + write + command('EXEX'), 'writes'],
  ['a torn EXEC', command('MULTI') + write + command('EXEC').slice(0, -1), 'torn'],
  ['a misspelt EXEC', command('MULTI') + write + command('EXEX') + write, 'writes'],
])('a torn end differs from damage that looks like one: %s', async (_, end, kind) => {
  const { loss, reported } = await examineChanged({ 'a.2.incr.aof': write + end });
  expect(loss).toEqual({ kind, bytes: end.length, missing: null });
  expect(reported).toEqual(loss);
});

test('a log of one file has lost keys wherever its snapshot is cut', async () => {
  const base = '../../../redis/rdb/fixtures/aof-multi/appendonlydir/appendonly.aof.2.base.rdb';
  const snapshot = readFileSync(new URL(base, import.meta.url), 'latin1');
  for (let cut = 1; cut <= 40; cut += 1) {
    const { loss, reported } = await examineChanged({ 'a.manifest': null, '../a': snapshot.slice(0, -cut) });
    expect([loss?.kind, reported.kind]).toEqual(['keys', 'keys']);
  }
});
