import type { Fact, Facts } from '../../facts/index.ts';
import { thisMachine } from '../../facts/subjects.ts';
import type { Action } from './actions/action.ts';
import { basisOf } from './basis.ts';
import { withFoundSettings } from './causes/app/settings/fixes.ts';
import { providersWay } from './causes/cloud/managed.ts';
import type { Cause, Citation, Finding, Undecided } from './causes/define.ts';
import { sparingOwnReplicas } from './causes/fixes/full-replicas.ts';
import { managersWay } from './causes/fixes/managers-way.ts';
import { recreatingRedis } from './causes/fixes/new-container.ts';
import { newestCopyFirst } from './causes/fixes/newest-copy.ts';
import { forMac } from './causes/fixes/on-mac.ts';
import { forWindows } from './causes/fixes/on-windows.ts';
import { stacksWay } from './causes/fixes/own-stack.ts';
import { clustersWay } from './causes/fixes/pods.ts';
import { withProjectsLogin } from './causes/fixes/projects-login.ts';
import { reloadingApps } from './causes/fixes/reload-app.ts';
import { savingWay } from './causes/fixes/saving-way.ts';
import { sparingRedis } from './causes/fixes/spare-redis.ts';
import { withWholeStart } from './causes/fixes/whole-start.ts';
import { keepingSkippedLog } from './causes/persistence/skipped-log.ts';
import { withoutIntrudersFile } from './causes/security/save-place.ts';
import type { EndpointView, ProjectView, TargetView } from './causes/view.ts';
import { answersOf, type CauseAnswer, isFinding } from './detect.ts';
import { withKeys } from './finding-key.ts';
import type { JudgedFinding } from './judged-finding.ts';
import { weighed } from './weigh.ts';

/** Causes write their fixes for Linux. */
const forPlatform = new Map<string | undefined, typeof forMac>([
  ['darwin', forMac],
  ['win32', forWindows],
]);

export interface DetectionResult {
  findings: JudgedFinding[];
  undecided: { cause: Cause; target: string | null; note: Undecided }[];
}

/**
 * Runs every cause over what it judges. A cause that throws is a fault of ours and is never taken for "nothing found".
 */
export function detectAll(facts: Facts, project: ProjectView, causes: readonly Cause[]): DetectionResult {
  const answers = causes.flatMap((cause) => answersOf(cause, project));
  const cite = citations(facts);
  const findings = withKeys(answers.filter(isFinding)).map((finding): JudgedFinding => {
    const { key, cause, says, target, endpoint, isRead } = finding;
    const subjects = subjectsOf(finding, project);
    const about = (endpoint ? [endpoint] : (target?.endpoints ?? [])).filter((each) => subjects.has(each.subject));
    const name = target?.name ?? says.target ?? null;
    const remedies =
      endpoint && says.remedies
        ? newestCopyFirst(
            endpoint,
            cause,
            sparingOwnReplicas(endpoint, cause, withoutIntrudersFile(endpoint, cause, says.remedies)),
          ).map((action) => withWholeStart(endpoint, action))
        : says.remedies;
    const fixes = target && remedies ? remedies.map((remedy) => targetsWay(remedy, target)) : says.remedies;
    const servers = endpoint ? [endpoint] : about;
    const reached = [...servers, ...project.targets.flatMap(({ endpoints }) => endpoints)];
    const safe =
      fixes &&
      keepingSkippedLog(fixes, servers).map((action) =>
        savingWay(
          managersWay(
            recreatingRedis(sparingRedis(reloadingApps(withFoundSettings(action, project), project), project), reached),
            servers,
          ),
          target?.endpoints ?? [],
        ),
      );
    return {
      key,
      cause,
      severity: says.severity ?? cause.severity,
      basis: basisOf(
        cause.code,
        says,
        project.targets.find((each) => each.name === name),
      ),
      target: name,
      subjects,
      isEntry: endpoint?.isEntry ?? true,
      isLocal: about.some(isLocal),
      isRead,
      found: safe ? { ...says, remedies: forPlatform.get(facts.platform)?.(safe, servers) ?? safe } : says,
      evidence: cite(says.evidence, name, endpoint?.subject ?? null),
    };
  });
  return {
    findings: weighed(findings, project),
    undecided: answers.flatMap(({ cause, target, says }) =>
      'undecided' in says ? [{ cause, target: target?.name ?? null, note: says }] : [],
    ),
  };
}

/** An action as it is done where the target runs: at a provider, in a stack of ours, or in pods. */
export const targetsWay = (action: Action, target: TargetView): Action =>
  withProjectsLogin(clustersWay(stacksWay(providersWay(action, target), target), target), target);

/** Endpoints that a finding is about: its own and those it names, or else all of its target. */
function subjectsOf({ says, target, endpoint }: CauseAnswer<Finding>, project: ProjectView): Set<string> {
  const named = says.concerns ?? [];
  if (endpoint) return new Set([endpoint.subject, ...named]);
  if (says.concerns) return new Set(named);
  const all = target?.endpoints ?? project.targets.flatMap(({ endpoints }) => endpoints);
  return new Set(all.map(({ subject }) => subject));
}

/** The endpoint is served, or should be served, by this machine. */
function isLocal(endpoint: EndpointView): boolean {
  return (['process', 'listeners', 'configFile', 'log', 'data'] as const).some(
    (probe) => endpoint.get(probe) !== undefined,
  );
}

/** Turns what a cause cites into ids of facts. A citation of a fact that was not gathered is left out. */
function citations({ facts }: Facts) {
  const factsOf = (one: Citation, target: string | null, subject: string | null): readonly Fact[] => {
    const { probe, subject: where } = typeof one === 'string' ? { probe: one, subject } : one;
    const matches = facts.filter(
      (fact) => fact.probe === probe && (where === null || fact.subject === where || fact.subject === thisMachine),
    );
    const own = matches.filter((fact) => fact.target === target || fact.target === null);
    const best = own.length > 0 ? own : matches;
    // A target has one declaration, whichever endpoint cites it.
    if (probe === 'target' && best.length === 0)
      return facts.filter((fact) => fact.probe === 'target' && fact.target === target);
    // If a question was asked again, the last answer counts.
    return where === null ? best : best.slice(-1);
  };
  return (cited: readonly Citation[], target: string | null, subject: string | null): string[] => [
    ...new Set(cited.flatMap((one) => factsOf(one, target, subject).map(({ id }) => id))),
  ];
}
