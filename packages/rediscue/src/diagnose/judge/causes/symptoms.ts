import { type CauseCode, catalogue } from './catalogue.ts';
import type { Effect } from './row.ts';

/** Symptoms of an address that doesn't lead to the server. */
export const deadEnds = [
  'network/name-not-found',
  'network/resolver-unreachable',
  'network/nothing-listening',
  'network/filtered',
  'network/unreachable',
  'network/not-redis',
  'network/dead-forwarder',
] as const satisfies readonly CauseCode[];

/** How a server answers credentials that are not its own. */
export const refusedLogins = [
  'auth/password-missing',
  'auth/password-wrong',
  'auth/server-has-no-password',
  'auth/user-unknown',
  'auth/user-disabled',
] as const satisfies readonly CauseCode[];

/** One side uses TLS, and the other doesn't. */
export const wrongTls = ['tls/server-is-plaintext', 'tls/server-expects-tls'] as const satisfies readonly CauseCode[];

/** Faults that keep a client from getting any reply, and that depend on where and how it connects. */
export const beforeReply = [
  ...deadEnds,
  ...wrongTls,
  'tls/untrusted-issuer',
  'tls/name-mismatch',
  'tls/client-certificate-required',
  'config/invalid-url',
  'config/wrong-port',
  'config/localhost-in-container',
  'config/service-name-outside-network',
  'network/port-not-published',
  'container/never-created',
  'process/not-running',
] as const satisfies readonly CauseCode[];

/** Symptoms of a server that could not start. */
export const failedStart = [
  'network/nothing-listening',
  'process/not-running',
  'container/exited',
  'container/restart-loop',
  'process/restart-loop',
] as const satisfies readonly CauseCode[];

/** Symptoms of replicas that can't use their primary. */
export const staleReplicas = [
  'replication/link-down',
  'replication/stale-refused',
  'replication/lagging',
  'replication/not-enough-replicas',
] as const satisfies readonly CauseCode[];

/** Symptoms of a server that is gone. */
export const lostServer = [
  'network/nothing-listening',
  'network/filtered',
  'network/unreachable',
  'network/name-not-found',
  'process/not-running',
] as const satisfies readonly CauseCode[];

export const timeOutSides = ['timeout/app', 'timeout/path', 'timeout/server'] as const satisfies readonly CauseCode[];

/** Symptoms of an application that cannot use Redis. */
const appSymptoms = ['app/endpoint-failing', 'app/readiness-timeout'] as const satisfies readonly CauseCode[];

const stopping: readonly Effect[] = ['fails', 'writes-fail', 'data-at-risk'];

/** Whether the code, where it is found, explains what the application shows. */
export const stopsApplications = (code: CauseCode): boolean => stopping.includes(catalogue[code].effect);

/** Adds the application's symptoms to those that a cause explains, if the cause stops applications. */
export function withAppSymptoms<P extends string>(code: CauseCode, explains: readonly P[]): readonly (P | CauseCode)[] {
  return stopsApplications(code)
    ? [...explains, ...appSymptoms.filter((symptom) => !explains.some((one) => one === symptom))]
    : explains;
}
