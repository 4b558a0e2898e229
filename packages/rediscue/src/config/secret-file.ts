import { readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { decodeText } from '../common/files/text-file.ts';

const maxBytes = 65_536;

/**
 * Reads a file that a setting such as `passwordFile` names, without its final line break. Throws an error with a code.
 */
export function readSecretFile(path: string, folder: string): string {
  const file = resolve(folder, path);
  // A pipe or a device could be waited for without end.
  const found = statSync(file);
  if (!found.isFile() || found.size > maxBytes)
    throw Object.assign(new Error('no file for a secret'), { code: 'no regular file of at most 64 KiB' });
  return decodeText(readFileSync(file)).replace(/\r?\n$/, '');
}
