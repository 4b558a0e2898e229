// Some loggers write a stack trace line by line, and put their own time and level before each.

const level = 'TRACE|DEBUG|INFO|NOTICE|WARN|WARNING|ERROR|CRITICAL|FATAL|SEVERE|STDERR';
/** Up to the level, then the rest of its word and perhaps a logger's name: `WARN: `, `ERROR -- : `, `ERROR [app] `. */
const head = new RegExp(
  String.raw`^.{0,160}?\b(?:${level})\b\S{0,60}` +
    String.raw`(?: {1,4}(?:-- \S{0,60}:|\[[^\]]{1,60}\]:?|[\w.]{1,80}(?<!Error|Exception)(?::| -)|[-|]))? `,
  'i',
);

/** Stricter than for a bare line: a message may begin with "at" or with a file's name too. */
const ofTrace = new RegExp(
  [
    String.raw`^\s*(?:from )?\S{1,300}:\d+:in [\x60'][^']{1,200}'$`,
    String.raw`^\s*at \S.{0,400}(?::\d+\)?|\((?:Native Method|Unknown Source|<anonymous>)\))(?: ~?\[.{0,200}\]| \{)?$`,
    String.raw`^\s*File "[^"]{1,300}", line \d`,
    String.raw`^Traceback \(most recent|^Caused by: |^\s*\.\.\. \d+ (?:more|common)`,
  ].join('|'),
);

/** What follows a logger's time and level; null if the line has none. */
export function behindHead(text: string): string | null {
  const length = head.exec(text)?.[0].length;
  return length === undefined || text.slice(length).trim() === '' ? null : text.slice(length);
}

/** Whether a text behind a logger's head can only be a part of a stack trace. */
export const isOfTrace = (text: string): boolean => ofTrace.test(text);

/** A cheap test, since most lines of a log are no frames. */
export const mayHaveFrame = (text: string): boolean => /:in [`']|\sat |File "|Traceback|Caused by|\.\.\. \d/.test(text);
