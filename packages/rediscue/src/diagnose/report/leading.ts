import type { Link } from '../../facts/diagnosis/link.ts';
import { stages } from '../../facts/diagnosis/stage.ts';
import { shortQueueLabel } from '../../facts/queues/queue-names.ts';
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
  if (link.queue) return root.queue !== undefined && shortQueueLabel(root.queue) === link.queue.name;
  if (!isSerious(root)) return false;
  const effects = [root, ...root.chain].map(({ code }) => traitsOf(code).effect);
  if (link.witness === 'app') return effects.includes('in-app');
  return effects.some((effect) => effect === 'fails' || effect === 'writes-fail') && !isOfLaterStage(root, link);
}

/** Its chain has the error of this link. */
const isBehindQuote = ({ chain }: RootCause, { witness, quote }: Link): boolean =>
  witness === 'app' && quote !== undefined && chain.some((each) => each.quote === quote);

/** It is about the error or the server of another failing link. */
function isOfOther(root: RootCause, link: Link, others: readonly Link[]): boolean {
  const isItsServer = ({ target }: Link) => target !== null && target === root.target && target !== link.target;
  return !isBehindQuote(root, link) && others.some((each) => isBehindQuote(root, each) || isItsServer(each));
}

/** The root causes as a person reads them: what explains the first failing link comes first, then the worst. */
export function leadingFirst(report: Report): RootCause[] {
  const queue = report.links?.find(({ queue, state }) => queue && (state === 'fails' || report.status === 'healthy'));
  const [link = queue, ...later] = failingLinks(report);
  const lead = link && report.rootCauses.find((root) => explains(root, link) && !isOfOther(root, link, later));
  return lead ? [lead, ...report.rootCauses.filter((root) => root !== lead)] : report.rootCauses;
}
