import { showsValue } from '../../common/text/shown-value.ts';
import { failedStart } from '../../diagnose/judge/causes/define.ts';
import { traitsOf } from '../../diagnose/judge/causes/traits.ts';
import type { RootCause } from '../../diagnose/report/contract.ts';
import type { PlannedServer } from '../agent/plan.ts';
import type { Incident } from '../store/tables/incidents.ts';
import { type Case, dependsOnDiagnosis } from './case.ts';
import { detailsOf } from './details.ts';
import { rootOf, unexplainedHarm } from './explains.ts';
import { nextStep, symptomStep, usualStep } from './next-step.ts';
import { type Diagnosis, hasInfoOf, rootCausesOf } from './root-cause.ts';
import { advice, commandStep, type Step, stepText } from './step.ts';

/** The texts of a case. */
export interface Description {
  headline: string;
  cause: string | null;
  /** The key of the finding that the headline states. */
  finding: string | null;
  step: Step | null;
  /** The diagnosis has named the cause, or none is needed. */
  isExplained: boolean;
  /** A diagnosis has named the cause. */
  hasRoot: boolean;
}

interface Situation {
  diagnosis: Diagnosis | null;
  /** How to start a server as it was started before; null for one that never ran. */
  startOf?: ((server: PlannedServer) => string | null) | undefined;
}

/**
 * A failed probe takes this long. A diagnosis that began meanwhile has seen the fault. One that began earlier may have
 * seen how the server went down, and would take that for the cause.
 */
const noticedLateMs = 1_000;

/** Whether it could see a fault that was noticed at `since`. */
export const isFresh = (diagnosis: Diagnosis | null, since: number): diagnosis is Diagnosis =>
  diagnosis !== null && diagnosis.at >= since - noticedLateMs;

/** The cause of a symptom leads. A rule that names its own cause says it with the number, as it was at first. */
export function describe(each: Case, { diagnosis, startOf }: Situation, before: Incident | undefined): Description {
  const isPage = each.wake === 'page';
  const needsDiagnosis = each.isSymptom || dependsOnDiagnosis(each);
  const causes = isFresh(diagnosis, each.since) ? rootCausesOf(diagnosis, each.servers) : [];
  const root = isFresh(diagnosis, each.since) ? rootOf(each, diagnosis) : undefined;
  // On a machine with several groups, one group's cause doesn't describe the whole incident.
  const saysAll = each.host === null || new Set(causes.map(({ summary }) => summary)).size === 1;
  const hasOneFix = saysAll || new Set(causes.map((cause) => stepText(nextStep(cause)))).size === 1;
  const isSame = before !== undefined && before.severity === each.severity && before.rule === each.rule;
  const kept = isSame && before.cause !== unexplainedHarm ? before.headline : each.symptom;
  // A symptom has many causes, and none is known yet.
  const named = each.isSymptom ? null : each.cause;
  const gone = root ? goneFor(root, each.servers, diagnosis) : [];
  const others =
    gone.length > 1 ? gone.filter(({ subject }) => !showsValue(root?.summary ?? '', subject.instance)) : [];
  const same = others.length > 0 ? ` The same for ${others.map(({ subject }) => subject.instance).join(', ')}.` : '';
  const isStated = root !== undefined && (isPage || each.isSymptom || root.code !== each.cause) && saysAll;
  const latest = traitsOf(each.cause).isNewsIfChanged ? { summary: each.symptom, key: each.findings[0] } : null;
  const stated = isStated ? root : latest;
  return {
    headline: stated === null ? kept : `${stated.summary}${same}`,
    cause: root?.code ?? (isSame ? before.cause : named),
    finding: stated?.key ?? (isSame ? (detailsOf(before).finding ?? null) : null),
    step:
      (root && startFor(root, each.servers, { diagnosis, startOf })) ??
      (root && hasOneFix ? nextStep(root, each.servers) : null) ??
      each.step ??
      usualStep(root?.code ?? named, each.servers) ??
      (root && hasOneFix ? advice('Read what helps', `rediscue explain ${root.code}`) : symptomStep(each)),
    hasRoot: root !== undefined,
    isExplained: root !== undefined || (!isPage && (!needsDiagnosis || isFresh(diagnosis, each.since))),
  };
}

/** How to start what ran there before: a diagnosis that finds nothing would start a new, empty server. */
export function startFor(
  root: RootCause,
  servers: readonly PlannedServer[],
  { diagnosis, startOf }: Situation,
): Step | null {
  // A replica would replace its data with what the server loads.
  if (root.remedies.some(({ risk }) => risk === 'destructive')) return null;
  const starts = goneFor(root, servers, diagnosis).map((server) => startOf?.(server) ?? null);
  const start = starts.length > 0 && !starts.includes(null) ? commandStep([...new Set(starts)].join(' && ')) : null;
  const replica = uncheckedReplica(root, servers, diagnosis);
  const step = replica && (start ?? nextStep(root, servers));
  if (!replica || !step) return start;
  const warning =
    `Check ${replica.subject.instance} first: a replica may have newer data, and loses it when its primary starts. ` +
    'To keep the data, promote the replica instead';
  return { ...step, text: `${warning}. ${step.text ?? 'Start the server'}` };
}

/** A diagnosis only warns of replicas whose INFO it got in time. The agent knows them from before. */
function uncheckedReplica(
  root: RootCause,
  servers: readonly PlannedServer[],
  diagnosis: Diagnosis | null,
): PlannedServer | undefined {
  const entry = entryOf(root, servers);
  const isDead = [root, ...root.chain].some(({ code }) => failedStart.some((each) => each === code));
  // Sentinels and clusters promote a replica by themselves.
  if (!isDead || diagnosis === null || entry?.target.fact.kind !== 'server') return undefined;
  const unchecked = servers.filter(
    ({ isSentinel, subject }) =>
      !isSentinel && subject.group === entry.subject.group && !hasInfoOf(diagnosis, servers, subject.instance),
  );
  return unchecked.includes(entry) ? unchecked.find((each) => each !== entry) : undefined;
}

/** The Sentinels that refused the connection, or the server whose address the application is given. */
function goneFor(root: RootCause, servers: readonly PlannedServer[], diagnosis: Diagnosis | null): PlannedServer[] {
  if (root.code !== 'network/nothing-listening') return [];
  const refused = (diagnosis?.report.evidence ?? [])
    .filter(({ id, probe }) => probe === 'connect' && root.evidence.includes(id))
    .map(({ subject }) => subject);
  const sentinels = servers.filter(({ isSentinel, subject }) => isSentinel && refused.includes(subject.instance));
  if (sentinels.length > 0) return sentinels;
  const entry = entryOf(root, servers);
  return entry === undefined ? [] : [entry];
}

const entryOf = ({ target }: RootCause, servers: readonly PlannedServer[]): PlannedServer | undefined =>
  servers.find(
    ({ targets, target: { fact }, endpoint }) =>
      target !== null &&
      targets.includes(target) &&
      fact.addresses.some(({ host, port }) => host === endpoint.host && port === endpoint.port),
  );
