import { createHash } from 'node:crypto';
import type { z } from 'zod';

/** Parses JSON with a schema; null if the text doesn't match it. */
export function documentIn<T>(schema: z.ZodType<T>, text: string): T | null {
  try {
    return schema.parse(JSON.parse(text));
  } catch {
    return null;
  }
}

/** Part of the names of what the archive writes, so that a changed bit is noticed. */
export const digestOf = (bytes: Buffer): string => createHash('sha256').update(bytes).digest('hex').slice(0, 16);

/** Throws where it is longer than `most`. */
export async function whole(content: AsyncIterable<Buffer>, most = Number.POSITIVE_INFINITY): Promise<Buffer> {
  const pieces: Buffer[] = [];
  let length = 0;
  for await (const piece of content) {
    length += piece.length;
    if (length > most) throw new Error(`it is longer than ${most} bytes`);
    pieces.push(piece);
  }
  return Buffer.concat(pieces, length);
}
