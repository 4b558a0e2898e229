// For a tired person: who fails, why, and one step. Everything else comes with `-v`.

import { needsSudo } from '../../../common/os/root.ts';
import { clean, wrap } from '../../../common/text/layout.ts';
import { upperFirst } from '../../../common/text/letter-case.ts';
import type { Paint } from '../../../common/text/paint.ts';
import { showsValue } from '../../../common/text/shown-value.ts';
import { isAboutApp } from '../../../facts/diagnosis/not-checked.ts';
import { yourApp } from '../../../facts/diagnosis/subjects.ts';
import { isSerious, traitsOf } from '../../judge/causes/traits.ts';
import { urgencyOf } from '../../judge/urgency.ts';
import type { Report, RootCause } from '../contract.ts';
import { isFolded } from '../folded.ts';
import { leadingFirst } from '../leading.ts';
import type { LinkRow } from '../links/row.ts';
import { linkRows } from '../links/rows.ts';
import type { RenderOptions } from '../options.ts';
import { firstQueueTable } from '../queue-table.ts';
import { filesToEdit, firstFix, itemsOf } from '../same-cause.ts';
import { byFix, type FixItem } from '../same-fix.ts';
import { isUnexplained } from '../status.ts';
import { isAppUnknown } from '../verdict/unproven.ts';
import { closedJournal, closerLook, loggedError, otherError } from './app.ts';
import { cause } from './cause.ts';
import { copyHint, stoppedContainers } from './container.ts';
import { addressFromShell, logEnvironment } from './environment.ts';
import { footer } from './footer.ts';
import { harmText, isLoggedByApp, isLoss, notableHarm } from './harm.ts';
import { health } from './health.ts';
import { linkTable } from './links.ts';
import { further, warning } from './warning.ts';
import { observedIn, watchedApp } from './watched.ts';
import { withRoot } from './with-root.ts';

/** How much a screen shows beside its verdict, its leading cause and that cause's step. */
export interface Room {
  links: number;
  /** Warnings with their fixes, or problems beside the leading one. */
  others: number;
  guesses: number;
  /** Those problems get one line each, and what only repeats a link is left out. */
  isTight: boolean;
}

/** The first of these that fits is used. The last one also does without the hint on an app that wasn't seen. */
export const rooms: readonly [Room, ...Room[]] = [
  { links: 5, others: 4, guesses: 6, isTight: false },
  { links: 5, others: 4, guesses: 4, isTight: true },
  { links: 3, others: 3, guesses: 3, isTight: true },
  { links: 2, others: 2, guesses: 3, isTight: true },
  { links: 2, others: 1, guesses: 2, isTight: true },
];

const maxReasons = 6;

const rootsOf = (item: FixItem): RootCause[] => [item, ...item.also].map(({ root }) => root);

const codesOf = (items: readonly FixItem[]): string[] =>
  items.flatMap(rootsOf).flatMap((root) => [root, ...root.chain].map(({ code }) => code));

const isHappening = (item: FixItem): boolean => codesOf([item]).some((code) => urgencyOf(code) === 'now');

/** It can lose data, or let others in. Refused logins are no news beside an app that can't log in. */
function isDangerous(item: FixItem, { links = [] }: Report): boolean {
  const isLockedOut = links.some(({ state, stage }) => state === 'fails' && stage === 'login');
  return rootsOf(item).some(({ code, isUrgent }) => {
    const { effect, mayLoseData, isHousekeeping, harm } = traitsOf(code);
    if ((isHousekeeping && !isUrgent) || (isLockedOut && harm?.includes('logins-refused'))) return false;
    return mayLoseData || effect === 'exposed' || effect === 'data-at-risk';
  });
}

