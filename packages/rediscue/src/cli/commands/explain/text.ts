import { cutEnd } from '../../../common/text/cut.ts';
import { clean, shownOn, wrap } from '../../../common/text/layout.ts';
import { painter } from '../../../common/text/paint.ts';
import { version } from '../../../common/version.ts';
import type { ExplainedError, Explanation } from '../../../diagnose/sources/error-text/contract.ts';
import { aboutOtherService, checkFor, codesOf } from '../../../diagnose/sources/error-text/index.ts';
import { maxLineBytes } from '../../../redis/errors/read/long-lines.ts';
import type { ErrorRow } from '../../../redis/errors/row.ts';
import type { Terminal } from '../../command.ts';

const screenLines = 24;
const maxOthers = 3;

/** `toLocaleString` would load the number formats, which takes a good part of a short run. */
const number = (value: number): string => String(value).replace(/\B(?=(?:\d{3})+$)/g, ',');
const paragraph = (text: string, { width }: Terminal): string[] => wrap(text, width - 2, '  ');
const joined = (blocks: readonly (readonly string[])[]): string[] =>
  blocks.filter(({ length }) => length > 0).flatMap((block, index) => (index === 0 ? block : ['', ...block]));
const printed = (lines: readonly string[], terminal: Terminal): string => `${shownOn(terminal, lines.join('\n'))}\n`;

/** The error that matters most, and a line for each of the next ones. With `isWhole`, all of them in full. */
export function explanationText(explanation: Explanation, isWhole: boolean, terminal: Terminal): string {
  const { cutLines } = explanation;
  const text = errorsText(explanation, isWhole, terminal);
  if (cutLines === 0) return text;
  const which = cutLines === 1 ? 'one very long line' : `${number(cutLines)} very long lines`;
  return `${text}\n  Only the first ${maxLineBytes / 2 ** 20} MiB of ${which} were read.\n`;
}

function errorsText(explanation: Explanation, isWhole: boolean, terminal: Terminal): string {
  const { errors, lines, unknown } = explanation;
  const [first] = errors;
  if (first === undefined) return printed(notUnderstood(explanation, terminal), terminal);
  const isLog = lines > 1 && (errors.length > 1 || first.count > 1 || (first.line ?? 1) > 1);
  // A harmless or foreign error must not hide one that we don't know.
  const showsUnknown = isWhole || first.level === 'warning' || (first.service ?? 'redis') !== 'redis';
  const rest = showsUnknown ? unknownLines(unknown.slice(0, isWhole ? undefined : 2), terminal) : [];
  if (isWhole) {
    const all = errors.map((error) => joined([...blocksOf(error, isLog, terminal), codeLines(error, terminal)]));
    return printed(joined([...all, rest, leftOutLines(explanation)]), terminal);
  }
  const screen = (causes: number, others: number): string[] => {
    const shown = { ...first, causes: first.causes.slice(0, causes) };
    const isCut = causes < first.causes.length || errors.length > 1;
    const more = [...otherLines(errors.slice(1), others, terminal), ...(isCut ? ['  Add -v to see all.'] : [])];
    return joined([...blocksOf(shown, isLog, terminal), rest, more]);
  };
  const sizes = [[first.causes.length, maxOthers] as const, [3, maxOthers], [3, 1], [2, 1]] as const;
  const screens = sizes.map(([causes, others]) => screen(causes, others));
  return printed(screens.find(({ length }) => length <= screenLines) ?? screen(2, 0), terminal);
}

function blocksOf(error: ExplainedError, isLog: boolean, terminal: Terminal): string[][] {
  const { title, text, meaning, notes, causes, check, service, level, recovery } = error;
  const paint = painter(terminal);
  const isMild = level === 'warning' || recovery?.kind === 'recovered' || check === null;
  const [head = '', ...more] = wrap(title, terminal.width - 2);
  const doubt = service === null ? ["The text doesn't say whether this is about Redis."] : [];
  return [
    [`${isMild ? paint('yellow', '!') : paint('red', '✖')} ${paint('bold', head)}`, ...more.map((line) => `  ${line}`)],
    [
      ...wrap(cutEnd(clean(text), 2 * (terminal.width - 12)), terminal.width - 4, '  > ').map((line) =>
        paint('dim', line),
      ),
      ...whereLines(error, isLog, terminal),
    ],
    paragraph([...doubt, meaning, ...notes].join(' '), terminal),
    causeLines(causes, terminal),
    check === null ? [] : [...paragraph(check.what, terminal), `    ${paint('cyan', check.command)}`],
  ];
}

