import type { Report, RootCause } from '../../diagnose/report/contract.ts';

type ReportedFix = RootCause['remedies'][number];

const unchecked = (fix: ReportedFix): ReportedFix =>
  fix.runbook === null ? fix : { ...fix, offer: { state: 'unchecked' } };

/** The report with its checked fixes. The other runbooks stay on offer, as unchecked. */
export function withAnswers(report: Report, checked: ReadonlyMap<ReportedFix, ReportedFix>): Report {
  const rootCauses = report.rootCauses.map((root) => ({
    ...root,
    remedies: root.remedies.map((fix) => checked.get(fix) ?? unchecked(fix)),
  }));
  return { ...report, rootCauses };
}
