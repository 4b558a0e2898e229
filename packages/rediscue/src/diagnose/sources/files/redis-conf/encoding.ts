import { getBOMEncoding } from '../../../../common/files/text-file.ts';

/**
 * Why a server refuses the first line of a file for how the whole is saved; null where it doesn't. A server takes a
 * byte order mark for a part of the first word, whatever follows.
 */
export function refusedMark(bytes: Buffer): string | null {
  const encoding = getBOMEncoding(bytes);
  if (encoding === null) return null;
  return encoding === 'utf-8'
    ? 'the file begins with a byte-order mark: save it as UTF-8 without one'
    : 'the file is saved as UTF-16: save it as UTF-8';
}

/** A line as servers trim it: a no-break space is a character like any other. */
export const trimmed = (line: string): string => line.replace(/^[ \t\r]+|[ \t\r]+$/g, '');
