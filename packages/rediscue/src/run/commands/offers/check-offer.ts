import type { Context } from '../../../common/command/context.ts';
import { splitAdvice } from '../../../common/command/printed-command.ts';
import { detailOf, isRediscueError } from '../../../common/errors/errors.ts';
import { isRoot, usesSudo } from '../../../common/os/root.ts';
import { serverContainer } from '../../../diagnose/judge/causes/live/containers.ts';
import type { EndpointView } from '../../../diagnose/judge/causes/view.ts';
import type { Offer, RootCause } from '../../../diagnose/report/contract.ts';
import { followsEdit } from '../../../diagnose/report/offer.ts';
import { configuredName } from '../../../facts/targets/source-name.ts';
import { runErrors } from '../../contract/errors.ts';
import { canLogIn } from '../../plan/one-server.ts';
import type { Runbook } from '../../plan/runbook.ts';
import { runbooksOf } from '../../runbooks/all.ts';
import { findRunbook, valuesFor } from '../find-runbook.ts';
import { planRun } from '../plan-run.ts';
import { causesFor, type ProjectSurvey, targetFor } from '../survey.ts';

type ReportedFix = RootCause['remedies'][number];

const { notPossible, badParameter, refused, alreadySo } = runErrors.table;
/** Any other error, such as a lost connection, doesn't say what the run would do. */
const refusals: readonly string[] = [notPossible, badParameter, refused, alreadySo].map(({ code }) => code);

/** The fix, with the subject of its finding, and with the answer of its runbook's plan. */
export async function checkOffer(
  fix: ReportedFix,
  root: RootCause,
  surveyed: ProjectSurvey,
  context: Context,
): Promise<ReportedFix> {
  if (fix.runbook === null) return fix;
  const runbook = findRunbook(fix.runbook, runbooksOf(surveyed.request.config ?? null));
  // A provider is only called when the person asks for it.
  const subject = runbook.isAboutService ? null : subjectOf(runbook, root, surveyed);
  if (subject === null) return fix;
  const given = { ...subject.given, ...fix.given };
  const answer = (offer: Offer): ReportedFix => ({
    ...fix,
    ...(Object.keys(given).length > 0 && { given }),
    offer: { ...offer, ...(subject.target !== null && { target: subject.target }) },
  });
  if (followsEdit(fix) || isCostly(runbook, subject.servers) || doesMoreThanRead(runbook, root, surveyed))
    return answer({ state: 'unchecked' });
  try {
    const { plan } = await planRun(
      runbook,
      surveyed,
      valuesFor(runbook, [], [], given),
      { ...context, onlyReads: true },
      root.target,
    );
    // A plan that was made with sudo says nothing about one without it.
    const needsSudo = isRoot() ? usesSudo() : plan.needsSudo;
    return answer({ state: 'possible', ...(needsSudo && { needsSudo }) });
  } catch (error) {
    if (!isRediscueError(error) || !refusals.includes(error.code)) return answer({ state: 'unchecked' });
    // Root may see what this user doesn't.
    if (!isRoot() && (fix.usesSudo || detailOf(error, notPossible)?.needsSudo))
      return answer({ state: 'unchecked', needsSudo: true });
    // Whoever reads this has just run the diagnosis.
    const hint = splitAdvice(error.hint ?? '').command === 'rediscue diagnose' ? null : error.hint;
    return answer({ state: 'refused', why: error.message, ...(hint && { hint }) });
  }
}

/** Plans that do more than a diagnosis may: scan every key, copy a volume, or compete for the last connection. */
function isCostly({ name }: Runbook, servers: readonly EndpointView[]): boolean {
  if (name === 'repair-log' || name === 'repair-snapshot') return servers.some((at) => serverContainer(at));
  return name === 'shorten-expiry' || (name === 'kill-clients' && !servers.every(canLogIn));
}

/** Plans that diagnose again as administrator, or that start the server program which the project names. */
function doesMoreThanRead({ name }: Runbook, { target }: RootCause, { all }: ProjectSurvey): boolean {
  const servers = all.targets.filter((each) => [null, each.name].includes(target)).flatMap((each) => each.endpoints);
  if (name === 'promote-replica') return servers.some((at) => at.get('auth')?.outcome === 'rejected');
  return name === 'restore-backup' && servers.some(canLogIn);
}

/** What a finding is about, and what a command has to say to mean the same. */
interface Subject {
  servers: EndpointView[];
  /** Null: the runbook chooses it by itself. */
  target: string | null;
  given: Record<string, string>;
}

/** Null if the target is none of the project's: only a log or a running app names it. */
function subjectOf(runbook: Runbook, root: RootCause, surveyed: ProjectSurvey): Subject | null {
  const fact = surveyed.targets.find((each) => each.fact.name === root.target)?.fact;
  if (root.target !== null && fact === undefined) return null;
  const causes = causesFor(runbook, surveyed).filter(({ target }) => target === root.target);
  const own = surveyed.causes.find(({ key }) => key === root.key)?.subjects ?? [];
  const servers = surveyed.all.targets
    .filter(({ name }) => root.target === null || name === root.target)
    .flatMap(({ endpoints }) => endpoints.filter(({ subject }) => own.includes(subject)));
  const [server] = servers.length === 1 && runbook.parameters.server?.isServer ? servers : [];
  return {
    servers,
    target:
      fact === undefined || (!surveyed.needsName && hasOneTarget(runbook, surveyed))
        ? null
        : (configuredName(fact) ?? fact.name),
    given: server !== undefined && causes.length > 1 ? { server: server.subject } : {},
  };
}

function hasOneTarget(runbook: Runbook, surveyed: ProjectSurvey): boolean {
  try {
    targetFor(runbook, surveyed, null);
    return true;
  } catch (error) {
    if (isRediscueError(error)) return false;
    throw error;
  }
}
