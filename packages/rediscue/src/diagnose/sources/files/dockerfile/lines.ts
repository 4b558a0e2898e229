import type { Piece } from '../lines.ts';

/** One instruction with what belongs to it. */
export interface Instruction {
  /** In capitals. */
  name: string;
  /** The text after the instruction's name, with continued lines joined. */
  text: string;
  /** For each continued line where it begins in `text`, and where it is in the file. */
  pieces: Piece[];
  line: number;
}

export interface DockerfileLines {
  instructions: Instruction[];
  /** The character that continues a line, and escapes the next character. */
  escapeSign: '\\' | '`';
  problems: { line: number; why: string }[];
}

const maxInstructions = 5_000;
const directive = /^#\s*([A-Za-z][\w-]*)\s*=\s*(\S+)\s*$/;
const heredoc = /(?:^|[^<])<<(-?)(?:"([^"\s]+)"|'([^'\s]+)'|([A-Za-z0-9_][\w.]*))/g;

/**
 * Splits a Dockerfile into instructions: continuation lines, comments between them, here-documents, the escape
 * directive.
 */
export function linesOf(text: string): DockerfileLines {
  const lines = text.split(/\r?\n/);
  const found: DockerfileLines = { instructions: [], escapeSign: '\\', problems: [] };
  let at = directives(lines, found);
  while (at < lines.length) {
    const first = lines[at] ?? '';
    const match = /^\s*([A-Za-z]+)(?:\s+|$)/.exec(first);
    if (/^\s*(?:#|$)/.test(first) || !match) {
      if (!match && !/^\s*(?:#|$)/.test(first))
        found.problems.push({ line: at + 1, why: 'the line is no instruction' });
      at += 1;
      continue;
    }
    if (found.instructions.length >= maxInstructions) {
      found.problems.push({
        line: at + 1,
        why: `it holds more than ${maxInstructions} instructions; the rest is not read`,
      });
      break;
    }
    at = instructionAt(lines, at, match, found);
  }
  return found;
}

/** Directives come first. Returns the first line after them. */
function directives(lines: readonly string[], found: DockerfileLines): number {
  let at = 0;
  for (let match = directive.exec(lines[at] ?? ''); match; match = directive.exec(lines[at] ?? '')) {
    if (match[1]?.toLowerCase() === 'escape') {
      if (match[2] === '`') found.escapeSign = '`';
      else if (match[2] !== '\\')
        found.problems.push({ line: at + 1, why: 'the escape character must be a backslash or a backtick' });
    }
    at += 1;
  }
  return at;
}

function instructionAt(
  lines: readonly string[],
  start: number,
  match: RegExpExecArray,
  found: DockerfileLines,
): number {
  const continued = found.escapeSign === '\\' ? /\\[ \t]*$/ : /`[ \t]*$/;
  const parts: string[] = [];
  const pieces: Piece[] = [];
  let length = 0;
  let at = start;
  for (let goesOn = true; goesOn && at < lines.length; at += 1) {
    const line = lines[at] ?? '';
    // Comments and empty lines between continued ones do not end them.
    if (at > start && /^\s*(?:#|$)/.test(line)) continue;
    goesOn = continued.test(line);
    const begin = at === start ? match[0].length : 0;
    const part = (goesOn ? line.replace(continued, '') : line).slice(begin);
    pieces.push({ from: length, line: at + 1, column: begin + 1 });
    parts.push(part);
    length += part.length;
  }
  const instruction: Instruction = {
    name: (match[1] ?? '').toUpperCase(),
    text: parts.join(''),
    pieces,
    line: start + 1,
  };
  found.instructions.push(instruction);
  return /^(?:RUN|COPY|ADD)$/.test(instruction.name) ? behindHeredocs(lines, at, instruction, found) : at;
}

/** Skips the here-documents that follow an instruction. */
function behindHeredocs(
  lines: readonly string[],
  start: number,
  instruction: Instruction,
  found: DockerfileLines,
): number {
  let at = start;
  for (const [, dash, double, single, bare] of instruction.text.matchAll(heredoc)) {
    const name = double ?? single ?? bare ?? '';
    const begin = at;
    const ends = (line: string) => (dash === '-' ? line.replace(/^\t+/, '') : line) === name;
    while (at < lines.length && !ends(lines[at] ?? '')) at += 1;
    if (at >= lines.length) {
      // A shift such as `$((1 <<A))` looks the same. The lines after it are then instructions.
      found.problems.push({ line: instruction.line, why: 'a here-document is not closed' });
      return begin;
    }
    at += 1;
  }
  return at;
}
