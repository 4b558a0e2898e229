import { randomBytes } from 'node:crypto';
import type { Transform } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import * as here from './index.ts';
import * as older from './older-node.ts';

const log = Buffer.from(Array.from({ length: 90_000 }, (_, index) => `session:${index % 977} ${index}\n`).join(''));
const samples: [string, Buffer][] = [
  ['nothing', Buffer.alloc(0)],
  ['a byte', Buffer.from('x')],
  ['text', log],
  ['what cannot be compressed', randomBytes(1_500_000)],
  ['zeros', Buffer.alloc(9_000_000)],
];

/** In pieces that end anywhere. */
function through(transform: Transform, bytes: Buffer): Promise<Buffer> {
  for (let at = 0; at < bytes.length; at += 70_001) transform.write(bytes.subarray(at, at + 70_001));
  return buffer(transform.end());
}

test.each(samples)('each of the two reads what the other wrote: %s', async (_, bytes) => {
  for (const [writer, reader] of [
    [here, older],
    [older, here],
    [older, older],
  ] as const) {
    const packed = await through(writer.createZstdCompress({}), bytes);
    expect((await through(reader.createZstdDecompress({}), packed)).equals(bytes)).toBe(true);
  }
});

test('what is cut off or no zstd at all is refused, as by Node.js itself', async () => {
  const packed = await through(older.createZstdCompress(), log);
  for (const damaged of [packed.subarray(0, -5), packed.subarray(0, 9), Buffer.from('this was never compressed')])
    for (const { createZstdDecompress } of [here, older])
      await expect(through(createZstdDecompress({}), damaged)).rejects.toThrow();
});

test('the reader gets the error of a stream that is destroyed while it waits for input', async () => {
  for (const stream of [older.createZstdCompress(), older.createZstdDecompress()]) {
    setTimeout(() => stream.destroy(new Error('the source failed')), 20);
    await expect(buffer(stream)).rejects.toThrow('the source failed');
  }
});
