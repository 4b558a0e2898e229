import { linesOf } from '../lines.ts';
import type { FileUser, ReadingProblem, SyntaxFault } from '../reading.ts';

export interface Fault {
  line: number;
  column: number;
  fault: SyntaxFault;
  meant?: string;
}

/** A fault at an offset of a text. */
export function faultAt(text: string, at: number, fault: SyntaxFault): Fault {
  const { line, column } = linesOf('', text).at(at);
  return { line, column, fault };
}

/**
 * Signs that a tool generates the real file from this one: a template block on its own line, or a placeholder at the
 * fault.
 */
const block = /^[ \t]*(?:#[ \t]*)?(?:\{\{|\{%|<%|<#)/m;
const placeholder = /\{\{|\{%|<%|@[\w.-]+@|%%?\w+%|__\w+__|\$\(\w+\)/;
const conflict = /^<{7}(?: .*)?$/m;

/** The problem of a program that refuses its file. None for a template, which isn't read as it is. */
export function refusal(file: string, text: string, user: FileUser, found: Fault | null): ReadingProblem[] {
  if (found === null) return [];
  const merged = /^>{7}(?: |$)/m.test(text) ? conflict.exec(text) : null;
  const line = text.split(/\r\n?|\n/)[found.line - 1] ?? '';
  if (merged === null && (block.test(text) || placeholder.test(line))) return [];
  const { line: at, column, ...fault } = merged ? faultAt(text, merged.index, 'merge-conflict') : found;
  return [
    { place: { file, line: at, column }, why: `it is no valid ${user.format} here`, refusal: { ...user, ...fault } },
  ];
}
