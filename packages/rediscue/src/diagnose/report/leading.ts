import type { Link } from '../../facts/link.ts';
import { stages } from '../../facts/stage.ts';
import { isSerious, traitsOf } from '../judge/causes/traits.ts';
import type { Report, RootCause } from './contract.ts';
import { failingLinks } from './verdict/failing.ts';

/** A client that fails earlier never meets this fault. */
function isOfLaterStage({ code }: RootCause, { stage }: Link): boolean {
  if (traitsOf(code).effect === 'writes-fail') return stage !== 'address' && stages[stage] < stages.command;
  return code.startsWith('auth/') && stage !== 'address' && stages[stage] < stages.login;
}

function explains(root: RootCause, link: Link): boolean {
  const isElsewhere = root.target !== null && link.target !== null && root.target !== link.target;
  if (isElsewhere) return false;
  if (link.queue) return root.code.startsWith('queue/') && root.summary.includes(link.queue.name);
  if (!isSerious(root)) return false;
  const effects = [root, ...root.chain].map(({ code }) => traitsOf(code).effect);
  if (link.witness === 'app') return effects.includes('in-app');
  return effects.some((effect) => effect === 'fails' || effect === 'writes-fail') && !isOfLaterStage(root, link);
}

/** The root causes as a person reads them: what explains the first failing link comes first, then the worst. */
export function leadingFirst(report: Report): RootCause[] {
  const queue = report.links?.find(({ queue, state }) => queue && (state === 'fails' || report.status === 'healthy'));
  const [link = queue] = failingLinks(report);
  const lead = link && report.rootCauses.find((root) => explains(root, link));
  return lead ? [lead, ...report.rootCauses.filter((root) => root !== lead)] : report.rootCauses;
}
