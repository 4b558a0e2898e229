// The commands that a person would copy from what Rediscue has printed.

const isRediscue = (line: string): boolean => line.startsWith('rediscue ');

/** Each group of indented commands. The explanation beside a command is left out. */
function blocksIn(text: string): string[][] {
  const blocks = text.replaceAll(/ \\\n\s*/g, ' ').match(/(?:^ {4,}[a-z(].*\n)+/gm) ?? [];
  return blocks.map((block) => [...block.matchAll(/^ +(.+?)(?: {2}.*)?$/gm)].map(([, line = '']) => line));
}

/** For the first problem of a diagnosis: the first commands, or the first one that lets Rediscue do it. */
export function adviceIn(report: string, way: 'first' | 'runbook'): string[] {
  const blocks = blocksIn(report.split(/^ {2}(?:2\. |What happened)/m)[0] ?? '');
  const own = way === 'runbook' ? blocks.find((block) => block.every(isRediscue)) : undefined;
  const lines = own ?? blocks[0] ?? [];
  // Several commands of Rediscue are alternatives.
  return lines.every(isRediscue) ? lines.slice(0, 1) : lines;
}

/** Why a command has refused or failed, on one line. */
export function reasonIn(text: string): string {
  const afterHeadline = /^(?:! Every step|! Changed, but not|✖ Your app).*\n+(.*)/m.exec(text);
  const reason = afterHeadline ?? /^(?:rediscue: error:| *✖) (.*)/m.exec(text) ?? /^ *! (.*)/m.exec(text);
  return (reason?.[1] ?? text.slice(-200)).replaceAll(/\s+/g, ' ').trim();
}

export const asksForAdmin = (text: string): boolean => /^Set REDIS_ADMIN_URL/m.test(text);

/** What a refusal of `command` offers. An undo is a way back, not a way on. */
export function wayOnIn(refusal: string, command: string): string[] {
  const option = /\badd (?!`[^`]+` to the command)`?(--set [\w-]+=\w+|--[\w-]+)/i.exec(refusal)?.[1];
  if (option !== undefined) return [`rediscue ${command} ${option}`];
  if (asksForAdmin(refusal)) return [`rediscue ${command}`];
  // The way back to a copy is no way on either.
  const offered = refusal
    .replace(/^.*Saved first: .*$/gm, '')
    .matchAll(/(?:^ *|: +)((?:rediscue|(?:redis|valkey)-cli) .+)$/gm);
  const lines = [...offered].map(([, line = '']) => line).filter((line) => !/\bundo\b/.test(line));
  const own = lines.findIndex(isRediscue);
  return own === -1 ? lines : lines.slice(0, Math.max(1, own));
}

/** The commands with which a result ends, if the change doesn't last without them. */
export function lastStepsIn(result: string): string[] {
  const steps = /To keep [^:\n]* after a restart: (rediscue .+)|Run `(rediscue run recreate-container[^`]*)`/g;
  return [...result.matchAll(steps)].map(([, ofChange, ofUndo = '']) => ofChange ?? ofUndo);
}

/** The undo of each run that these results name, the newest first. A new container needs none. */
export const undosIn = (results: string): string[] =>
  [...new Set(results.match(/(?<=Undo it: +rediscue )undo (?!recreate-container).+/g))].toReversed();
