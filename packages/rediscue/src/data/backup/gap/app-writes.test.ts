import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { encodeCommands, RespDecoder } from '../../../redis/index.ts';
import { AppWrites } from './app-writes.ts';

const bytesOf = (lines: readonly string[]): Buffer => encodeCommands(lines.map((line) => line.split(' ')));

async function read(replaces: 'all' | 'some', before: string[], after: string[], pieceBytes = 1000, rest = '') {
  const stream = Buffer.concat([bytesOf([...before, ...after]), Buffer.from(rest)]);
  const pieces = Array.from({ length: Math.ceil(stream.length / pieceBytes) }, (_, index) =>
    stream.subarray(index * pieceBytes, (index + 1) * pieceBytes),
  );
  const writes = new AppWrites(replaces, bytesOf(before).length);
  const kept = await buffer(writes.read(Readable.from(pieces)));
  const lines = new RespDecoder().push(kept).map((words) => (words as Buffer[]).join(' '));
  return { lines, hasWrites: writes.hasWrites };
}

test("ends at the restore's FLUSHALL, and not at an earlier one, however the bytes arrive", async () =>
  await fc.assert(
    fc.asyncProperty(fc.integer({ min: 1, max: 80 }), async (pieceBytes) => {
      const before = ['SET a 1', 'FLUSHALL', 'DEL b'];
      const { lines } = await read('all', before, ['SET c 1', 'flushall ASYNC', 'SET d 1'], pieceBytes);
      expect(lines).toEqual([...before, 'SET c 1']);
    }),
  ));

test('leaves out what a restore of some keys writes, and a command that is cut off', async () => {
  const own = ['RESTORE a 0 x', 'RPUSH {a}:rediscue-draft:1 x', 'RENAME {a}:rediscue-draft:1 a', 'unLINK b'];
  expect(await read('some', [], [...own, 'DEL c', 'INCR a'], 1000, '*2\r\n$4\r\nINCR')).toEqual({
    lines: ['DEL c', 'INCR a'],
    hasWrites: true,
  });
});

test("pings and Sentinels' hellos are no writes", async () => {
  const { hasWrites } = await read('all', ['PING', 'SELECT 0', 'PUBLISH hello x'], ['FLUSHALL']);
  expect(hasWrites).toBe(false);
});
