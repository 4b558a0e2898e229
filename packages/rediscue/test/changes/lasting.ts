// Whether Rediscue has said that a setting, a user or a role won't survive a restart.
import { namesSetting } from './announced.ts';
import type { Difference } from './differences.ts';
import type { Answer } from './terminal.ts';

type Subject = Pick<Difference, 'kind' | 'name'>;

const undoneByRestart =
  /restart (of \S+ )?(undoes|would undo|may undo)|until (Redis|it) restarts|after a restart, \S+ has its old/i;
const guessesArgument = /files don't explain|if \S+ is started with `?--/i;

/** Each note, step or paragraph, on one line. */
const notesIn = (text: string): string[] =>
  text.split(/\n(?=\s*(?:\n|[!✔✖-] |\d+\. )|\S)/).map((note) => note.replaceAll(/\s+/g, ' ').trim());

/** The directives that can set it. */
function directivesOf({ kind, name }: Subject): string[] {
  if (kind === 'user') return name === 'default' ? ['user', 'requirepass'] : ['user'];
  return name === 'masterauth' ? [name, 'primaryauth'] : [name];
}

const names = (text: string, prefix: string, subject: Subject): boolean =>
  directivesOf(subject).some((name) => new RegExp(`(?<![\\w-])${prefix}${name}(?![\\w-])`).test(text));

/** A warning counts only for what it names, unless nothing could be saved at all. */
export function warnsOf(subject: Subject, { text, status }: Answer, hasFile: boolean): boolean {
  return notesIn(text).some((note) => {
    if (guessesArgument.test(note)) return names(note, '--', subject);
    const isNamed = names(note, '(--)?', subject) || namesSetting(note, subject);
    if (undoneByRestart.test(note))
      return isNamed || !hasFile || status === 1 || (subject.kind === 'user' && /\busers\b/.test(note));
    const namesOverride = names(note, '--', subject) || (isNamed && /\.conf(:|, line )\d|line \d+ of/.test(note));
    return status === 1 && namesOverride && !note.startsWith('✔');
  });
}

/** The warning of a hidden argument, which is wrong if the files explain everything. */
export const argumentWarningIn = (text: string): string | undefined =>
  notesIn(text).find((note) => guessesArgument.test(note));
