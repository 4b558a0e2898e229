import { needsSudo } from '../../common/os/root.ts';
import { ascii, clean, milliseconds, place, plural, wrap } from '../../common/text/layout.ts';
import { upperFirst } from '../../common/text/letter-case.ts';
import { type Paint, painter } from '../../common/text/paint.ts';
import { isAboutApp } from '../../facts/not-checked.ts';
import { isSerious } from '../judge/causes/traits.ts';
import { urgencyOf } from '../judge/urgency.ts';
import type { Report, RootCause } from './contract.ts';
import { foldedLine, isFolded, isWorking } from './folded.ts';
import { type Render, type RenderOptions, withOption } from './options.ts';
import { firstQueueTable } from './queue-table.ts';
import { type CauseItem, firstFix, itemsOf } from './same-cause.ts';
import { byFix, type FixItem } from './same-fix.ts';
import { isUnexplained } from './status.ts';
import { appNotSeen, closedJournal, loggedError } from './text/app.ts';
import { cause, onlyRun, otherwise } from './text/cause.ts';
import { copyHint, stoppedContainers } from './text/container.ts';
import { details } from './text/details.ts';
import { addressFromShell, logEnvironment } from './text/environment.ts';
import { allUnchecked, allWarnings, fullCause } from './text/full.ts';
import { harmText, notableHarm } from './text/harm.ts';
import { health } from './text/health.ts';
import { appList, checkedSetUp, foundServers, serverList } from './text/running.ts';
import { sidesText } from './text/sides.ts';
import { uncheckedSentences } from './text/unchecked.ts';
import { observedIn, watchedApp } from './text/watched.ts';
import { withRoot } from './text/with-root.ts';
import { symbols, verdictOf } from './verdict/index.ts';
import { isAppUnknown } from './verdict/unproven.ts';

/** Marks of the verdicts without UTF-8, and their colours. */
const marks = {
  works: ['[ok]', 'green'],
  risk: ['[!]', 'yellow'],
  fails: ['[x]', 'red'],
  unknown: ['[?]', 'yellow'],
} as const;

/** How many warnings and reasons a screen shows; the others are counted. */
const maxWarnings = 4;
const maxReasons = 6;

/** For a tired person: what is wrong, where, and one fix. Everything else comes with `verbose`. */
export const renderText: Render = (report, given) => {
  const options = { again: `rediscue ${report.look === 'files' ? 'audit' : 'diagnose'}`, ...given };
  const paint = painter(options);
  const head = [
    [...verdict(report, options, paint), ...checkedSetUp(report, options)],
    foundServers(report, options),
    stoppedContainers(report, options),
    watchedApp(report, options),
    loggedError(report, options),
    logEnvironment(report, options),
  ];
  const blocks = [...head, ...(options.verbose ? full : brief)(report, options, paint)];
  const text = blocks
    .filter((block) => block.some((line) => line !== ''))
    .map((block) => block.join('\n'))
    .join('\n\n');
  return `${options.unicode ? text : ascii(text)}\n`;
};

function verdict(report: Report, options: RenderOptions, paint: Paint): string[] {
  const { mark, sentence } = verdictOf(report);
  const [plainSymbol, colour] = marks[mark];
  const took = options.verbose ? ` (${milliseconds(report.durationMs)})` : '';
  const line = `${options.unicode ? symbols[mark] : plainSymbol} ${clean(sentence)}${took}`;
  return wrap(line, options.width, '  ', '').map((part) => paint([colour, 'bold'], part));
}

