import { junit, type TestCase } from '../../common/text/junit.ts';
import { categories } from '../category.ts';
import type { CheckResult, VerifyReport } from '../contract.ts';

/** For build servers: one suite for each category. A check that didn't run is a skipped test with its reason. */
export function renderJunit({ checks, environment, durationMs, takenAt }: VerifyReport): string {
  const suites = categories.flatMap((name) => {
    const own = checks.filter(({ category }) => category === name);
    const sumMs = own.reduce((sum, check) => sum + check.durationMs, 0);
    return own.length === 0 ? [] : [{ name, durationMs: sumMs, timestamp: takenAt, cases: own.map(testCase) }];
  });
  return junit(`rediscue verify${environment === null ? '' : ` ${environment}`}`, durationMs, suites);
}

function testCase({ name, category, status, summary, hint, cause, servers, durationMs }: CheckResult): TestCase {
  const test = { classname: `rediscue.verify.${category}`, name, durationMs };
  if (status === 'passed') {
    const proof = servers.map(({ address, id, commands }) => `${address} (${id}): ${commands} commands`);
    return { ...test, output: `${summary}\n${proof.join('\n')}` };
  }
  if (status !== 'failed') return { ...test, skipped: summary };
  const fixes = (cause?.remedies ?? []).flatMap(({ title, commands }) => [title, ...commands]);
  const text = [hint ?? '', ...fixes].join('\n').trim();
  return { ...test, failure: { type: cause?.code ?? name, message: summary, text } };
}