function causeLines(causes: readonly string[], terminal: Terminal): string[] {
  if (causes.length <= 1) return causes.flatMap((cause) => paragraph(cause, terminal));
  return [
    '  Usual causes:',
    ...causes.flatMap((cause, at) => wrap(cause, terminal.width - 5, '     ', `  ${at + 1}. `)),
  ];
}

function whereLines(error: ExplainedError, isLog: boolean, terminal: Terminal): string[] {
  const { count, line, lastLine, at, source, recovery } = error;
  const time = at === null ? '' : ` (${at.slice(0, 19).replace('T', ' ')} UTC)`;
  const often = `${number(count)} times, last in line ${number(lastLine ?? 0)}${time}.`;
  const later = recovery?.kind === 'recovered' ? 'it works again' : 'the app has started since';
  const sentences = [
    isLog && (count === 1 ? `Line ${number(line ?? 0)}${time}.` : often),
    source !== null && `Raised in ${clean(source.file)}${source.line === undefined ? '' : `:${source.line}`}.`,
    recovery !== null && `Line ${number(recovery.line ?? 0)} says that ${later}.`,
  ].filter(Boolean);
  return sentences.length === 0 ? [] : paragraph(sentences.join(' '), terminal);
}

function otherLines(others: readonly ExplainedError[], most: number, { width }: Terminal): string[] {
  if (others.length === 0) return [];
  const shown = others.slice(0, most);
  const countWidth = Math.max(...shown.map(({ count }) => number(count).length));
  const lines = shown.map(({ count, title, address, recovery, service }) => {
    const notes = [address, recovery?.kind === 'recovered' && 'over'].filter(Boolean).join(', ');
    const what = service === null || service === 'redis' ? title : `An error ${aboutOtherService(service)}`;
    return cutEnd(`    ${number(count).padStart(countWidth)} × ${what}${notes && ` (${notes})`}`, width);
  });
  const heading = `  The log has ${others.length} more ${others.length === 1 ? 'kind' : 'kinds'} of error`;
  return [`${heading}${most === 0 ? '.' : ':'}`, ...lines];
}

const codeLines = ({ id, codes }: Pick<ExplainedError, 'id' | 'codes'>, terminal: Terminal): string[] =>
  paragraph(`ID: ${id}.${codes.length === 0 ? '' : ` Related codes: ${codes.join(', ')}.`}`, terminal);

const leftOutLines = ({ leftOut }: Explanation): string[] =>
  leftOut === 0 ? [] : [`  The log has too many different errors. ${number(leftOut)} older ones are left out.`];

const unknownLines = (unknown: readonly string[], { width }: Terminal): string[] =>
  unknown.length === 0 ? [] : ['  Not understood:', ...unknown.map((line) => cutEnd(`  > ${clean(line)}`, width))];

function notUnderstood({ lines, unknown }: Explanation, terminal: Terminal): string[] {
  const what = lines === 1 ? 'this text' : `these ${number(lines)} lines`;
  const advice = "That doesn't mean that Redis works. To check it, run this in your app's folder:";
  const request =
    'If this is an error about Redis, please send us the report below, so that we can add it. Passwords are masked, ' +
    'but read it first.';
  return joined([
    [`? Rediscue knows no error in ${what}`],
    [...paragraph(advice, terminal), '    rediscue diagnose'],
    paragraph(request, terminal),
    [`    Unknown error for rediscue ${version}`, ...unknown.map((line) => `    > ${clean(line)}`)],
  ]);
}

/** The page of a row, for its ID or the first word of its reply. */
export function rowText(row: ErrorRow, terminal: Terminal): string {
  const paint = painter(terminal);
  const { what, command } = checkFor(row);
  const blocks = [
    [paint('bold', row.title)],
    wrap(`For example: ${row.examples[0]}`, terminal.width - 2, '  '),
    paragraph(row.meaning, terminal),
    causeLines(row.causes, terminal),
    [...paragraph(what, terminal), `    ${paint('cyan', command)}`],
    codeLines({ id: row.id, codes: codesOf(row) }, terminal),
  ];
  return printed(joined(blocks), terminal);
}
