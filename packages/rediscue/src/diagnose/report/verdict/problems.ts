// What is wrong although no link fails.
import { plural } from '../../../common/text/layout.ts';
import { isSerious, traitsOf } from '../../judge/causes/traits.ts';
import type { Report } from '../contract.ts';
import { isSwitchedOff } from '../declared-at.ts';
import { itemsOf } from '../same-cause.ts';
import { byFix } from '../same-fix.ts';
import { observedIn } from '../text/watched.ts';
import type { Said } from './said.ts';

const need = (count: number): string => `${plural(count, 'problem')} ${count === 1 ? 'needs' : 'need'} attention`;

const isExposure = ({ code }: { code: string }): boolean => traitsOf(code).effect === 'exposed';

/** Critical because of what happens to the data, or who can read it: the app itself can use Redis. */
const leavesRedisUsable = (cause: { code: string }): boolean =>
  isExposure(cause) || traitsOf(cause.code).effect === 'data-at-risk';

/** How many items keep the app from Redis, and how many others are serious. */
function counts(report: Report): [number, number] {
  const items = byFix(itemsOf(report, report.rootCauses.filter(isSerious)));
  const fatal = items.filter(({ root }) => root.severity === 'critical' && !leavesRedisUsable(root)).length;
  return [fatal, items.length - fatal];
}

export function ofAudit(report: Report): Said | null {
  const { look, status, targets, rootCauses } = report;
  if (look !== 'files') return null;
  if (status === 'healthy') return ['works', 'No serious problem found in these files'];
  if (status === 'unknown')
    return [
      'unknown',
      targets.length === 0 ? 'No Redis found in these files' : 'No serious problem found, but some files were not read',
    ];
  const mark = status === 'down' ? 'fails' : 'risk';
  const [fatal, others] = counts(report);
  if (fatal === 0) return [mark, need(others)];
  const several = fatal === 1 ? '' : ` (${plural(fatal, 'problem')})`;
  const more = others === 0 ? '' : `, and ${need(others).replace('problem', 'more problem')}`;
  const isGuess = rootCauses.every(({ severity, basis }) => severity !== 'critical' || basis === 'inferred');
  return [mark, `Your app ${isGuess ? 'probably ' : ''}won't be able to use Redis${several}${more}`];
}

export function targetCounts(report: Report): { count: number; off: number; checked: number } {
  const on = report.targets.filter(({ name }) => !isSwitchedOff(report, name));
  const count = report.targets.length;
  return { count, off: count - on.length, checked: on.filter(({ looked }) => looked).length };
}

/** Only risks are critical. A symptom counts too: the cause of an outage may be one that often causes none. */
export function isOnlyAtRisk({ rootCauses, findings }: Report): boolean {
  const critical = findings.filter(({ severity }) => severity === 'critical');
  return (
    rootCauses.some(({ severity }) => severity === 'critical') &&
    critical.length > 0 &&
    critical.every(leavesRedisUsable)
  );
}

export const failingCommands = ({ harm = [] }: Report) =>
  harm.filter(({ kind, count, isOngoing }) => kind.startsWith('commands-') && count && isOngoing);

export function risk(report: Report): Said | null {
  const { status, app, findings } = report;
  if (status === 'down') {
    const isOpen = findings.filter(({ severity }) => severity === 'critical').every(isExposure);
    return ['risk', isOpen ? 'Your Redis has a critical security problem' : 'Your data is at risk'];
  }
  if (status !== 'degraded') return null;
  const problems = need(counts(report)[1]);
  if (app === 'works' && observedIn(report)) return ['risk', `Your app got good replies, but ${problems}`];
  const { count, checked } = targetCounts(report);
  return ['risk', checked === count && count > 0 ? `Redis works, but ${problems}` : problems];
}
