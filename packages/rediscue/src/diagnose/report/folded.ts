import { plural } from '../../common/text/layout.ts';
import type { Report, RootCause } from './contract.ts';
import { urgencyOf } from './urgency.ts';

/** A warning that the short text only counts. Good practice stays where a running server was checked. */
export function isFolded({ look }: Pick<Report, 'look'>, { code, severity }: RootCause): boolean {
  const urgency = urgencyOf(code);
  return severity === 'warning' && (urgency === 'not-about-redis' || (urgency === 'good-practice' && look === 'files'));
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
