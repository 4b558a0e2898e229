import { splitAdvice } from '../../../common/command/printed-command.ts';
import { clean, wrap } from '../../../common/text/layout.ts';
import { lowerFirst } from '../../../common/text/letter-case.ts';
import type { Paint } from '../../../common/text/paint.ts';
import { showsValue } from '../../../common/text/shown-value.ts';
import { byHand, isInTitle, needed, notesOf } from '../by-hand.ts';
import type { Report, RootCause } from '../contract.ts';
import { setIn } from '../declared-at.ts';
import {
  applyingOf,
  followsEdit,
  isDeadEnd,
  isLeftToRunbook,
  isRefusalShown,
  offeredRunbook,
  refusalOf,
  usableCommands,
} from '../offer.ts';
import { type RenderOptions, withOption } from '../options.ts';
import { queueTableOf } from '../queue-table.ts';
import { needsPassword, runCommand } from '../run-command.ts';
import { firstFix } from '../same-cause.ts';
import type { FixItem } from '../same-fix.ts';
import { sidesOrGuesses } from './app.ts';

/** More commands than this push the cause off the screen. */
const maxCommands = 6;

/** Formats a cause: the problem, where it is set, and one fix. */
export function cause(
  report: Report,
  item: FixItem,
  number: number | null,
  options: RenderOptions,
  paint: Paint,
): string[] {
  const width = options.width - 2;
  const text = (line: string) => wrap(clean(line), width, '  ');
  const { root } = item;
  const all = [item, ...item.also];
  const said = new Set<string>();
  const once = (line: string | null, start = '') => {
    if (line === null || said.has(line)) return [];
    said.add(line);
    return text(start + line);
  };
  return [
    ...all.flatMap(({ root: each, others }) => [
      ...once(clean(each.summary), number === null || each !== root ? '' : `${number}. `).map((line) =>
        paint('bold', line),
      ),
      ...(others.length === 0 ? [] : text(`The same for ${others.map(({ name }) => name).join(', ')}.`)),
      ...once(each.sides?.app.settings.length ? null : (setIn(report, each) ?? onTarget(report, each))),
    ]),
    '',
    ...queueTableOf(report, root, options),
    ...sidesOrGuesses(root, options),
    ...question(root, options, paint),
    ...fix(
      report,
      all.flatMap((each) => [each, ...each.others]).map((each) => each.root),
      options,
      paint,
    ),
    ...otherwise(report, root, options, paint),
  ];
}

/** A first fix that is only a sentence, such as "Start it again", leaves a person without a way on if that fails. */
export function otherwise(report: Report, root: RootCause, options: RenderOptions, paint: Paint): string[] {
  const first = firstFix(root);
  if (first === undefined || first.runbook !== null || first.commands.length + byHand(first).length > 0) return [];
  const next = root.remedies[root.remedies.indexOf(first) + 1];
  if (!next?.isConditional || next.risk === 'destructive' || next.commands.length === 0) return [];
  if (next.commands.length > 2 * maxCommands) return [];
  return ['', ...fix(report, [{ ...root, remedies: [next] }], options, paint)];
}

/** Names the target, if there are several, and neither a place nor the sentence says which one it is. */
function onTarget({ targets, evidence }: Report, { target, summary, evidence: ids, where }: RootCause): string | null {
  const isNamed = evidence.some(({ id, subject }) => ids.includes(id) && showsValue(summary, subject));
  return targets.length > 1 && target !== null && where.length === 0 && !isNamed ? `Target: ${target}` : null;
}

/** Formats a question that only the user can answer, and the command that asks it. */
function question({ question: asked }: RootCause, options: RenderOptions, paint: Paint): string[] {
  if (asked === undefined) return [];
  const files = [...new Set(asked.edits.map(({ file }) => file))].join(', ');
  return [
    ...wrap(clean(asked.text), options.width - 2, '  ').map((line) => paint('bold', line)),
    ...(files === '' || asked.port === null ? [] : withFix(`change the port in ${files}`, options, paint)),
    '',
  ];
}

