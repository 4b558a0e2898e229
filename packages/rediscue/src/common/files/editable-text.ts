import { isUtf8 } from 'node:buffer';
import { getBOMEncoding } from './text-file.ts';

/** A file as a text in which each character is one unit of its encoding, so that an edit keeps all other bytes. */
export interface EditableText {
  units: string;
  /** New text as units. Null if it isn't ASCII and the file's encoding is unknown, such as Windows' "ANSI". */
  encode(text: string): string | null;
  toBytes(units: string): Buffer;
}

export function splitIntoUnits(bytes: Buffer): EditableText {
  const encoding = getBOMEncoding(bytes);
  if (encoding?.startsWith('utf-16')) {
    const orderBytes = (pairs: Buffer): Buffer => (encoding === 'utf-16be' ? Buffer.from(pairs).swap16() : pairs);
    return {
      units: orderBytes(bytes).toString('utf16le'),
      encode: (text) => text,
      toBytes: (units) => orderBytes(Buffer.from(units, 'utf16le')),
    };
  }
  return {
    units: bytes.toString('latin1'),
    // The first half of nearly all encodings is ASCII.
    encode: (text) => (isUtf8(bytes) || /^[\x00-\x7f]*$/.test(text) ? Buffer.from(text).toString('latin1') : null),
    toBytes: (units) => Buffer.from(units, 'latin1'),
  };
}
