import { plural } from '../../common/text/plural.ts';
import { neverConnected } from '../../facts/apps/connection-state.ts';
import type { Link } from '../../facts/diagnosis/link.ts';
import type { Facts, NotChecked } from '../../facts/index.ts';
import { appState, hasOtherFailure, unclearInLog } from './app-state.ts';
import { observedOf } from './causes/app/watched/attempts.ts';
import type { Cause, Severity } from './causes/define.ts';
import { families, familyOf } from './causes/families.ts';
import type { ProjectView } from './causes/view.ts';
import {
  chainTo,
  type Explanations,
  explained,
  explanations,
  isOfItsFile,
  nearest,
  severityRank,
} from './explanations.ts';
import { isHarm, type JudgedHarm, judgeHarm } from './harm.ts';
import { isOfWatchedApp, type JudgedFinding } from './judged-finding.ts';
import { linksOf } from './links/index.ts';
import { unreadComposeInputs } from './not-checked/compose-inputs.ts';
import { isJudged, nothingDeclared } from './not-checked/nothing-judged.ts';
import { outsiders, uncheckedServices } from './not-checked/outsiders.ts';
import { unseen } from './not-checked/refused-probes.ts';
import { isOutOfTime, unanswered } from './not-checked/unanswered.ts';
import { unseenOfApp } from './not-checked/watched-app.ts';
import { detectInSetUps } from './other-set-ups.ts';
import { doubted, unusable } from './unusable.ts';
import { urgencyOf, urgencyRank } from './urgency.ts';
import { projectView } from './view.ts';
import { closedToUs, isOnlyClosedToUs } from './watched.ts';

type Status = 'healthy' | 'degraded' | 'down' | 'unknown';

interface JudgedRoot {
  finding: JudgedFinding;
  /** The worse of its own and of what it does to the endpoint that the application uses. */
  severity: Severity;
  /** Symptom first, the root cause last. */
  chain: JudgedFinding[];
}

export interface Judgement {
  project: ProjectView;
  links: Link[];
  status: Status;
  /** Targets whose primary didn't answer, for no known reason. */
  unanswered: string[];
  roots: JudgedRoot[];
  findings: { finding: JudgedFinding; explainedBy: JudgedFinding | null }[];
  harm: JudgedHarm[];
  notChecked: NotChecked[];
}

/** Users of a server with many, whose rules were not asked for. */
function usersLeftOut({ targets }: ProjectView): NotChecked[] {
  const counts = new Map(
    targets.flatMap(({ endpoints }) => endpoints.map((at) => [at.subject, at.get('acl')?.usersLeftOut ?? 0] as const)),
  );
  return [...counts].flatMap(([subject, count]) =>
    count === 0
      ? []
      : [
          {
            what: `${plural(count, 'ACL user')} of ${subject}`,
            why: 'only the first 200 are checked, to keep it quick',
          },
        ],
  );
}

/** Same facts, same verdict: finds, explains, and chooses the root causes. Pure. */
export function judge(facts: Facts, causes: readonly Cause[]): Judgement {
  const project = projectView(facts);
  const { findings: detected, undecided } = detectInSetUps(facts, project, causes);
  const harm = judgeHarm(project, detected);
  const findings = detected.filter((each) => !isHarm(each) || harm.some(({ finding }) => finding === each));
  const by = explanations(findings);
  const roots = findings
    .filter((finding) => (by.get(finding) ?? []).length === 0)
    .map((finding) => ({
      finding,
      severity: effective(finding, by),
      chain: chainTo(finding, by),
      weight: explained(finding, by).length,
      isLogged: [finding, ...explained(finding, by)].some(
        (each) => each.cause.code === 'app/logged-error' || isOfWatchedApp(each),
      ),
    }))
    .filter((root) => severityRank[root.severity] <= severityRank.warning)
    .toSorted(
      (a, b) =>
        severityRank[a.severity] - severityRank[b.severity] ||
        Number(b.isLogged) - Number(a.isLogged) ||
        urgency(a) - urgency(b) ||
        Number(b.finding.isEntry) - Number(a.finding.isEntry) ||
        stage(a.finding) - stage(b.finding) ||
        b.weight - a.weight ||
        (a.finding.cause.code < b.finding.cause.code ? -1 : 1),
    );
  const worst = roots[0]?.severity;
  const isExplained = facts.look === 'files' || worst === 'critical' || worst === 'error';
  const unexplained = isExplained
    ? []
    : unusable(project.targets.filter((target) => !isOutOfTime(target, facts) && !isOnlyClosedToUs(target)));
  // A cause that keeps the application from a target says why its servers didn't answer.
  const unknown = unanswered(project, facts).filter(
    ({ target }) => !roots.some(({ finding, severity }) => severity === 'critical' && finding.target === target),
  );
  const deployed = uncheckedServices(project);
  const isIncomplete = unknown.length + deployed.length > 0 || (facts.look === 'files' && facts.isCutShort === true);
  const judged = findings.map((finding) => ({ finding, explainedBy: nearest(finding, by) }));
  const status = statusOf(worst, unexplained.length > 0, project, isIncomplete);
  const observed = observedOf(project);
  const isAppUnseen = observed !== undefined && appState(project, judged).app === 'not-seen';
  // A server that is down is an answer even so, unless the app is known not to have tried it.
  const isAnswer = status === 'down' || (status === 'degraded' && hasOtherFailure(project));
  const isAppUnknown = isAppUnseen && (!isAnswer || neverConnected(observed));
  return {
    project,
    links: linksOf(project),
    status: isAppUnknown ? 'unknown' : status,
    unanswered: unknown.map(({ target }) => target),
    roots: roots.map(({ finding, severity, chain }) => ({ finding, severity, chain })),
    findings: judged,
    harm,
    notChecked: [
      ...unseenOfApp(project, isAppUnseen),
      ...closedToUs(project),
      ...nothingDeclared(project, facts),
      ...unexplained,
      ...unknown.map(({ note }) => note),
      ...unclearInLog(project),
      ...doubted(project),
      ...outsiders(project),
      ...deployed,
      ...unreadComposeInputs(project),
      ...usersLeftOut(project),
      ...facts.notChecked,
      ...project.cloud.unasked,
      ...unseen(project, causes),
      ...undecided.map(({ cause, note }) => ({ what: `${cause.code}: ${note.undecided}`, why: note.needs })),
    ],
  };
}

/** An endpoint that doesn't work is down, even if no cause explains it. */
function statusOf(
  worst: Severity | undefined,
  isUnusable: boolean,
  project: ProjectView,
  isIncomplete: boolean,
): Status {
  if (worst === 'critical' || isUnusable) return 'down';
  if (worst === 'error') return 'degraded';
  return isJudged(project) && !isIncomplete ? 'healthy' : 'unknown';
}

/**
 * A root is as bad as what it does to the application: an `error` that stops all writes takes the rank of the symptom.
 */
function effective(root: JudgedFinding, by: Explanations): Severity {
  return explained(root, by)
    .filter((finding) => finding.isEntry && !isOfItsFile(root, finding))
    .reduce(
      (worst, finding) => (severityRank[finding.severity] < severityRank[worst] ? finding.severity : worst),
      root.severity,
    );
}

/** Advice that explains a symptom is about what is happening now. */
const urgency = ({ chain }: JudgedRoot): number =>
  Math.min(...chain.map(({ cause }) => urgencyRank[urgencyOf(cause.code)]));

const order = Object.keys(families);
const stage = ({ cause }: JudgedFinding): number => order.indexOf(familyOf(cause.code));
