import { quoted } from '../common/quoted.ts';
import type { RunDocument } from './contract.ts';
import type { RunStart } from './records.ts';

/** A command to paste begins a line or follows a colon, and ends the line. A full stop makes it a sentence. */
export const nextStep = /(?<=^ *|: +)rediscue .*[^.\n]$/gm;

type Way = '--target' | '--to' | 'argument' | 'first' | 'journal';

/**
 * How each command is given its Redis; the first row that matches counts. `journal`: the run knows it. `first`: the
 * option stands before the words that are sent to Redis.
 */
const ways: readonly (readonly [RegExp, Way | null])[] = [
  [/^(undo|run resume)( |$)/, 'journal'],
  [/^(run (stop|confirm|lint|rehearse|fix|--plan)|config confirm)( |$)/, null],
  [/^(backup restore|status|logs|failover|cli) .*--dir /, null],
  [/^(run|config|acl|keys (delete|expire)|status|logs|failover)( |$)/, '--target'],
  [/^backup restore /, '--to'],
  [/^cli( |$)/, 'first'],
  [/^(diagnose|keys|top|backup create)( -\S+)*$/, 'argument'],
];

/** Null: the command is about no Redis, or names its own. */
export const wayOf = (line: string): Way | null =>
  ways.find(([command]) => command.test(line.slice('rediscue '.length)))?.[1] ?? null;

/** One command, for the Redis that `name` means. `name` is quoted for a shell, and has no password. */
export function commandFor(line: string, name: string): string {
  const way = line.startsWith('rediscue ') ? wayOf(line) : null;
  if (way === null || way === 'journal' || / --(target|to) /.test(line.replace(/'[^']*'/g, ''))) return line;
  if (way === 'first') return line.replace(/^\S+ \S+/, (start) => `${start} --target ${name}`);
  if (way !== 'argument') return `${line} ${way} ${name}`;
  // `diagnose` has no use for a name with a hidden password: it checks all targets of the project anyway.
  return name.includes('***') && line.startsWith('rediscue diagnose') ? line : `${line} ${name}`;
}

/** A document whose commands mean the Redis of its run. Without a name, they would mean the project's. */
export function aboutTarget(document: RunDocument, { named, target }: Pick<RunStart, 'named' | 'target'>): RunDocument {
  // A project may have several, and knows each by the name that hides its password.
  const meant = named ?? (target?.includes('***') ? target : null);
  if (meant === null) return document;
  const complete = (line: string) => commandFor(line, quoted(meant));
  return {
    ...document,
    steps: document.steps.map((step) => ({ ...step, commands: step.commands.map(complete) })),
    notes: named === null ? document.notes : document.notes.map((note) => note.replace(nextStep, complete)),
  };
}
