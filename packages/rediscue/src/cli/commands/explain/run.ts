import { errors } from '../../../common/errors.ts';
import { jsonText } from '../../../common/json-text.ts';
import { similarWords } from '../../../common/nearest-word.ts';
import { printable } from '../../../common/printable.ts';
import { shownOn, wrap } from '../../../common/text/layout.ts';
import { type Paint, painter } from '../../../common/text/paint.ts';
import { type CauseCode, catalogue } from '../../../diagnose/causes/catalogue.ts';
import { type Cause, isRecorded } from '../../../diagnose/causes/define.ts';
import { exampleFacts } from '../../../diagnose/causes/examples.ts';
import { causes } from '../../../diagnose/causes/generated/index.ts';
import { type Block, causePage } from '../../../diagnose/causes/page.ts';
import { judge } from '../../../diagnose/judge.ts';
import { renderText } from '../../../diagnose/report/text.ts';
import { toReport } from '../../../diagnose/to-report.ts';
import type { Call, Outcome, Terminal, World } from '../../command.ts';
import type { options as known } from './options.ts';

const codes = Object.keys(catalogue) as CauseCode[];
const causeOf = (code: string): Cause | undefined => causes.find((cause) => cause.code === code);

export async function runExplain(
  { arguments: [code = '', extra], options }: Call<typeof known>,
  { stdout }: World,
): Promise<Outcome> {
  if (options.list)
    return { status: 0, stdout: options.json ? jsonText({ schema: 1, codes: codes.map(entry) }) : list(stdout) };
  if (extra !== undefined) throw errors.unexpectedArgument({ text: printable(extra), command: 'explain' });
  if (!Object.hasOwn(catalogue, code)) throw errors.unknownCode({ code: printable(code), nearest: similar(code) });
  if (options.json) return { status: 0, stdout: jsonText({ schema: 1, ...entry(code as CauseCode) }) };
  const cause = causeOf(code);
  return { status: 0, stdout: cause === undefined ? reserved(code, stdout) : page(cause, options.verbose, stdout) };
}

/** What `diagnose` prints for the first bad example. */
export function exampleReport(cause: Cause, terminal: Pick<Terminal, 'colour' | 'unicode' | 'width'>): string | null {
  const example = cause.examples.bad.find(isRecorded);
  if (example === undefined) return null;
  const facts = exampleFacts(example.facts);
  // The page is about one cause, and not about whether the app was checked.
  const { app: _, ...report } = toReport(judge(facts, causes), facts, 12);
  return renderText(report, { ...terminal, verbose: false }).trimEnd();
}

function similar(code: string): string[] {
  // A word such as `password` is a search.
  const withWord = /^[a-z-]{4,}$/.test(code) ? codes.filter((known) => known.includes(code)) : [];
  if (withWord.length > 0) return withWord.slice(0, 8);
  const whole = similarWords(code, codes, 3);
  if (whole.length > 0) return whole;
  const name = code.slice(code.indexOf('/') + 1);
  const byName = new Map(codes.map((known) => [known.slice(known.indexOf('/') + 1), known] as const));
  return similarWords(name, [...byName.keys()], 3).flatMap((near) => byName.get(near) ?? []);
}

function entry(code: CauseCode): object {
  const cause = causeOf(code);
  if (cause === undefined) return { code, severity: catalogue[code], title: null };
  const { severity, title, meaning, detection, advice, source = null, needs, explains } = cause;
  return { code, severity, title, meaning, detection, advice, source, needs, explains };
}

function list(terminal: Terminal): string {
  const width = Math.max(...codes.map(({ length }) => length));
  const lines = codes.map((code) =>
    (
      `${code.padEnd(width)}  ${catalogue[code].padEnd(8)}  ` +
      `${causeOf(code)?.title ?? '(not checked by this version)'}`
    ).trimEnd(),
  );
  return `${shownOn(terminal, lines.join('\n'))}\n`;
}

function reserved(code: string, terminal: Terminal): string {
  return `${wrap(`${code} (${catalogue[code as CauseCode]}) is reserved. This version does not check for it.`, terminal.width).join('\n')}\n`;
}

function page(cause: Cause, isWhole: boolean, terminal: Terminal): string {
  const { code, title, meaning, advice } = cause;
  const paint = painter(terminal);
  const brief = (): Block[] => [
    { text: meaning },
    { heading: 'What to do' },
    { text: advice },
    { text: `How it is detected, with an example: rediscue explain ${code} -v` },
  ];
  const whole = () => causePage(cause, causes, exampleReport(cause, { ...terminal, width: terminal.width - 4 }));
  const blocks = isWhole ? whole() : brief();
  const text = [paint('bold', `${code}: ${title}`), '', ...blocks.flatMap((block) => lines(block, terminal, paint))];
  return `${shownOn(terminal, text.join('\n')).trimEnd()}\n`;
}

function lines(block: Block, { width }: Terminal, paint: Paint): string[] {
  if ('heading' in block) return [paint('bold', block.heading)];
  if ('text' in block) return [...wrap(block.text, width), ''];
  if ('items' in block) return [...block.items.flatMap((item) => wrap(item, width - 4, '    ', '  - ')), ''];
  return [...block.sample.split('\n').map((line) => `    ${line}`.trimEnd()), ''];
}
