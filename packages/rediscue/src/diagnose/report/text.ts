import { ascii, clean, milliseconds, wrap } from '../../common/text/layout.ts';
import { type Paint, painter } from '../../common/text/paint.ts';
import { isSerious } from '../judge/causes/traits.ts';
import type { Report } from './contract.ts';
import { leadingFirst } from './leading.ts';
import { linkRows } from './links/rows.ts';
import { type Render, type RenderOptions, withOption } from './options.ts';
import { closerLook, loggedError, otherError } from './text/app.ts';
import { stoppedContainers } from './text/container.ts';
import { details } from './text/details.ts';
import { addressFromShell, logEnvironment } from './text/environment.ts';
import { firstScreen, type Room, rooms } from './text/first-screen.ts';
import { allUnchecked, allWarnings, fullCause } from './text/full.ts';
import { harmText } from './text/harm.ts';
import { health } from './text/health.ts';
import { linkTable } from './text/links.ts';
import { appList, checkedSetUp, foundServers, serverList } from './text/running.ts';
import { watchedApp } from './text/watched.ts';
import { symbols, verdictOf } from './verdict/index.ts';

/** Marks of the verdicts without UTF-8, and their colours. */
const marks = {
  works: ['[ok]', 'green'],
  risk: ['[!]', 'yellow'],
  fails: ['[x]', 'red'],
  unknown: ['[?]', 'yellow'],
} as const;

const screenLines = 24;
/** A narrower terminal shows the same things, in more lines. */
const minColumns = 80;

/** The first screen, or with `verbose` everything. */
export const renderText: Render = (report, given) => {
  const options = { again: `rediscue ${report.look === 'files' ? 'audit' : 'diagnose'}`, ...given };
  const text = textOf(report, options, options.verbose ? null : roomFor(report, options));
  return `${options.unicode ? text : ascii(text)}\n`;
};

/** An audit is a list of any length. */
function roomFor(report: Report, options: RenderOptions): Room {
  if (report.look === 'files' || options.failsOnWarnings) return rooms[0];
  const fits = (room: Room) =>
    textOf(report, { ...options, width: Math.max(options.width, minColumns) }, room).split('\n').length <= screenLines;
  return rooms.find((room) => room === rooms.at(-1) || fits(room)) ?? rooms[0];
}

function textOf(report: Report, options: RenderOptions, room: Room | null): string {
  const paint = painter(options);
  return [
    [...verdict(report, options, paint), ...checkedSetUp(report, options), ...foundServers(report, options)],
    ...(room ? firstScreen(report, options, paint, room) : full(report, options, paint)),
  ]
    .filter((block) => block.some((line) => line !== ''))
    .map((block) => block.join('\n'))
    .join('\n\n');
}

function verdict(report: Report, options: RenderOptions, paint: Paint): string[] {
  const { mark, sentence } = verdictOf(report);
  const [plainSymbol, colour] = marks[mark];
  const took = options.verbose ? ` (${milliseconds(report.durationMs)})` : '';
  const line = `${options.unicode ? symbols[mark] : plainSymbol} ${clean(sentence)}${took}`;
  return wrap(line, options.width, '  ', '').map((part) => paint([colour, 'bold'], part));
}

function full(report: Report, options: RenderOptions, paint: Paint): string[][] {
  const serious = leadingFirst(report).filter(isSerious);
  const lesser = report.rootCauses.filter((root) => !isSerious(root));
  const [first] = report.rootCauses;
  const isFixable = report.rootCauses.some(({ remedies }) => remedies.some(({ edits = [] }) => edits.length > 0));
  const [servers, apps] = [serverList(report, options.width), appList(report, options.width)];
  const hints = [
    ...(first ? [`  About a code: rediscue explain ${first.code}`] : []),
    ...(isFixable && options.canFix !== false
      ? [`  Change the files: ${withOption(options.again ?? 'add', '--fix')}`]
      : []),
  ];
  return [
    [...linkTable(linkRows(report), Infinity, options, paint), ...stoppedContainers(report, options)],
    watchedApp(report, options),
    loggedError(report, options),
    otherError(report, options),
    logEnvironment(report, options),
    ...(serious.length === 0 ? [health(report, options)] : []),
    ...serious.map((root, index) => fullCause(report, root, serious.length > 1 ? index + 1 : null, options, paint)),
    harmText(report.harm ?? [], options.width),
    allWarnings(report, lesser, options, paint),
    addressFromShell(report, options),
    closerLook(report, options),
    servers.length > 0 ? [paint('bold', 'Servers on this machine'), ...servers] : [],
    apps.length > 0 ? [paint('bold', 'Apps on this machine'), ...apps] : [],
    allUnchecked(report, options, paint),
    ...details(report, options, paint),
    hints.map((line) => paint('dim', line)),
  ];
}
