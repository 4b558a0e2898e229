import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { convertToUtf8 } from './text-stream.ts';

const text = 'REDIS_PASSWORD=f\u00fcr\r\n';

test.each([
  ['UTF-8', Buffer.from(text)],
  ['UTF-8 with a mark', Buffer.from(`\uFEFF${text}`)],
  ['UTF-16LE', Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ['UTF-16BE', Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
])('%s in pieces of any length is the same text', async (_, bytes) => {
  for (const length of [1, 2, 3, 5, 1000]) {
    const pieces = Array.from({ length: Math.ceil(bytes.length / length) }, (_each, index) =>
      bytes.subarray(index * length, (index + 1) * length),
    );
    const read = await Readable.from(convertToUtf8(Readable.from(pieces))).toArray();
    expect(Buffer.concat(read).toString()).toBe(text);
  }
});

test('what is not text, or very short, is left as it is', async () => {
  for (const bytes of [Buffer.from([0x2a, 0xff, 0xfe, 0x00]), Buffer.from('a'), Buffer.alloc(0)])
    expect(Buffer.concat(await Readable.from(convertToUtf8(Readable.from([bytes]))).toArray())).toEqual(bytes);
});
