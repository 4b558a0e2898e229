import { traitsOf } from '../../diagnose/judge/causes/traits.ts';
import type { Report, RootCause } from '../../diagnose/report/contract.ts';
import type { PlannedServer } from '../agent/plan.ts';
import { type Diagnosis, rootCausesOf } from './root-cause.ts';
import { longestRecentMs } from './slow-log.ts';

/** The fields of a `Case` that say what it is about. */
interface Symptom {
  rule: string | null;
  cause: string | null;
  isSymptom: boolean;
  servers: readonly PlannedServer[];
  affected: string[];
}

/** A probe waits this long for its answer. A shorter command doesn't make it fail. */
const probeLimitMs = 1_000;

/** Whether a cause of this kind can lead to the symptom of this rule. */
export function fitsKind(rule: string | null, code: string): boolean {
  const { failsProbe = false, detachesReplica = false } = traitsOf(code);
  return failsProbe || (rule === 'no-replica' && detachesReplica);
}

/** The watched server that a finding is about. Its key names it. */
export const serverOf = (
  { key }: Pick<RootCause, 'key'>,
  servers: readonly PlannedServer[],
): PlannedServer | undefined => servers.find(({ subject }) => subject.instance === key.split(' | ')[1]);

export const unexplainedHarm = 'harm/ongoing';

/** Whether `key` is that of harm without a known cause, which this cause can do. The key names its kind and reason. */
export function canDoHarm(cause: string | null, key = ''): boolean {
  const [code, , name = ''] = key.split(' | ');
  return code === unexplainedHarm && (traitsOf(cause).harm ?? []).some((each) => name.split(' ').includes(each));
}

/** Whether the root cause has this code, or the diagnosis explains a finding of this code by it. */
function leadsTo(root: RootCause, code: string | null, { findings = [] }: Report): boolean {
  if (root.code === code || root.chain.some((link) => link.code === code)) return true;
  return findings.some((each) => each.code === code && each.explainedBy === root.code && each.target === root.target);
}

/** The root cause that explains what an alert sees, in kind, server and time. */
export function rootOf(each: Symptom, diagnosis: Diagnosis): RootCause | undefined {
  const { rule, cause, isSymptom, servers, affected } = each;
  const isElsewhere = (root: RootCause) => {
    const server = serverOf(root, servers);
    return server !== undefined && affected.length > 0 && !affected.includes(server.subject.instance);
  };
  const roots = rootCausesOf(diagnosis, servers);
  // The cause of a fault may be on another server, but only the diagnosis can link them.
  const linked = roots.filter((root) => leadsTo(root, cause, diagnosis.report));
  const own = linked.filter((root) => root.code !== cause || !isElsewhere(root));
  if (!isSymptom) return own[0];
  const fitting = roots.filter((root) => {
    if (root.severity !== 'critical' && root.severity !== 'error') return false;
    // A Sentinel reports what is wrong with other servers.
    if (isElsewhere(root) && !root.code.startsWith('sentinel/') && !own.includes(root)) return false;
    if (root.code === 'latency/slow-command') return longestRecentMs(root, diagnosis) >= probeLimitMs;
    return fitsKind(rule, root.code);
  });
  // Any fault that stops an app explains its failing endpoint, even one that no probe would notice.
  const isVague = cause?.startsWith('app/') === true;
  return (isVague ? undefined : (fitting.find((root) => own.includes(root)) ?? own[0])) ?? fitting[0];
}
