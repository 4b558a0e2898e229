import { expect, test } from 'vitest';
import { decodeText } from './text-file.ts';

const text = 'REDIS_PASSWORD=f\u00fcr\r\n';

test.each([
  ['UTF-8', Buffer.from(text), text],
  ['UTF-8 with a mark', Buffer.from(`\uFEFF${text}`), text],
  ['UTF-16LE', Buffer.from(`\uFEFF${text}`, 'utf16le'), text],
  ['UTF-16BE', Buffer.from(`\uFEFF${text}`, 'utf16le').swap16(), text],
  ['an encoding without a mark', Buffer.from(text, 'latin1'), text.replace('\u00fc', '\uFFFD')],
  ['nothing', Buffer.alloc(0), ''],
])('%s', (_, bytes, decoded) => expect(decodeText(bytes)).toBe(decoded));
