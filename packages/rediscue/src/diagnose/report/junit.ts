import { isAbsolute, join } from 'node:path/posix';
import { junit, type TestCase } from '../../common/text/junit.ts';
import { place } from '../../common/text/layout.ts';
import { isSerious } from '../judge/causes/traits.ts';
import { byHand, needed } from './by-hand.ts';
import type { Report, RootCause } from './contract.ts';
import { isSwitchedOff } from './declared-at.ts';
import { evidenceLine } from './evidence-line.ts';
import type { Render } from './options.ts';

/**
 * For build servers: one suite for each target. A cause is a failed test; a warning, and what could not be checked, is
 * a skipped one with its text. A target without a cause has one passed test.
 */
export const renderJunit: Render = (report, { within = '' }) => {
  const { look, targets, rootCauses, notChecked, durationMs, takenAt: timestamp } = report;
  const causesOf = (target: string | null) =>
    rootCauses.filter((root) => root.target === target).map((root) => causeCase(report, root, within));
  const suites = targets.map((target) => {
    const causes = causesOf(target.name);
    const hasFailure = causes.some(({ failure }) => failure !== undefined);
    return { name: target.name, cases: hasFailure ? causes : [targetCase(report, target), ...causes] };
  });
  const general = [
    ...causesOf(null),
    ...notChecked.map(({ what, why }) => ({ classname: 'rediscue.not-checked', name: what, skipped: why })),
  ];
  if (general.length > 0 || targets.length === 0) suites.push({ name: 'all targets', cases: general });
  const command = look === 'files' ? 'audit' : 'diagnose';
  return junit(
    `rediscue ${command}`,
    durationMs,
    suites.map((suite) => ({ ...suite, durationMs, timestamp })),
  );
};

/** For a target without a serious cause. Files alone don't show that a server works. */
function targetCase(report: Report, { name, looked }: Report['targets'][number]): TestCase {
  const { look, durationMs } = report;
  if (look === 'files') return { classname: 'rediscue', name: 'no problem found in the files', durationMs };
  const test = { classname: 'rediscue', name: 'Redis is working' };
  if (isSwitchedOff(report, name)) return { ...test, skipped: 'Your app is configured to run without it.' };
  return looked ? { ...test, durationMs } : { ...test, skipped: 'Not checked.' };
}

function causeCase(report: Report, root: RootCause, within: string): TestCase {
  const { code, key, summary, where } = root;
  const text = explanation(report, root);
  const file = where[0]?.file;
  // GitLab keeps only the first of several tests with one name.
  const isUnique = report.rootCauses.filter((other) => other.code === code).length === 1;
  return {
    classname: `rediscue.${code.slice(0, code.indexOf('/'))}`,
    name: isUnique ? code : key,
    file: file === undefined || isAbsolute(file) ? file : join(within, file),
    ...(isSerious(root)
      ? { failure: { type: code, message: summary, text } }
      : { skipped: `Warning: ${summary}`, output: text }),
  };
}

function explanation(report: Report, root: RootCause): string {
  return [
    `${root.severity}: ${root.summary}`,
    ...root.where.map((where) => `at ${place(where)}`),
    ...(root.question ? [root.question.text] : []),
    ...root.chain.flatMap(({ why, code, evidence }) => [
      `why: ${why} (${code})`,
      ...report.evidence
        .filter(({ id }) => evidence.includes(id))
        .flatMap((entry) => {
          const line = evidenceLine(entry, code);
          return line === null ? [] : [`  ${entry.id} ${entry.probe} of ${entry.subject}: ${line}`];
        }),
    ]),
    ...root.remedies.flatMap((remedy) => [
      `fix (${remedy.risk}): ${remedy.title}`,
      ...[...byHand(remedy), ...needed(remedy), ...remedy.commands].map((line) => `  ${line}`),
      `check: ${remedy.verify}`,
    ]),
  ].join('\n');
}
