import { splitIntoUnits } from '../../../common/files/editable-text.ts';
import { getBOMEncoding } from '../../../common/files/text-file.ts';
import { passwordInAddress } from '../../../common/secrets/password-in-address.ts';
import type { Edit } from './action.ts';

/** The bytes of a file with one line changed, and all others as they were; otherwise a clause that says why not. */
export function edited(bytes: Buffer, edit: Edit): Buffer | string {
  if (getBOMEncoding(bytes)?.startsWith('utf-16') && bytes.length % 2 !== 0)
    return `${edit.file} is not valid UTF-16. Save it as UTF-8`;
  const { units, encode, toBytes } = splitIntoUnits(bytes);
  // YAML counts them as line ends, so its line numbers are not those below.
  if (/\.ya?ml$/.test(edit.file) && /\r(?!\n)/.test(units))
    return `${edit.file} has lines that end in CR alone. Save it with LF or CRLF`;
  const notThere = 'the line has no such value, or has it more than once';
  const start = startOf(units, edit.line);
  if (start === null) return notThere;
  const splice = (at: number, length: number, text: string) =>
    toBytes(units.slice(0, at) + text + units.slice(at + length));
  const end = units.indexOf('\n', start);
  const line = units.slice(start, end === -1 ? units.length : end);
  const [find, text] = 'find' in edit ? [encode(edit.find), encode(edit.replace)] : ['', encode(edit.insertBelow)];
  if (find === null || text === null) return `${edit.file} is not UTF-8`;
  if ('find' in edit) {
    const old = edit.findsPassword ? withPasswordOf(line, find) : find;
    const at = line.indexOf(old);
    return old === '' || at === -1 || line.indexOf(old, at + 1) !== -1
      ? notThere
      : splice(start + at, old.length, text);
  }
  const password = edit.copiesPassword ? passwordInAddress.exec(line)?.[0] : '***';
  if (password === undefined) return notThere;
  const whole = text.replace('***', () => password);
  const isWindows = line.endsWith('\r') || (end === -1 && units[start - 2] === '\r');
  const inserted = `${isWindows ? '\r\n' : '\n'}${indented(whole, line, end === -1 ? '' : units.slice(end + 1))}`;
  return splice(start + line.replace(/\r$/, '').length, 0, inserted);
}

/** Empty unless the password is plain text: code may build it, or have a second address in the line. */
function withPasswordOf(line: string, find: string): string {
  const password = line.split('://').length === 2 ? (passwordInAddress.exec(line)?.[0] ?? '') : '';
  return /^[^'"`{}$/]+$/.test(password) && !/%[sv(]/.test(password) ? find.replace('***', () => password) : '';
}

/** Both change the same line, or add the same key below it. */
export function collide(one: Edit, other: Edit): boolean {
  const keyOf = (edit: Edit) => ('find' in edit ? null : edit.insertBelow.split(/: |=/, 1)[0]);
  return one.file === other.file && one.line === other.line && keyOf(one) === keyOf(other);
}

/** A text that begins with blanks belongs a level deeper than its line: as deep as what is there already. */
function indented(text: string, line: string, rest: string): string {
  const own = /^[ \t]*/.exec(line)?.[0] ?? '';
  const next = /^(?:[ \t]*(?:#[^\n]*)?\r?\n)*([ \t]*)[^\s#]/.exec(rest)?.[1] ?? '';
  return text.startsWith(' ') && next.length > own.length && next.startsWith(own)
    ? `${next}${text.trimStart()}`
    : `${own}${text}`;
}

/** The offset of a line, counted from 1; null if there are fewer lines. */
function startOf(units: string, line: number): number | null {
  let at = 0;
  for (let count = 1; count < line; count += 1) {
    at = units.indexOf('\n', at) + 1;
    if (at === 0) return null;
  }
  return at;
}
