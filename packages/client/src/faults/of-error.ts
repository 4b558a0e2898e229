import { type Code, faultWith } from './causes.ts';
import type { Fault, Step, Subject } from './fault.ts';
import { isDisconnection, isReply } from './origin.ts';

/** Replies of servers. The first that matches counts. */
const replies: readonly (readonly [RegExp, Code])[] = [
  [/^NOAUTH|^-?ERR operation not permitted/, 'auth/password-missing'],
  [/^WRONGPASS|^ERR invalid password/, 'auth/password-wrong'],
  [/^NOPERM/, 'auth/command-denied'],
  [/^LOADING/, 'process/loading'],
  [/^BUSY /, 'process/busy-script'],
  [/^OOM/, 'memory/full-noeviction'],
  [/^MISCONF/, 'persistence/writes-blocked'],
  [/^NOREPLICAS/, 'replication/not-enough-replicas'],
  [/^READONLY/, 'replication/write-to-replica'],
  [/^MASTERDOWN/, 'replication/stale-refused'],
  [/^CLUSTERDOWN/, 'cluster/slots-uncovered'],
  [/^MOVED/, 'cluster/client-not-cluster-aware'],
  [/^DENIED/, 'network/protected-mode'],
  [/^ERR max number of clients/, 'network/connection-limit'],
  [/^ERR (DB index|SELECT is not allowed)/, 'config/database-out-of-range'],
];

/** `code` of errors of Node.js. */
const codes: readonly (readonly [RegExp, Code])[] = [
  [/^ENOTFOUND$/, 'network/name-not-found'],
  [/^EAI_/, 'network/resolver-unreachable'],
  // ENOENT: there is no such Unix socket.
  [/^(ECONNREFUSED|ENOENT)$/, 'network/nothing-listening'],
  [/^ETIMEDOUT$/, 'network/filtered'],
  [/^(EHOSTUNREACH|ENETUNREACH|ENETDOWN|EHOSTDOWN|EADDRNOTAVAIL|EINVAL)$/, 'network/unreachable'],
  [/^CERT_HAS_EXPIRED$/, 'tls/expired'],
  [/^CERT_NOT_YET_VALID$/, 'tls/not-yet-valid'],
  [/ALTNAME_INVALID$/, 'tls/name-mismatch'],
  [/SELF_SIGNED|^UNABLE_TO_|^CERT_|^INVALID_CA$/, 'tls/untrusted-issuer'],
  [/ALERT_(CERTIFICATE_REQUIRED|BAD_CERTIFICATE|UNKNOWN_CA)/, 'tls/client-certificate-required'],
  [
    /ALERT_(PROTOCOL_VERSION|HANDSHAKE_FAILURE)|NO_SHARED_CIPHER|UNSUPPORTED_PROTOCOL|NO_PROTOCOLS/,
    'tls/no-common-protocol',
  ],
  [/^(ECONNRESET|EPIPE)$/, 'process/unresponsive'],
];

/** The code if no DNS server answers. A name in `.invalid` never exists (RFC 6761), so fixing DNS wouldn't help. */
export const withoutAnswer = ({ host }: Pick<Subject, 'host'>): Code =>
  /(^|\.)invalid\.?$/i.test(host) ? 'network/name-not-found' : 'network/resolver-unreachable';

/** Why Redis can't be used; null for an error that has nothing to do with that, such as WRONGTYPE. */
export function faultOf(
  error: unknown,
  step: Step = 'ping',
  subject: Subject = { name: 'Redis', host: 'redis' },
): Fault | null {
  const { code, message, fault } = (error ?? {}) as { code?: unknown; message?: unknown; fault?: Fault };
  // Our own errors know it.
  if (fault?.meaning !== undefined) return fault;
  // Redis 6 puts the error of a script's command into one of its own.
  const reply = String(message).replace(
    /^ERR Error running script .*-(?=(OOM|READONLY|MISCONF|NOREPLICAS|NOPERM) )/s,
    '',
  );
  const [table, text] = isReply(error) ? [replies, reply] : [codes, code];
  const [, found] = table.find(([pattern]) => typeof text === 'string' && pattern.test(text)) ?? [];
  if (found === 'network/resolver-unreachable') return faultWith(withoutAnswer(subject), step, subject);
  if (found !== undefined) return faultWith(found, step, subject);
  return isDisconnection(error) ? faultWith('process/unresponsive', step, subject) : null;
}
