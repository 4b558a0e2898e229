import ignore from 'ignore';

/** Real patterns are shorter, and have fewer `**`. Each `**` multiplies the time that a match may take. */
const maxLength = 200;
const maxDoubleStars = 3;

/** Whether a `.gitignore` or `.dockerignore` leaves a path out, relative to its folder; null: no line matches it. */
export function isIgnoredBy(text: string, path: string): boolean | null {
  if (!ignore.isPathValid(path)) return null;
  // The last line that matches decides. Each is tried alone: Docker also takes back a file whose folder is ignored.
  const last = text
    .split('\n')
    .map((line) => line.trim())
    .findLast((line) => matches(line.replace(/^!/, ''), path));
  return last === undefined ? null : !last.startsWith('!');
}

function matches(pattern: string, path: string): boolean {
  if (pattern.length > maxLength || pattern.split('**').length - 1 > maxDoubleStars) return false;
  // It is unknown whether the path is a folder, so a pattern for folders matches it too.
  return ignore({ ignorecase: false }).add(pattern.replace(/\/+$/, '')).ignores(path);
}
