import { readFile } from 'node:fs/promises';
import { isSystemError, reason } from '../../../common/errors/system-error.ts';
import { decodeText } from '../../../common/files/text-file.ts';
import { encryptionErrors } from './errors.ts';

/** Public keys, or files with one public key a line and comments, as age reads them. */
export async function readRecipients(given: readonly string[]): Promise<string[]> {
  const found = await Promise.all(
    given.map(async (each) =>
      each.startsWith('age1') ? [each] : readLines(each, 'age1', 'a public key of age (age1…)'),
    ),
  );
  return found.flat();
}

/** The keys of a file as `age-keygen` writes it. */
export const readIdentities = (file: string): Promise<string[]> =>
  readLines(file, 'AGE-SECRET-KEY-', 'a key of age (AGE-SECRET-KEY-…)');

/** The first line; an end of line is no part of it. */
export async function readPassphrase(file: string): Promise<string> {
  const [first = ''] = (await read(file)).split(/\r?\n/, 1);
  if (first === '') throw encryptionErrors.keyFileUnusable({ file, why: 'its first line is empty' });
  return first;
}

async function readLines(file: string, beginning: string, expected: string): Promise<string[]> {
  const lines = (await read(file)).split(/\r?\n/).map((text, index) => ({ text: text.trim(), number: index + 1 }));
  const keys = lines.filter(({ text }) => text !== '' && !text.startsWith('#'));
  // Another text may be a secret: only its line is named.
  const stranger = keys.find(({ text }) => !text.startsWith(beginning));
  if (stranger !== undefined)
    throw encryptionErrors.keyFileUnusable({ file, why: `line ${stranger.number} is not ${expected}` });
  if (keys.length === 0) throw encryptionErrors.keyFileUnusable({ file, why: `it doesn't contain ${expected}` });
  return keys.map(({ text }) => text);
}

/** Refuses a private key in place of a file name, because names are printed and stored. */
export function keyFileName(file: string): string {
  if (file.includes('AGE-SECRET-KEY-'))
    throw encryptionErrors.keyFileUnusable({ file: 'AGE-SECRET-KEY-…', why: 'that is a private key, not a file name' });
  return file;
}

async function read(file: string): Promise<string> {
  const name = keyFileName(file);
  try {
    return decodeText(await readFile(name));
  } catch (error) {
    if (!isSystemError(error)) throw error;
    throw encryptionErrors.keyFileUnusable({ file, why: reason(error) }, { cause: error });
  }
}
