/**
 * A piece of a word: text as it is, a variable (in double quotes or not), or what only a run shows (the output of
 * a command, a positional parameter).
 */
export type Part =
  | { kind: 'text'; text: string }
  | { kind: 'variable'; name: string; operator: string; word: string; isQuoted?: true }
  | { kind: 'unknown' };

/** A word of a shell's line, by offsets in it. */
export interface ShellWord {
  from: number;
  to: number;
  parts: Part[];
}

export interface ShellAssignment {
  name: string;
  /** The value alone. */
  value: ShellWord;
}

/** A simple command: the text between `;`, `&&`, `|`, line ends and the like. */
export interface ShellCommand {
  /** The assignments before its words. */
  assignments: ShellAssignment[];
  words: ShellWord[];
  redirects: { operator: string; target: ShellWord }[];
  /** Text of a here-document that it reads, without its delimiters; null without one. */
  hereDocument: { from: number; to: number } | null;
  from: number;
  to: number;
  /** How many blocks (`if`, loops, functions, subshells) it is in: in some it may never run. */
  depth: number;
  /** Its terminator: `&&`, `||`, `|`, `;`, `&`, a line end, or nothing. */
  end: string;
}