export function fix(report: Report, roots: readonly RootCause[], options: RenderOptions, paint: Paint): string[] {
  const [root] = roots;
  const remedy = root && firstFix(root);
  if (root === undefined) return [];
  if (remedy === undefined) return [`  What to do: ${paint('cyan', `rediscue explain ${root.code}`)}`];
  const same = roots.flatMap((each) => firstFix(each) ?? []);
  const unique = (lines: string[]) => [...new Set(lines.map(clean))];
  const runs = runsOf(report, roots, options);
  const isRun = runs.length > 0 && same.every(isLeftToRunbook);
  const toEdit = isRun ? same.filter(followsEdit) : same;
  const hands = unique(toEdit.filter((each) => !isInTitle(each)).flatMap(byHand));
  // Servers may share a command, but a fix that repeats one needs it each time.
  const ofServers = same.map((each) => asking(usableCommands(each)).map(clean));
  const byShell = ofServers.reduce((all, own) => all.concat(own.filter((line) => !all.includes(line))), []);
  // A run does the same, and can undo it: long commands are for those who want to see them.
  const isLong = byShell.some((line) => line.length > options.width - 4);
  const isEasier = isRun ? byShell.length > 0 : runs.length > 0 && isLong && same.every(offeredRunbook);
  const commands = isEasier ? [] : byShell;
  const wanted = clean(remedy.title);
  const title = root.question ? `Or ${lowerFirst(wanted)}` : wanted;
  const isAfterEdit = same.some(followsEdit);
  // Right below a title that describes an edit, the run would read as the next step. Doing both can do harm.
  const replacesEdit = isRun && !isAfterEdit && same.some((each) => byHand(each).length > 0);
  const files = [...new Set(toEdit.flatMap(({ edits = [] }) => edits.map(({ file }) => file)))];
  const notes = notesOf(isEasier ? same.map((each) => ({ ...each, needs: [] })) : same);
  // A colon leads to commands, never to another sentence.
  const isFollowedByCommands = hands.length + notes.length === 0 && !replacesEdit && (commands.length > 0 || isEasier);
  const colon = isFollowedByCommands && !/[.:] /.test(title) ? ':' : '.';
  // The commands don't make the edit that the title asks for.
  const isEditFirst = commands.length > 0 && same.some((each) => each.places.length > 0 && isInTitle(each));
  const end = isFollowedByCommands && isEditFirst ? '. Then run:' : colon;
  const runNeeds = [
    ...(needsPassword(report, root) ? ['password' as const] : []),
    ...(same.some(({ needs, usesSudo }) => needs.includes('root') && !usesSudo) ? ['root' as const] : []),
  ];
  const forRun = runs.length > 0 ? needed({ needs: runNeeds }).filter((line) => !notes.includes(line)) : [];
  // Half of a fix could stop a server, and not start it again.
  const shown = Math.max(maxCommands, remedy.commands.length);
  const left = commands.length - shown;
  const whole = commands.length + files.length > 0 ? 'Or let Rediscue do it' : 'Let Rediscue do it';
  const instead = replacesEdit ? 'Or edit nothing, and let Rediscue do it' : whole;
  const offer = isAfterEdit ? 'After that, let Rediscue apply it' : instead;
  const thenRun = commands.length > 0 && files.length + notes.length === 0 ? ' Then run:' : '';
  const byHands = hands.map((line, at) =>
    /[.:]$/.test(line) ? line : `${line}.${at === hands.length - 1 ? thenRun : ''}`,
  );
  // Only commands are indented further, so that a block of them can be pasted.
  const prose = (line: string) => wrap(line, options.width - 2, '  ');
  return [
    ...wrap(`${title}${/[.?!:]$/.test(title) ? '' : end}`, options.width - 2, '  '),
    ...byHands.flatMap(prose),
    ...(files.length === 0
      ? []
      : withFix(`let Rediscue edit ${files.length === 1 ? 'the file' : 'the files'}`, options, paint)),
    ...notes.flatMap(prose).map((line) => paint('dim', line)),
    // Commands keep their lines whole, so that they can be copied.
    ...commands.slice(0, left > 1 ? shown : undefined).map((line) => `    ${paint('cyan', line)}`),
    ...(left > 1 ? [`  … and ${left} more commands with -v`] : []),
    ...(runs.length === 0 || (isEasier && !isAfterEdit && !replacesEdit)
      ? []
      : ['', `  ${offer}, with a plan and an undo:`]),
    ...forRun.flatMap(prose).map((line) => paint('dim', line)),
    ...runs.map((line) => `    ${paint('cyan', line)}`),
    ...refusal(root, same, options, paint),
  ];
}