/** The findings that get a place on the screen, in its order. */
function choose(report: Report, { failsOnWarnings }: RenderOptions, room: Room) {
  const roots = leadingFirst(report);
  const serious = byFix(itemsOf(report, roots.filter(isSerious)));
  const folded = failsOnWarnings ? [] : roots.filter((root) => isFolded(report, root));
  const lesser = byFix(
    itemsOf(
      report,
      roots.filter((root) => !isSerious(root) && !folded.includes(root)),
    ),
  );
  const dangerous = lesser.filter((item) => (report.look === 'files' ? item.root.isUrgent : isDangerous(item, report)));
  const isCalm = serious.length === 0 && report.status !== 'down';
  // Standing advice, however serious, doesn't hide what is happening now.
  const isOnlyAdvice = report.status === 'degraded' && !serious.some(isHappening);
  // Beside an open question, standing advice would look like the answer.
  const isSettled = isCalm && (report.status !== 'unknown' || report.look === 'files');
  const fitting = isSettled ? lesser : lesser.filter(isHappening);
  const warnings = isCalm || isOnlyAdvice ? fitting.slice(0, room.others) : [];
  // An audit has no link that leads, and each of its findings is an edit of its own.
  const causes = report.look === 'files' ? serious : serious.slice(0, 1);
  const rest = [...serious, ...dangerous].filter((item) => !causes.includes(item) && !warnings.includes(item));
  // One warning stands for its kind.
  const isRepeated = ({ root }: FixItem, index: number) =>
    !isSerious(root) && codesOf([...warnings, ...rest.slice(0, index)]).includes(root.code);
  const beside = rest.filter((item, index) => !isRepeated(item, index)).slice(0, rooms[0].others);
  const left = (items: FixItem[]) => items.filter((item) => ![causes, warnings, beside].flat().includes(item)).length;
  return { causes, warnings, beside, folded, left: { errors: left(serious), warnings: left(lesser) } };
}

/** Where no cause is known, the reader gets the error whole, and both sides. */
const isOnlySymptom = ({ code }: RootCause): boolean => code.startsWith('app/');

const isOpenError = ({ code, likely, sides }: RootCause): boolean =>
  code === 'app/logged-error' && (likely ?? sides) !== undefined;

function trimmed(item: FixItem, { guesses }: Room): FixItem {
  const { sides, likely, ...root } = item.root;
  const kept = {
    ...(sides && isOnlySymptom(item.root) && { sides }),
    ...(likely && { likely: likely.slice(0, guesses) }),
  };
  return { ...item, root: { ...root, ...kept, ...(sides && !kept.sides && { likely: [] }) } };
}

/** The table of links, and the log's error where the table can't stand for it. */
function whoFails(report: Report, lead: RootCause | undefined, options: RenderOptions, paint: Paint, room: Room) {
  const { loggedError: error } = report;
  const rows = linkRows(report);
  const isInTable = error !== undefined && rows.some(({ quote }) => quote === error.text);
  const isWhole = !isInTable || lead === undefined || isOpenError(lead);
  const withoutQuote = ({ quote: _, ...row }: LinkRow): LinkRow => ({
    ...row,
    seen: `error${row.seen && `, ${row.seen}`}`,
  });
  // Then the log's line says all that its row would.
  const isOnlyLog = isWhole && isInTable && rows.length === 1 && rows[0]?.who === yourApp;
  const shown = (isOnlyLog ? [] : rows).map((row) =>
    isWhole && error && row.quote === error.text ? withoutQuote(row) : row,
  );
  const isSaid = room.isTight && rows.some(({ mark }) => mark === 'fails');
  return [
    [...linkTable(shown, room.links, options, paint), ...(isSaid ? [] : stoppedContainers(report, options))],
    watchedApp(report, options),
    isWhole ? loggedError(report, options) : [],
    otherError(report, options),
    logEnvironment(report, options),
  ];
}

