import type { ObservedConnection, ObservedRefusal } from '../../../../facts/observed.ts';
import type { ErrorRow } from '../../../../redis/errors/row.ts';
import { errorRow } from '../../../../redis/errors/table/index.ts';
import { type CauseCode, catalogue } from '../../catalogue.ts';
import { placeText } from '../../declared/places.ts';
import { fix } from '../../fixes/index.ts';
import { stateOf } from '../health-checks.ts';
import { explainingCodes } from '../logged-errors.ts';
import { sentences } from '../logged-words.ts';
import { type AppFinding, type Attempt, about, addressPlaces, clientPlaces, clientText } from './attempts.ts';
import { refusalSeverity } from './tally.ts';

/** Rows of the table of errors, by the codes of OpenSSL and of the system. */
const byCode: readonly (readonly [RegExp, string])[] = [
  [/EXPIRED/, 'tls-expired'],
  [/NOT_YET_VALID/, 'tls-not-yet-valid'],
  [/ALTNAME|MISMATCH/, 'tls-name-mismatch'],
  [/WRONG_VERSION|PACKET_LENGTH|RECORD_LAYER/, 'tls-to-plaintext'],
  [/CERTIFICATE_REQUIRED|BAD_CERTIFICATE|UNKNOWN_CA/, 'tls-client-certificate'],
  [/SELF_SIGNED|ISSUER|VERIFY/, 'tls-untrusted'],
  [/PROTOCOL|CIPHER/, 'tls-protocol'],
  [/^E[MN]FILE$/, 'open-files'],
  [/^EADDRNOTAVAIL$/, 'no-local-address'],
  [/^(?:EPERM|EACCES)$/, 'forbidden'],
];

function errorId({ result, errorCode, answeredWith, hasSent, path }: ObservedConnection): string {
  const coded = byCode.find(([pattern]) => pattern.test(errorCode?.toUpperCase() ?? ''))?.[1];
  switch (result) {
    case 'refused':
    case 'name-not-found':
    case 'unreachable':
      return result;
    case 'no-socket':
      return 'socket-missing';
    case 'connecting':
    case 'timed-out':
      return hasSent ? 'reply-timeout' : 'connect-timeout';
    case 'dropped':
      return 'lost';
    case 'not-redis':
      return answeredWith === 'tls' ? 'tls-required' : 'not-redis';
    case 'tls-failed':
      return coded ?? 'tls-handshake';
    default:
      return coded === 'forbidden' && path !== null ? 'socket-denied' : (coded ?? 'failed');
  }
}

const codeOf = (row: ErrorRow | undefined): CauseCode =>
  row?.code !== undefined && row.code in catalogue ? (row.code as CauseCode) : 'app/redis-error';

function whyNotHere({ id, kind }: ErrorRow): string {
  if (kind === 'tls') return 'TLS works from here, so the client has other settings for it.';
  return /\/(?:socket-denied|forbidden)$/.test(id)
    ? 'Rediscue may connect, so the app runs as a user with fewer rights.'
    : 'Redis works there now, so the fault may be over, or come and go.';
}

/** The connection failed. A check from here that finds the same, or its cause, says more than this. */
export function connectionError(attempt: Attempt): AppFinding | null {
  const { connection, address, target } = attempt;
  const row = errorRow(`connection/${errorId(connection)}`);
  if (!attempt.hasFailed || row === undefined) return null;
  const works = target !== undefined && stateOf(target) === 'healthy';
  const where = row.kind === 'tls' ? [...clientPlaces(attempt), ...addressPlaces(attempt)] : addressPlaces(attempt);
  const code = connection.errorCode === null ? '' : ` (${connection.errorCode})`;
  return {
    ...about(attempt),
    code: codeOf(row),
    severity: 'critical',
    summary: sentences(
      `${clientText(attempt)} can't connect to ${address}${code}.`,
      `${row.title}.`,
      works && whyNotHere(row),
    ),
    why: `the application can't connect to ${address}${code}`,
    where,
    causedBy: [...explainingCodes(row), ...(connection.tls ? ['tls/server-is-plaintext'] : [])],
    likely: row.causes,
    remedies: fix('Fix what applies, and run the app again'),
  };
}

/** Redis refused a command. After a refused login, the other commands fail for the same reason. */
export function refusals(attempt: Attempt): AppFinding[] {
  const all = attempt.faults.map((refusal) => ({ refusal, row: errorRow(refusal.error ?? '') }));
  const login = all.find(({ row }) => row?.class === 'login');
  const specific = all.filter(({ row }) => row?.level !== 'vague');
  const others = specific.length > 0 ? specific : all;
  return (login ? [login] : others).map(({ refusal, row }) => refusalFinding(refusal, row, attempt));
}

function refusalFinding(refusal: ObservedRefusal, row: ErrorRow | undefined, attempt: Attempt): AppFinding {
  const { address, connection, trace } = attempt;
  const { command, prefix } = refusal;
  const isSelect = command === 'SELECT';
  const isLogin = row?.class === 'login';
  const calls = isLogin || isSelect ? [] : (refusal.calledAt?.frames.slice(0, 2) ?? []);
  const setting = isSelect ? trace?.databaseAt : isLogin && trace?.password?.place;
  const isOfServer = row?.class === 'wrong-server';
  const places = addressPlaces(attempt);
  const where = [...(setting ? [setting] : []), ...(isOfServer ? [...places, ...calls] : [...calls, ...places])];
  const what = isSelect && connection.database !== null ? `SELECT ${connection.database}` : command;
  const who = calls[0] ? placeText(calls[0]) : clientText(attempt);
  const did = what === null ? `connects to ${address}` : `sends ${what} to ${address}`;
  const severity = refusalSeverity(refusal, connection, attempt.observed);
  return {
    ...about(attempt),
    which: [address, refusal.error ?? prefix, ...(row?.class === 'no-right' && command ? [command] : [])],
    code: severity === 'warning' ? 'app/redis-error' : codeOf(row),
    severity,
    explainsNothing: severity === 'warning',
    summary: sentences(
      `${who} ${did}, and gets ${prefix}.`,
      row && `${row.title}.`,
      setting && `The ${isSelect ? 'number' : 'password'} is in ${placeText(setting)}.`,
    ),
    why: `the application ${did}, and gets ${prefix}`,
    where,
    causedBy: row && severity !== 'warning' && [...explainingCodes(row), ...(isSelect ? ['config/invalid-url'] : [])],
    likely: row?.causes,
    remedies: fix(
      severity === 'warning' ? 'Check that your app can do without it' : 'Fix what applies, and run the app again',
    ),
  };
}
