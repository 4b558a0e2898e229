import { plural } from '../../common/text/layout.ts';
import { traitsOf } from '../judge/causes/traits.ts';
import { urgencyOf } from '../judge/urgency.ts';
import type { Report, RootCause } from './contract.ts';

type Verdict = Pick<Report, 'look' | 'status'>;

/** A running Redis was checked, and it works. */
export const isWorking = ({ look, status }: Verdict): boolean => look === 'live' && status === 'healthy';

/** A warning that the short text only counts. Housekeeping stays if it explains another finding. */
export function isFolded(report: Verdict, { code, severity, chain, isUrgent }: RootCause): boolean {
  if (severity !== 'warning' || isUrgent) return false;
  if (urgencyOf(code) === 'not-about-redis') return true;
  if (report.look === 'files') return urgencyOf(code) === 'good-practice';
  return isWorking(report) && [{ code }, ...chain].every((link) => traitsOf(link.code).isHousekeeping);
}

/** `Not shown: 3 tips on good practice, 6 warnings that aren't about Redis itself.` Null if nothing is folded. */
export function foldedLine(folded: readonly RootCause[]): string | null {
  const tips = folded.filter(({ code }) => urgencyOf(code) === 'good-practice').length;
  const others = folded.length - tips;
  const counts = [
    ...(tips > 0 ? [`${plural(tips, 'tip')} on good practice`] : []),
    ...(others > 0
      ? [`${plural(others, 'warning')} that ${others === 1 ? "isn't" : "aren't"} about Redis itself`]
      : []),
  ];
  return counts.length === 0 ? null : `Not shown: ${counts.join(', ')}.`;
}
