import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { alertRules } from '../../diagnose/judge/causes/alerts/index.ts';
import { type CauseCode, catalogue } from '../../diagnose/judge/causes/catalogue.ts';
import { familyOf } from '../../diagnose/judge/causes/families.ts';
import type { RootCause } from '../../diagnose/report/contract.ts';
import { casesOfCauses } from '../incidents/case.ts';
import type { Diagnosis } from '../incidents/root-cause.ts';
import { deadlines, ownerOf, plans, priorityOf } from './table.ts';

const severities = ['critical', 'error', 'warning', 'info'] as const;

/** Incidents as alert rules make them, and as diagnoses do where no rule covers a cause. */
function* incidents() {
  for (const { cause, levels } of Object.values(alertRules).flat())
    for (const { wake, severity } of levels) yield { cause, wake, severity };
  for (const [code, { severity }] of Object.entries(catalogue))
    for (const target of ['redis://cache', null]) {
      const rootCause = { key: code, code, severity, target, summary: '', remedies: [] } as unknown as RootCause;
      const diagnosis = { at: 0, report: { rootCauses: [rootCause], evidence: [] } } as unknown as Diagnosis;
      for (const each of casesOfCauses(diagnosis, [], () => false)) yield { ...each, cause: code };
    }
}

/** How the four scales relate, as Markdown. */
function table(): string {
  const rows = new Map<string, Set<string>>();
  for (const { cause, wake, severity } of incidents()) {
    const priority = priorityOf({ cause, wake, severity });
    const key = priority === 'P0' ? 'P0 | any | any' : `${priority} | \`${wake}\` | ${severity}`;
    const causes = rows.get(key) ?? new Set();
    rows.set(key, causes.add(catalogue[cause as CauseCode]?.severity));
  }
  const lines = [...rows]
    .toSorted(([one], [other]) => (one < other ? -1 : 1))
    .map(([key, causes]) => `| ${key} | ${severities.filter((each) => causes.has(each)).join(', ')} |`);
  return ['| priority | `wake` | severity of the incident | severity of its cause |', ...lines].join('\n');
}

const plain = (text: string) => text.replace(/ *\| */g, '|').replace(/^\|[-|]+\|\n/gm, '');

test('the manual says how severity, wake and priority relate', () => {
  const manual = readFileSync(join(import.meta.dirname, '../../../../../docs/incident-procedure.md'), 'utf8');
  expect(plain(manual)).toContain(plain(table()));
  for (const { minutes, run } of deadlines)
    if (minutes !== 'answer') expect(plain(manual)).toContain(`|${minutes}|`);
    else expect(run).toContain('{id}');
});

test('each cause has an owner', () => {
  for (const code of Object.keys(catalogue) as CauseCode[])
    expect([familyOf(code), ownerOf(code)]).not.toContain('management');
});

test('the phases of a plan leave time until the target', () => {
  const targets = Object.entries(plans).map(([priority, { phases, slack }]) => [
    priority,
    phases.map(({ minutes }) => minutes),
    phases.reduce((sum, { minutes }) => sum + minutes, slack),
  ]);
  expect(targets).toEqual([
    ['P0', [30, 15, 15], 90],
    ['P1', [30, 15, 15], 90],
    ['P2', [30, 45, 45], 150],
  ]);
});