/** The paragraphs below the verdict. */
export function firstScreen(report: Report, options: RenderOptions, paint: Paint, room: Room): string[][] {
  const { causes, warnings, beside, folded, left } = choose(report, options, room);
  // If no cause is known, the list of things that couldn't be checked is the answer.
  const isAnswer = report.status === 'unknown' || isUnexplained(report);
  // A warning may have the reason already.
  const isNew = ({ why }: Report['notChecked'][number]) =>
    !report.rootCauses.some(({ summary }) => showsValue(summary, why));
  const reasons = isAnswer ? reasonsOf(report).filter(isNew).slice(0, maxReasons) : [];
  const isAcute = causes.some(isHappening);
  const allHarm = notableHarm(report, codesOf([...causes, ...warnings, ...beside])).filter(
    (line) => !isAcute || !isLoggedByApp(line, report),
  );
  const harm = isAcute && room.isTight ? allHarm.filter(isLoss) : allHarm;
  const maxHarm = isAcute ? 1 : Math.min(3, room.others);
  // A fault has one step. Only lost data gets a second one.
  const happened = harmText(harm, options.width, maxHarm, (line) => !isAcute || isLoss(line));
  const warned = [
    warnings.flatMap((item) => warning(report, trimmed(item, room), options, paint)),
    firstQueueTable(report, warnings, options),
  ];
  const sudoHints = [withRoot(report, options), closedJournal(report, options), rootHint(report, options, paint)];
  const hidden = {
    ...left,
    harm: allHarm.length - harm.length,
    folded,
    // A server that the app can't use explains what could not be checked.
    notChecked:
      report.status === 'down' && causes.length > 0
        ? []
        : report.notChecked.filter((note) => !reasons.includes(note) && isNew(note)),
    isMore:
      causes.length + beside.length > 0 ||
      harm.length > maxHarm ||
      warnings.some(({ root }) => (firstFix(root)?.commands.length ?? 0) > 0),
    hasWarning: [...warnings, ...beside].some(({ root }) => !isSerious(root)),
  };
  return [
    ...whoFails(report, causes[0]?.root, options, paint, room),
    causes.length === 0 ? health(report, options) : [],
    isAcute ? [] : happened,
    ...(causes.length > 0 ? warned : []),
    ...causes.map((item, index) =>
      cause(report, trimmed(item, room), causes.length > 1 ? index + 1 : null, options, paint),
    ),
    isAcute ? happened : [],
    ...(isAppUnknown(report)
      ? reasons.map(({ why }) => wrap(asSentences(clean(why)), options.width - 2, '  '))
      : [reasons.flatMap(({ what, why }) => wrap(`${clean(what)}: ${clean(why)}`, options.width - 4, '    ', '  '))]),
    ...(causes.length > 0 ? [] : warned),
    beside.flatMap((item) => further(item, room.isTight, options, paint)),
    addressFromShell(report, options),
    room === rooms.at(-1) ? [] : closerLook(report, options),
    observedIn(report) === undefined ? copyHint(report, options) : [],
    [...(sudoHints.find((lines) => lines.length > 0) ?? []), ...footer(report, hidden, options, paint)],
  ];
}

/** A healthy server needs no second check, and neither does a mistake in a file. */
function rootHint({ status, notChecked, rootCauses, harm }: Report, { again }: RenderOptions, paint: Paint): string[] {
  const [worst] = rootCauses;
  if (worst && isSerious(worst) && filesToEdit(worst).length > 0) return [];
  const isOffered = rootCauses.some((root) => firstFix(root)?.commands[0]?.startsWith('sudo rediscue'));
  const isCalm = status === 'healthy' && !harm?.some(({ kind }) => kind === 'restart');
  if (!again || again.includes(' -- ') || isCalm || isOffered || !notChecked.some(({ why }) => why === needsSudo))
    return [];
  return [paint('dim', `  Some checks need root: sudo ${again}`)];
}

const asSentences = (clause: string): string => upperFirst(clause).replace(/\.?$/, '.');

/** Why targets could not be checked or used; where nothing is said of them, everything that was not checked. */
function reasonsOf(report: Report): Report['notChecked'] {
  const { targets, notChecked } = report;
  if (isAppUnknown(report)) return notChecked.filter(isAboutApp);
  const own = notChecked.filter(({ target }) => targets.some(({ name }) => name === target));
  return own.length > 0 ? own : notChecked;
}
