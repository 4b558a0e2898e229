// Whether Rediscue has said that a setting, a user or a role won't survive a restart.
import { namesSetting } from './announced.ts';
import type { Difference } from './differences.ts';
import type { Answer } from './terminal.ts';

type Subject = Pick<Difference, 'kind' | 'name' | 'port'>;

const undoneByRestart =
  /restart (of \S+ )?(undoes|would undo|may undo)|until (Redis|it|the server) restarts|after a restart, \S+ has its old/i;
const guessesArgument = /files don't explain|if \S+ is started with `?--/i;
const knowsOverride = /the (included file|command that starts) .*?\b(has|sets) /;
/** It claims that the user lasts, although `requirepass` doesn't. */
const passwordLasts = /new password still works/;
const savesNothing = /(couldn't|can't) (save|write)|may not run|CONFIG REWRITE/;

/** Each note, step or paragraph, on one line. */
const notesIn = (text: string): string[] =>
  text.split(/\n(?=\s*(?:\n|[!✔✖-] |\d+\. )|\S)/).map((note) => note.replaceAll(/\s+/g, ' ').trim());

/** The directives that can set it, as patterns. */
function directivesOf({ kind, name }: Pick<Subject, 'kind' | 'name'>): string[] {
  if (name === 'default' || name === 'requirepass') return ['user default', 'requirepass'];
  if (kind === 'user') return [`user ${name}`, 'user(?=`)'];
  return name === 'masterauth' ? [name, 'primaryauth'] : [name];
}

const names = (text: string, prefix: string, subject: Pick<Subject, 'kind' | 'name'>): boolean =>
  directivesOf(subject).some((name) => new RegExp(`(?<![\\w-])${prefix}${name}(?![\\w-])`).test(text));

/** A note without an address is about all servers. */
const isAbout = (note: string, { port }: Subject): boolean => !/\.\d+:\d+/.test(note) || note.includes(`:${port}`);

/** A warning counts only for what it names, unless that server could save nothing at all. */
export function warnsOf(subject: Subject, { text, status }: Answer, hasFile: boolean): boolean {
  return notesIn(text).some((note) => {
    if (subject.kind === 'user' && passwordLasts.test(note)) return false;
    const override = knowsOverride.exec(note);
    // The title of a step, which comes before the reason, names all that it changes.
    if (override !== null) return /restart/.test(note) && names(note.slice(override.index), '(--)?', subject);
    if (guessesArgument.test(note)) return names(note, '--', subject);
    const isNamed = names(note, '(--)?', subject) || namesSetting(note, subject);
    const isAllUnsaved = !hasFile || (status === 1 && savesNothing.test(note) && isAbout(note, subject));
    if (undoneByRestart.test(note))
      return isNamed || isAllUnsaved || (subject.kind === 'user' && /\busers\b/.test(note));
    const namesOverride = names(note, '--', subject) || (isNamed && /\.conf(:|, line )\d|line \d+ of/.test(note));
    return status === 1 && namesOverride && !note.startsWith('✔');
  });
}

/** The note that an include or an argument is known to override the saved file. */
export const overrideIn = (text: string): string | undefined =>
  notesIn(text).find((note) => knowsOverride.test(note) && undoneByRestart.test(note) && !passwordLasts.test(note));

/** The warning of an argument that is none of the settings and users that the files don't explain. */
export function falseAlarmIn(text: string, unexplained: readonly string[]): string | undefined {
  const isUnexplained = (argument: string) =>
    unexplained.some((name) =>
      (['setting', 'user'] as const).some((kind) => names(argument, '`(--)?', { kind, name })),
    );
  return notesIn(text)
    .filter((note) => guessesArgument.test(note) || /may be an argument|the command that starts \S+ has/.test(note))
    .find((note) => !(note.match(/`--[^`]+`|`user [^`]+`(?=, so it may)/g) ?? [note]).every(isUnexplained));
}
