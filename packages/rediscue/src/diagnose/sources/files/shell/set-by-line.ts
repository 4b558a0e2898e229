import type { FilePlace } from '../../../../facts/index.ts';
import type { Variable } from '../reading.ts';
import { assignmentIn, parseShell } from './parse.ts';
import type { ShellAssignment, ShellCommand, ShellWord } from './types.ts';
import { literalOf, meaningOf } from './value.ts';
import { startOf } from './word.ts';

/** Commands that set variables for the command that follows. */
const wrappers = new Set(['env', 'cross-env', 'cross-env-shell']);
/** Commands that run the command that follows. */
const carriers = new Set(['exec', 'npx', 'nohup', 'sudo', 'time', 'command', 'bunx', 'nice']);

/** The program that a simple command runs, after assignments and wrappers. */
export interface ShellCall {
  command: ShellCommand;
  assignments: ShellAssignment[];
  /** They also apply to later commands. */
  isExport: boolean;
  words: ShellWord[];
}

/** The commands of a shell's text with the variables that each is given. */
export const callsOf = (text: string): ShellCall[] => parseShell(text).map((command) => callOf(text, command));

function callOf(text: string, command: ShellCommand): ShellCall {
  const assignments = [...command.assignments];
  let index = 0;
  const first = literalOf(command.words[0]);
  const exported = command.words.slice(1).flatMap((word) => assignmentIn(text, word) ?? []);
  // Windows runs scripts with cmd.exe, whose `set` does the same.
  if (first === 'export' || (first === 'set' && exported.length > 0)) {
    return { command, assignments: [...assignments, ...exported], isExport: true, words: [] };
  }
  for (; index < command.words.length; index += 1) {
    const name = literalOf(command.words[index]) ?? '';
    if (carriers.has(name)) continue;
    if (!wrappers.has(name)) break;
    while (index + 1 < command.words.length) {
      const next = command.words[index + 1] as ShellWord;
      const assignment = assignmentIn(text, next);
      if (assignment) assignments.push(assignment);
      else if (!(literalOf(next) ?? '').startsWith('-')) break;
      index += 1;
    }
  }
  return { command, assignments, isExport: false, words: command.words.slice(index) };
}

/** Turns assignments into variables. `place` maps an offset of the text to its place. */
export function variablesOf(
  text: string,
  assignments: readonly ShellAssignment[],
  place: (offset: number) => FilePlace,
  lookup: (name: string) => string | undefined,
): Variable[] {
  const found = new Map<string, Variable>();
  for (const { name, value } of assignments) {
    const meant = meaningOf(value, lookup);
    found.set(name, {
      name,
      value: meant.value,
      place: place(startOf(text, value)),
      ...(meant.from === null ? {} : { from: { what: meant.from, place: null } }),
    });
  }
  return [...found.values()];
}

/** A line as words, without leading assignments, if it needs no shell. Otherwise `sh`, `-c` and the line. */
export function commandOfLine(text: string): string[] {
  const calls = callsOf(text);
  const [only] = calls;
  const words =
    calls.length === 1 && only && only.command.redirects.length === 0 && only.command.depth === 0
      ? only.words.map((word) => literalOf(word))
      : [null];
  const whole = words.flatMap((word) => word ?? []);
  return whole.length > 0 && whole.length === words.length ? whole : ['sh', '-c', text];
}

/** Whether a call starts a Redis or Valkey server, and does not only ask it for its version or its own tests. */
export function isServerCall(call: ShellCall): boolean {
  const [program, first] = call.words.slice(0, 2).map(literalOf);
  return (
    /(^|[/\\])(redis|valkey|keydb)-(server|sentinel)(\.exe)?$/.test(program ?? '') &&
    !/^(test|-v|--version|-h|--help|--test-memory|--check-system)$/.test(first ?? '')
  );
}