/** A start that is pasted twice restarts the server, so it asks first. Only the last line of a paste can ask. */
const asking = (commands: readonly string[]): string[] =>
  commands.map((line, index) =>
    index === commands.length - 1 ? line.replace(/(?<=rediscue run restart-redis.*) --yes$/, '') : line,
  );

/** Why a runbook isn't offered. A command that ends a sentence gets a line of its own, so that it can be pasted. */
function refusal(root: RootCause, fixes: RootCause['remedies'], { width }: RenderOptions, paint: Paint): string[] {
  const refused = fixes.find(isRefusalShown);
  if (refused === undefined) return [];
  const lines = [
    ...(applyingOf(refused) ?? refusalOf(refused)),
    ...(isDeadEnd(refused) ? [`What to do: rediscue explain ${root.code}`] : []),
  ];
  return [
    ...(usableCommands(refused).length > 0 ? [''] : []),
    ...lines.map(clean).flatMap((line) => {
      const { words, command } = splitAdvice(line);
      return [...wrap(words, width - 2, '  '), ...(command ? [`    ${paint('cyan', command)}`] : [])];
    }),
  ];
}

/** The runbooks that do the same with a plan, checks and an undo. */
function runsOf(report: Report, roots: readonly RootCause[], options: RenderOptions): string[] {
  // An audit contacts nothing, so it can't know whether there is a server to fix.
  if (report.look === 'files') return [];
  const runs = roots.flatMap((root) => {
    const remedy = firstFix(root);
    const runbook = remedy && offeredRunbook(remedy);
    const isGiven = remedy?.commands.some((line) => line.includes(`rediscue run ${runbook}`));
    return runbook == null || isGiven ? [] : [runCommand(report, root, runbook, options)];
  });
  return [...new Set(runs)];
}

/** The commands of a fix that is nothing but a runbook, or a short step as root. Its title alone leads nowhere. */
export function onlyRun(report: Report, root: RootCause, options: RenderOptions): string[] {
  const remedy = firstFix(root);
  if (remedy === undefined || needsPassword(report, root)) return [];
  const [only = '', ...more] = remedy.commands;
  if (more.length === 0 && /^sudo (\S+ )?rediscue diagnose|^(sudo )?systemctl enable /.test(only)) return [clean(only)];
  if (/^(sudo )?systemctl (--user )?disable --now /.test(only)) return remedy.commands.map(clean);
  // No runbook reaches into a cluster, so these commands take its place.
  if (more.length === 0 && /\brediscue backup create \S+ --context /.test(only)) return [clean(only)];
  const others = [...remedy.commands, ...byHand(remedy), ...notesOf([remedy])];
  return others.length === 0 ? runsOf(report, [root], options) : [];
}

/** The same call with `--fix`, below what that does. */
function withFix(what: string, { again, width, canFix = true }: RenderOptions, paint: Paint): string[] {
  if (!canFix) return [];
  if (!again) return wrap(`To ${clean(what)}, add --fix.`, width - 2, '  ');
  return [...wrap(`To ${clean(what)}:`, width - 2, '  '), `    ${paint('cyan', withOption(again, '--fix'))}`];
}
