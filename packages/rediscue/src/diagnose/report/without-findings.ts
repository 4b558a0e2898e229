import type { Finding, Report, RootCause } from './contract.ts';
import { statusWith } from './status.ts';

/** The report without some of its findings. The status is what the others amount to. */
export function withoutFindings(report: Report, isLeftOut: (finding: Finding) => boolean): Report {
  const findings = report.findings.filter((finding) => !isLeftOut(finding));
  const rootCauses = report.rootCauses.flatMap((root): RootCause[] => {
    const finding = findings.find(({ key }) => key === root.key) ?? findings.find((other) => isCoveredBy(root, other));
    return finding ? [{ ...root, key: finding.key, target: finding.target }] : [];
  });
  return {
    ...report,
    status: report.status === 'unknown' ? 'unknown' : statusWith(rootCauses),
    rootCauses,
    findings,
  };
}

/** Targets that use the same line of a file share one root cause. */
const isCoveredBy = ({ code, summary, where: [place] }: RootCause, { where: [other], ...finding }: Finding): boolean =>
  finding.code === code &&
  finding.summary === summary &&
  place !== undefined &&
  other?.file === place.file &&
  other.line === place.line;
