import { type Piece, positionIn } from '../lines.ts';
import type { ReadingProblem } from '../reading.ts';

/** A line `Key=value` of a unit file, continued lines joined. */
export interface Entry {
  section: string;
  key: string;
  value: string;
  /** The place of a character of the value. */
  at(offset: number): { file: string; line: number; column: number };
}

/**
 * Reads the lines of a unit file as systemd does; the order is kept, since later ones add to or replace earlier ones.
 */
export function readUnitFile(file: string, text: string): { entries: Entry[]; problems: ReadingProblem[] } {
  const entries: Entry[] = [];
  const problems: ReadingProblem[] = [];
  const lines = text.split(/\r\n?|\n/);
  let section = '';
  for (let index = 0; index < lines.length; index += 1) {
    const line = index + 1;
    const whole = lines[index] ?? '';
    const trimmed = whole.trim();
    if (trimmed === '' || isComment(trimmed)) continue;
    const header = /^\[(.+)\]$/.exec(trimmed);
    if (header) {
      section = header[1] ?? '';
      continue;
    }
    const equals = whole.indexOf('=');
    if (equals <= 0 || section === '') {
      problems.push({
        place: { file, line, column: whole.search(/\S/) + 1 },
        why:
          section === ''
            ? 'this line is before any section such as `[Service]`, so systemd ignores it'
            : 'this line is no assignment, so systemd ignores it: `Key=value` is expected',
      });
      continue;
    }
    const pieces: Piece[] = [];
    let value = '';
    let rest = whole.slice(equals + 1);
    let column = equals + 2;
    for (;;) {
      const start = pieces.length === 0 ? (/^\s*/.exec(rest)?.[0].length ?? 0) : 0;
      const isContinued = rest.endsWith('\\');
      pieces.push({ from: value.length, line: index + 1, column: column + start });
      value += isContinued ? `${rest.slice(start, -1)} ` : rest.slice(start);
      if (!isContinued || index + 1 >= lines.length) break;
      index += 1;
      // Comments between continued lines are no part of the value.
      while (index + 1 < lines.length && isComment((lines[index] ?? '').trim())) index += 1;
      rest = lines[index] ?? '';
      column = 1;
    }
    entries.push({
      section,
      key: whole.slice(0, equals).trim(),
      value: value.trimEnd(),
      at: (offset) => ({ file, ...positionIn(pieces, offset) }),
    });
  }
  return { entries, problems };
}

const isComment = (trimmed: string): boolean => trimmed.startsWith('#') || trimmed.startsWith(';');
