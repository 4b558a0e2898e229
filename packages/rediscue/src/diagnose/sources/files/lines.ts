import type { FilePlace } from '../../../facts/index.ts';

/** Tells the places of offsets in one file's text. */
export interface Lines {
  at(offset: number): FilePlace;
}

/** Lines end in LF, CRLF or CR. Line and column count from 1. */
export function linesOf(
  file: string,
  text: string,
): { at(offset: number): FilePlace & { line: number; column: number } } {
  let starts: number[] | null = null;
  return {
    at: (offset) => {
      starts ??= startsIn(text);
      const index = indexAt(starts, offset, (start) => start);
      return { file, line: index + 1, column: offset - (starts[index] ?? 0) + 1 };
    },
  };
}

/** A part of a text that was put together of several lines, and where in its file it begins. */
export interface Piece {
  from: number;
  line: number;
  column: number;
}

/** Line and column of an offset in a text of these pieces. */
export function positionIn(pieces: readonly Piece[], offset: number): { line: number; column: number } {
  const { from, line, column } = pieces[indexAt(pieces, offset, (piece) => piece.from)] ?? {
    from: 0,
    line: 1,
    column: 1,
  };
  return { line, column: column + offset - from };
}

/** Index of the last of the sorted items that begins at the offset or before it. */
function indexAt<T>(items: readonly T[], offset: number, startOf: (item: T) => number): number {
  let low = 0;
  let high = items.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (startOf(items[middle] as T) <= offset) low = middle;
    else high = middle - 1;
  }
  return low;
}

function startsIn(text: string): number[] {
  const starts = [0];
  for (let at = 0; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (code === 10 || (code === 13 && text.charCodeAt(at + 1) !== 10)) starts.push(at + 1);
  }
  return starts;
}

/** A CR alone ends a line in YAML, but not for our parser. All offsets stay the same. */
export const withoutLoneCr = (text: string): string => text.replace(/\r(?!\n)/g, '\n');
