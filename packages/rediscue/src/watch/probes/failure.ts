import { isTooManyClients, replyClass } from '../../redis/errors/reply.ts';

/** Why a server does not count as up. `failure-text.ts` has the words for people. */
export type FailureReason =
  // The agent itself was too slow, so the server is neither up nor down
  | 'not-checked'
  // On the way to it
  | 'name-unknown'
  | 'refused'
  | 'unreachable'
  | 'no-socket'
  | 'not-permitted'
  | 'connect-timed-out'
  | 'connect-failed'
  // TLS
  | 'certificate-expired'
  | 'certificate-untrusted'
  | 'certificate-for-other-name'
  | 'own-certificate-unusable'
  | 'tls-failed'
  // Login
  | 'password-missing'
  | 'password-rejected'
  | 'password-withheld'
  | 'no-token'
  | 'too-many-clients'
  | 'protected-mode'
  // It was reached, and takes no commands
  | 'no-answer'
  | 'connection-closed'
  | 'not-redis'
  | 'loading'
  | 'busy'
  | 'cannot-save'
  | 'primary-link-down'
  | 'leads-to-replica'
  | 'over-quota'
  | 'error-reply';

export interface ProbeFailure {
  reason: FailureReason;
  /** The code from the system, OpenSSL or the server: `ECONNREFUSED`, `CERT_HAS_EXPIRED`, `LOADING`. */
  code: string | null;
  /** The server's own words, where the reason doesn't say it all. */
  reply?: string;
}

export const failure = (reason: FailureReason, code: string | null = null): ProbeFailure => ({ reason, code });

/** Errors with which a server answers everything, PING too, while it takes no usual commands. */
const standstills: Readonly<Record<string, FailureReason>> = {
  LOADING: 'loading',
  BUSY: 'busy',
  MISCONF: 'cannot-save',
  MASTERDOWN: 'primary-link-down',
  NOAUTH: 'password-missing',
  WRONGPASS: 'password-rejected',
  DENIED: 'protected-mode',
};

const maxReplyLength = 200;

/** Null for an error that only says that this user may not run the command, or that the server doesn't have it. */
export function failureOfReply({ code, text }: { code: string; text: string }): ProbeFailure | null {
  const reason = standstills[code];
  if (reason !== undefined) return failure(reason, code);
  if (isTooManyClients(text)) return failure('too-many-clients');
  const kind = replyClass(text);
  if (kind === 'no-right' || kind === 'unknown-command') return null;
  const reply = text.replace(/[\x00-\x1f\x7f]+/g, ' ').slice(0, maxReplyLength);
  return { reason: kind === 'quota' ? 'over-quota' : 'error-reply', code, reply };
}