function brief(report: Report, options: RenderOptions, paint: Paint): string[][] {
  const serious = byFix(itemsOf(report, report.rootCauses.filter(isSerious)));
  const folded = options.failsOnWarnings ? [] : report.rootCauses.filter((root) => isFolded(report, root));
  const lesser = byFix(
    itemsOf(
      report,
      report.rootCauses.filter((root) => !isSerious(root) && !folded.includes(root)),
    ),
  );
  // If no cause is known, the list of things that couldn't be checked is the answer.
  const isAnswer = report.status === 'unknown' || isUnexplained(report);
  // A warning may have the reason already.
  const isNew = ({ why }: Report['notChecked'][number]) =>
    !report.rootCauses.some(({ summary }) => summary.includes(why));
  const reasons = isAnswer ? reasonsOf(report).filter(isNew).slice(0, maxReasons) : [];
  // Standing advice, however serious, doesn't hide what is happening now.
  const isOnlyAdvice = report.status === 'degraded' && !serious.some(isHappening);
  const current = isOnlyAdvice ? lesser.filter(isHappening).slice(0, maxWarnings) : [];
  // Beside an app whose fault wasn't found, standing advice would look like the answer.
  const fitting = isAppUnknown(report) ? lesser.filter(isHappening) : lesser;
  const warnings = serious.length === 0 && report.status !== 'down' ? fitting.slice(0, maxWarnings) : [];
  const shown = [...serious, ...current, ...warnings]
    .flatMap((item) => [item, ...item.also])
    .flatMap(({ root }) => root.chain.map(({ code }) => code));
  const harm = notableHarm(report, shown);
  // A fault fits on one screen.
  const maxHarm = serious.some(isHappening) ? 1 : 3;
  const sudoHints = [withRoot(report, options), closedJournal(report, options), rootHint(report, options, paint)];
  const hidden = {
    warnings: lesser.length - warnings.length - current.length,
    folded,
    // A server that the app can't use explains what could not be checked.
    notChecked:
      report.status === 'down' && serious.length > 0
        ? []
        : report.notChecked.filter((note) => !reasons.includes(note) && isNew(note)),
    isMore:
      serious.length > 0 ||
      harm.length > maxHarm ||
      warnings.some(({ root }) => (firstFix(root)?.commands.length ?? 0) > 0),
  };
  return [
    ...(serious.length === 0 ? [health(report, options)] : []),
    serious.some(isHappening) ? [] : harmText(harm, options.width, maxHarm),
    current.flatMap((item) => warning(report, item, options, paint)),
    firstQueueTable(report, current, options),
    ...serious.map((item, index) => cause(report, item, serious.length > 1 ? index + 1 : null, options, paint)),
    serious.some(isHappening) ? harmText(harm, options.width, maxHarm) : [],
    ...(isAppUnknown(report)
      ? reasons.map(({ why }) => wrap(asSentences(clean(why)), options.width - 2, '  '))
      : [reasons.flatMap(({ what, why }) => wrap(`${clean(what)}: ${clean(why)}`, options.width - 4, '    ', '  '))]),
    warnings.flatMap((item) => warning(report, item, options, paint)),
    firstQueueTable(report, warnings, options),
    addressFromShell(report, options),
    appNotSeen(report, options),
    observedIn(report) === undefined ? copyHint(report, options) : [],
    sudoHints.find((lines) => lines.length > 0) ?? [],
    footer(report, hidden, warnings.length + current.length > 0, options, paint),
  ];
}

/** A healthy server needs no second check. */
function rootHint({ status, notChecked, rootCauses, harm }: Report, { again }: RenderOptions, paint: Paint): string[] {
  const isOffered = rootCauses.some((root) => firstFix(root)?.commands[0]?.startsWith('sudo rediscue'));
  const isCalm = status === 'healthy' && !harm?.some(({ kind }) => kind === 'restart');
  if (!again || again.includes(' -- ') || isCalm || isOffered || !notChecked.some(({ why }) => why === needsSudo))
    return [];
  return [paint('dim', `  Some checks need root: sudo ${again}`)];
}

const asSentences = (clause: string): string => upperFirst(clause).replace(/\.?$/, '.');

const isHappening = (item: FixItem): boolean =>
  [item, ...item.also].flatMap(({ root }) => [root, ...root.chain]).some(({ code }) => urgencyOf(code) === 'now');

