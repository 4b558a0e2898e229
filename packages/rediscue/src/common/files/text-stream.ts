import { getBOMEncoding } from './text-file.ts';

const longestMark = 3;

/**
 * Converts a stream with a byte order mark to UTF-8 without one. Any other stream stays as it is, because it may hold
 * binary values.
 */
export async function* convertToUtf8(content: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let start: Buffer | null = Buffer.alloc(0);
  let decoder: InstanceType<typeof TextDecoder> | null = null;
  for await (const chunk of content) {
    let piece = chunk;
    if (start !== null) {
      piece = start = Buffer.concat([start, chunk]);
      if (start.length < longestMark) continue;
      start = null;
      const encoding = getBOMEncoding(piece);
      if (encoding === 'utf-8') piece = piece.subarray(longestMark);
      else if (encoding !== null) decoder = new TextDecoder(encoding);
    }
    yield decoder === null ? piece : Buffer.from(decoder.decode(piece, { stream: true }));
  }
  if (start !== null && start.length > 0) yield start;
}
