// The way on that a refusal prints.
import { acceptsLoss } from '../announced.ts';

export interface WayOn {
  /** Commands of Redis, such as `ACL SETUSER`, which an administrator sends to each server. */
  forServers: string[];
  /** Lines for a shell. */
  lines: string[];
  /** The command of Rediscue that comes last. */
  command: string;
}

const losesData = (line: string): boolean => acceptsLoss(`$ ${line}`);
/** A person would have to fill this in. */
const hasPlaceholder = (line: string): boolean => /…|<\w+>/.test(line);
const isUndo = (line: string): boolean => /^rediscue (run )?undo\b/.test(line);
const onlyReads = (line: string): boolean =>
  /^rediscue (diagnose|history|status|help|backup (list|show|timeline))\b|--(help|dry-run)\b/.test(line);

/** Commands that begin with `start`: on a line of their own, after a colon, or in backticks. */
function commandsIn(text: string, start: string): string[] {
  const pattern = new RegExp(`(?:^ *|: +| {2})(${start} .+?)(?: {2}.*)?$|\`(${start} [^\`]+)\``, 'gm');
  const found = [...text.replaceAll(/ \\\n\s*/g, ' ').matchAll(pattern)];
  return found.map(([, line, quoted = '']) => line ?? quoted).filter((line) => !hasPlaceholder(line));
}

/** Only commands that ask take `--yes`. */
export const confirm = (line: string): string =>
  /^rediscue (run|undo|config apply|acl apply|backup (restore|prune)|keys (delete|load))\b/.test(line) &&
  !/ --yes\b/.test(line)
    ? `${line} --yes`
    : line;

/** After a failover, the operator puts the primary's address into `.env` and into the command. */
function moveToPrimary(refusal: string, command: string): WayOn | null {
  const [, from, to] = /(\S+:\d+) is a replica.*which it knows as (\S+:\d+)/s.exec(refusal) ?? [];
  if (from === undefined || to === undefined) return null;
  return { forServers: [], lines: [`sed -i 's/${from}/${to}/' .env`], command: command.replaceAll(from, to) };
}

/**
 * What `refusal` offers after `command`, or null. Of several offers, the operator takes one that keeps the data, and
 * the candidate that contains `wanted`. An undo is a way back, unless an undo was refused.
 */
export function findWayOn(refusal: string, command: string, wanted?: string): WayOn | null {
  const moved = moveToPrimary(refusal, command);
  if (moved !== null) return moved;
  const forServers = commandsIn(refusal, '(?:ACL SETUSER|CONFIG SET)').map((line) => line.replace(/\.$/, ''));
  const lines = commandsIn(refusal.replaceAll(/To save now: .*/g, ''), '(?:redis|valkey)-cli');
  const flags = [...refusal.matchAll(/\b(?:add|with)\s+`?(--set [\w-]+=\w+|--[a-z][\w-]+)/gi)]
    .filter(([phrase, flag = '']) => (/^add/i.test(phrase) || losesData(flag)) && !command.includes(flag))
    .map(([, flag]) => `${command} ${flag}`);
  const printed = commandsIn(refusal, 'rediscue').filter(
    (line) => !onlyReads(line) && (isUndo(command) || !isUndo(line)),
  );
  // The command that was just refused is worth a try only if nothing else is offered.
  const others = [...printed, ...flags].filter((line) => confirm(line) !== command);
  const offers = others.length > 0 ? others : printed;
  const safe = offers.filter((line) => !losesData(line));
  const again = forServers.length + lines.length > 0 ? command : undefined;
  const next = safe.find((line) => wanted && line.includes(wanted)) ?? safe[0] ?? again ?? offers[0];
  return next === undefined ? null : { forServers, lines, command: confirm(next) };
}

/** The undo of each run that the text names, the newest first. */
export function findUndos(text: string): string[] {
  const byRun = new Map(
    commandsIn(text, 'rediscue')
      .filter(isUndo)
      .map((line) => [/ \S+-\d+\b/.exec(line)?.[0], line]),
  );
  if (byRun.size > 1) byRun.delete(undefined);
  return [...byRun.values()].toReversed();
}

/** `rediscue backup restore ID …` and `rediscue run resume` finish a restore. A new memory limit only prepares it. */
export function finishes(line: string, command: string): boolean {
  const nameOf = (each: string) => /^rediscue (?:run (?=undo))?((?:backup|keys|run) \S+|\S+)/.exec(each)?.[1];
  return nameOf(line) === nameOf(command) || nameOf(line) === 'run resume';
}
