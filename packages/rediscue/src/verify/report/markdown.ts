import { milliseconds, plural } from '../../common/text/layout.ts';
import { code, escaped, page, table } from '../../common/text/markdown.ts';
import type { CountedServer } from '../../redis/checks/check.ts';
import { titles } from '../category.ts';
import type { CheckResult, VerifyReport } from '../contract.ts';

const words = { passed: 'passed', failed: '**failed**', 'not-reached': 'not reached', 'left-out': 'left out' } as const;

/** For a pull request or an incident: the failures with their fixes, and a table of all checks. */
export function renderMarkdown({ checks, status, environment, takenAt, durationMs, tool }: VerifyReport): string {
  const failures = checks.filter((check) => check.status === 'failed');
  const where = environment === null ? '' : ` in ${escaped(environment)}`;
  const rows = checks.map((check) => [
    titles[check.category],
    check.name,
    words[check.status],
    escaped(check.summary),
    check.servers.map(serverText).join('<br>'),
    check.status === 'passed' ? milliseconds(check.durationMs) : '',
  ]);
  const blocks = [
    `# Verification ${status}${where}`,
    `Taken ${takenAt} in ${milliseconds(durationMs)} by ${escaped(tool)}.`,
    ...failures.flatMap(failure),
    table(['Category', 'Check', 'Result', 'What was seen', 'Counted by', 'Time'], ...rows),
  ];
  return page(blocks);
}

const serverText = ({ address, id, commands }: CountedServer): string =>
  `${code(address)} (${id.slice(0, 8)}): ${plural(commands, 'command')}`;

function failure({ name, summary, hint, cause }: CheckResult): string[] {
  const [remedy] = cause?.remedies ?? [];
  return [
    `## ${name}: ${escaped(summary)}`,
    ...(hint === null ? [] : [escaped(hint)]),
    ...(remedy === undefined ? [] : [`Fix: ${escaped(remedy.title)}`, ...remedy.commands.map(code)]),
  ];
}