/** Why targets could not be checked or used; where nothing is said of them, everything that was not checked. */
function reasonsOf(report: Report): Report['notChecked'] {
  const { targets, notChecked } = report;
  if (isAppUnknown(report)) return notChecked.filter(isAboutApp);
  const own = notChecked.filter(({ what }) => targets.some(({ name }) => what.includes(name)));
  return own.length > 0 ? own : notChecked;
}

/** The problem and its first fix, after a `!`. */
function warning(report: Report, item: FixItem, options: RenderOptions, paint: Paint): string[] {
  const title = clean(firstFix(item.root)?.title ?? '');
  const fix = title === '' ? '' : ` ${title}${/[.?!]$/.test(title) ? '' : '.'}`;
  const problems = [...new Set([item, ...item.also].map(problemOf))].join(' ');
  const [head = '', ...rest] = wrap(`${problems}${fix}`, options.width - 4, '    ', '');
  return [
    `  ${paint(['yellow', 'bold'], '!')} ${head}`,
    ...rest,
    ...(item.root.sides
      ? ['', ...sidesText(item.root.sides, options.width - 2).map((line) => line && `  ${line}`)]
      : []),
    ...onlyRun(report, item.root, options).map((line) => `      ${paint('cyan', line)}`),
    ...otherwise(report, item.root, { ...options, width: options.width - 2 }, paint).flatMap((line) =>
      line ? `  ${line}` : [],
    ),
  ];
}

function problemOf({ root, others }: CauseItem): string {
  const [first] = root.where;
  const at = first === undefined || root.summary.includes(first.file) ? '' : ` (${clean(place(first))})`;
  const more = others.length === 0 ? '' : ` (The same in ${plural(others.length, 'more place')}.)`;
  return `${clean(root.summary).replace(/\.?$/, `${at}.`)}${more}`;
}

/** Counts what the screen leaves out, and names the command that shows it. */
function footer(
  report: Report,
  {
    warnings,
    folded,
    notChecked,
    isMore,
  }: { warnings: number; folded: RootCause[]; notChecked: Report['notChecked']; isMore: boolean },
  hasShown: boolean,
  { width, again }: RenderOptions,
  paint: Paint,
): string[] {
  const counts = [
    ...(warnings > 0 ? [`${plural(warnings, `${hasShown ? 'more ' : ''}warning`)}.`] : []),
    ...uncheckedSentences(notChecked),
  ];
  const command = again ? withOption(again, '-v') : 'add -v';
  const wrapped = (line: string | null) => (line ? wrap(line, width - 2, '  ') : []);
  if (isWorking(report) && folded.length > 0) {
    const notes = `${plural(folded.length, hasShown ? 'more note' : 'note')}: ${command}`;
    const all = `  ${[...counts, notes].join(' ')}`;
    // The command stays on one line, so that it can be pasted.
    return (all.length <= width ? [all] : [...wrapped(counts.join(' ')), `  ${notes}`]).map((line) =>
      paint('dim', line),
    );
  }
  const lines = [counts.join(' '), foldedLine(folded)].flatMap(wrapped);
  if (lines.length === 0 && !isMore) return [];
  return [...lines, `  Details: ${command}`].map((line) => paint('dim', line));
}

function full(report: Report, options: RenderOptions, paint: Paint): string[][] {
  const serious = report.rootCauses.filter(isSerious);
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
    ...(serious.length === 0 ? [health(report, options)] : []),
    ...serious.map((root, index) => fullCause(report, root, serious.length > 1 ? index + 1 : null, options, paint)),
    harmText(report.harm ?? [], options.width),
    allWarnings(report, lesser, options, paint),
    addressFromShell(report, options),
    appNotSeen(report, options),
    servers.length > 0 ? [paint('bold', 'Servers on this machine'), ...servers] : [],
    apps.length > 0 ? [paint('bold', 'Apps on this machine'), ...apps] : [],
    allUnchecked(report, options, paint),
    ...details(report, options, paint),
    hints.map((line) => paint('dim', line)),
  ];
}
