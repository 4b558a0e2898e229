import { clean, milliseconds, plural, shownOn, wrap } from '../../common/text/layout.ts';
import { type Paint, painter } from '../../common/text/paint.ts';
import type { Report } from '../../diagnose/report/contract.ts';
import type { RenderOptions } from '../../diagnose/report/options.ts';
import { cause } from '../../diagnose/report/text/cause.ts';
import { categories, titles } from '../category.ts';
import type { CheckResult, VerifyReport } from '../contract.ts';

const marks = { passed: '✔', failed: '✖', 'not-reached': '–', 'left-out': '–' } as const;
const colours = { passed: 'green', failed: 'red', 'not-reached': 'dim', 'left-out': 'dim' } as const;

/** What failed, its cause and one fix; then every check with its proof. `diagnosis` is the one before the checks. */
export function renderText(report: VerifyReport, diagnosis: Report, options: RenderOptions): string {
  const paint = painter(options);
  const failures = report.checks.filter(({ status }) => status === 'failed');
  const lines = [
    paint('bold', `${paint(colours[report.status], marks[report.status])} ${headline(report)}`),
    '',
    ...failures.flatMap((check) => [...failure(check, diagnosis, options, paint), '']),
    ...table(report.checks, options, paint),
    '',
  ];
  return shownOn(options, lines.join('\n'));
}

function headline({ environment, status, checks, durationMs }: VerifyReport): string {
  const passed = checks.filter((check) => check.status === 'passed').length;
  if (status === 'passed')
    return (
      `${environment === null ? 'Redis works for your app' : `${clean(environment)} is ready`}: ` +
      `${plural(passed, 'check')} passed (${milliseconds(durationMs)})`
    );
  const failed = checks.find((check) => check.status === 'failed');
  return `${environment === null ? 'Not ready' : `${clean(environment)} isn't ready`}: ${failed?.name} fails`;
}

function failure(check: CheckResult, diagnosis: Report, options: RenderOptions, paint: Paint): string[] {
  const root = check.cause;
  if (root !== null) return cause(diagnosis, { root, others: [], also: [] }, null, options, paint);
  const text = (sentence: string) => wrap(clean(sentence), options.width - 2, '  ');
  return [...text(check.summary).map((line) => paint('bold', line)), ...(check.hint === null ? [] : text(check.hint))];
}

/** One line for each check. With `verbose`, also what was measured. Categories that were not reached share a line. */
function table(checks: readonly CheckResult[], options: RenderOptions, paint: Paint): string[] {
  const width = Math.max(...checks.map(({ name }) => name.length));
  const groups = categories.flatMap((category) => {
    const own = checks.filter((check) => check.category === category);
    return own.length === 0 ? [] : [{ title: titles[category], own }];
  });
  const isReached = ({ own }: (typeof groups)[number]) => own.some(({ status }) => status !== 'not-reached');
  const later = groups.filter((group) => !isReached(group)).map(({ title }) => title.toLowerCase());
  return [
    ...groups.filter(isReached).flatMap(({ title, own }) => [`  ${title}`, ...own.flatMap(line)]),
    ...(later.length === 0 ? [] : ['', paint('dim', `  Not reached: ${later.join(', ')}`)]),
  ];

  function line(check: CheckResult): string[] {
    const { name, status, summary, hint } = check;
    const warns = status === 'passed' && hint !== null;
    const mark = warns ? paint('yellow', '!') : paint(colours[status], marks[status]);
    const first = `    ${mark} ${name.padEnd(width)}  ${outcome(check)}`;
    if (warns) return [first, ...wrap(clean(`${summary} ${hint}`), options.width - 6, '      ')];
    return options.verbose && status === 'passed'
      ? [first, ...wrap(clean(summary), options.width - 6, '      ').map((text) => paint('dim', text))]
      : [first];
  }
}

function outcome({ status, summary, servers, durationMs }: CheckResult): string {
  if (status === 'failed') return 'failed';
  if (status === 'not-reached') return 'not reached';
  if (status === 'left-out') return clean(summary);
  if (servers.length === 0) return milliseconds(durationMs).padStart(7);
  const commands = servers.reduce((sum, server) => sum + server.commands, 0);
  // Enough of each `run_id` to tell servers apart.
  const ids = servers.map(({ id }) => id.slice(0, 8)).join(', ');
  return `${milliseconds(durationMs).padStart(7)}  ${plural(commands, 'command')} on ${ids}`;
}
