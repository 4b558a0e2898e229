import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';

export { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';

/**
 * WHATWG's "decode": UTF-16 where a byte order mark says so, as PowerShell and Notepad write it, otherwise UTF-8. The
 * text has no mark, and U+FFFD replaces invalid bytes.
 */
export const decodeText = (bytes: Uint8Array): string => legacyHookDecode(bytes);
