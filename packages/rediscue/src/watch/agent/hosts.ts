import { isAnswering } from '../probes/answering.ts';
import type { FailureReason } from '../probes/failure.ts';
import type { Subject } from '../subject.ts';
import type { Member } from './members.ts';
import type { PlannedServer } from './plan.ts';

/** Failures that a machine shows when it is off or cut off. A refused connection is an answer from its kernel. */
const silences: ReadonlySet<FailureReason> = new Set(['unreachable', 'connect-timed-out']);

/** Failures that are a server's own reply, or its certificate. */
const replies: ReadonlySet<FailureReason | undefined> = new Set([
  ...(['certificate-expired', 'certificate-untrusted', 'certificate-for-other-name'] as const),
  ...(['password-missing', 'password-rejected', 'too-many-clients', 'protected-mode'] as const),
  ...(['loading', 'busy', 'cannot-save', 'primary-link-down', 'over-quota', 'error-reply'] as const),
]);

const hasReplied = (last: Member['last']): boolean => isAnswering(last) || replies.has(last?.failure?.reason);

/**
 * Whether a machine counts as up. It doesn't when nothing on it answers: a whole machine, or all servers on it at once,
 * is one fault and one message. One server that died alone says nothing of its machine, nor does a silent one of the
 * agent's own machine: its container is gone.
 */
export function isHostUp(members: readonly Member[], machine: string): boolean {
  if (members.some(({ last }) => last === null || hasReplied(last))) return true;
  const isHere = members[0]?.planned.subject.host === machine;
  return members.length === 1 && (isHere || !silences.has(members[0]?.last?.failure?.reason ?? 'refused'));
}

/**
 * Whether these servers may be down because their machines are. Servers on one machine are found dead one by one, so it
 * stays open until another server there has answered.
 */
export function mayFollowHost(servers: readonly PlannedServer[], members: Iterable<Member>, machine: string): boolean {
  const instances = new Set(servers.map(({ subject }) => subject.instance));
  const isLost = ({ planned, lostAt }: Member) => lostAt !== null && instances.has(planned.subject.instance);
  const hosts = [...Map.groupBy(members, ({ planned }) => planned.subject.host).values()];
  const lost = hosts.filter((onHost) => onHost.some(isLost));
  return lost.length > 0 && lost.every((onHost) => mayBeDown(onHost, machine));
}

function mayBeDown(onHost: readonly Member[], machine: string): boolean {
  if (onHost.length === 1) return !isHostUp(onHost, machine);
  const lostAt = Math.max(...onHost.map((member) => member.lostAt ?? 0));
  return !onHost.some(({ last }) => last !== null && hasReplied(last) && last.at >= lostAt);
}

export const hostSubject = (host: string): Subject => ({ kind: 'host', group: '', host, instance: host });
