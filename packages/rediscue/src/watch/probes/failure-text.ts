import type { FailureReason, ProbeFailure } from './failure.ts';

/** Why a server is not up, in a table. */
const reasonTexts: Readonly<Record<FailureReason, string>> = {
  'not-checked': 'not checked, because Rediscue itself was late',
  'name-unknown': 'its name is unknown',
  refused: 'nothing is running there',
  unreachable: 'no route to it',
  'no-socket': 'its socket is missing',
  'not-permitted': 'its socket is not readable',
  'connect-timed-out': 'no connection',
  'connect-failed': 'the connection failed',
  'certificate-expired': 'its certificate has expired',
  'certificate-untrusted': 'its certificate is not trusted',
  'certificate-for-other-name': 'its certificate is for another name',
  'own-certificate-unusable': "the client certificate can't be used",
  'tls-failed': 'TLS failed',
  'password-missing': 'it needs a password',
  'password-rejected': 'it refuses the password',
  'password-withheld': 'this may be another server, so it got no password',
  'no-token': "Rediscue can't get a new token for it",
  'too-many-clients': 'it has too many clients',
  'protected-mode': 'it only accepts clients on its own machine',
  'no-answer': 'no answer',
  'connection-closed': 'it closed the connection',
  'not-redis': 'something else is running there',
  loading: 'loading its data',
  busy: 'busy with a script',
  'cannot-save': "it can't save, and refuses writes",
  'primary-link-down': 'a replica without its primary',
  'leads-to-replica': 'it leads to a replica',
  'over-quota': 'a limit of its plan is reached',
  'error-reply': 'it answers with an error',
};

export const failureText = ({ reason, reply }: Pick<ProbeFailure, 'reason' | 'reply'>): string =>
  reply === undefined ? reasonTexts[reason] : `${reasonTexts[reason]} (${reply})`;
