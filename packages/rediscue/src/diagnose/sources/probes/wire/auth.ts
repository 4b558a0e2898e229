import type { AuthFact } from '../../../../facts/index.ts';
import type { Connection, Reply } from '../../../../redis/index.ts';
import { RedisError } from '../../../../redis/index.ts';
import type { Credentials } from '../../../../redis/target/index.ts';
import { errorCode, replyText } from './reply-text.ts';

type Try = AuthFact['tries'][number];

/** One AUTH, in the form that the application's client would send, or in the other form. */
async function attempt(
  connection: Connection,
  form: Try['form'],
  credentials: Credentials,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<Try & { error: string | null }> {
  const password = credentials.password ?? '';
  const command =
    form === 'AUTH password'
      ? ['AUTH', password]
      : ['AUTH', form === 'AUTH default password' ? 'default' : (credentials.username ?? 'default'), password];
  const reply = await connection.call(command, { timeoutMs, signal });
  return {
    form,
    reply: replyText(reply, [credentials.password]),
    ok: !(reply instanceof RedisError),
    error: errorCode(reply),
  };
}

/** The server has no password for the default user. Messages of 6.0 and later, and of older versions. */
export const hasNone = ({ reply }: Try): boolean =>
  /called without any password configured|no password is set/i.test(reply);
/** Before 6.0, AUTH has only one argument. */
const tooMany = ({ reply }: Try): boolean => /wrong number of arguments|syntax error/i.test(reply);
const isRejection = ({ reply, error }: Try & { error: string | null }): boolean =>
  error === 'WRONGPASS' || /invalid password|invalid username-password|^ERR AUTH failed/i.test(reply);

export interface LoggedIn {
  fact: AuthFact;
  /** The connection has the same rights as the application's. */
  ready: boolean;
}

const unseen = { acceptsAnything: false, userSeen: null };

/** The result if no password has to be sent: none is needed, one is missing, or this server may not get it. */
export function withoutLogin(open: boolean, credentials: Credentials, maySend: boolean): AuthFact | null {
  const given = credentials.password !== null;
  if (!given) return { ...unseen, openWithoutLogin: open, tries: [], outcome: open ? 'not-needed' : 'missing' };
  return maySend ? null : { ...unseen, openWithoutLogin: open, tries: [], outcome: 'not-judged' };
}

/** The result for a server that isn't sent the password, based on its first reply alone. An open server needs none. */
export const withheldLogin = (open: boolean): AuthFact => ({
  ...unseen,
  openWithoutLogin: open,
  tries: [],
  outcome: open ? 'server-has-none' : 'withheld',
});

function usualForm({ username }: Credentials): Try['form'] {
  if (username === null) return 'AUTH password';
  return username === 'default' ? 'AUTH default password' : 'AUTH user password';
}

/**
 * Logs in as the application does. If that fails or proves nothing, it tries the other form too, once each. An open
 * server accepts any password in the form with two arguments. Any Sentinel behaves like an open server, so that was
 * checked before. With `failsOnce`, a refused login isn't tried in the other form.
 */
export async function authenticate(
  connection: Connection,
  open: boolean,
  credentials: Credentials,
  timeoutMs: () => number,
  signal: AbortSignal,
  { failsOnce = false }: { failsOnce?: boolean } = {},
): Promise<LoggedIn> {
  const own = usualForm(credentials);
  const first = await attempt(connection, own, credentials, timeoutMs(), signal);
  const tries = [first];
  const fact = (outcome: AuthFact['outcome'], acceptsAnything = false): AuthFact => ({
    openWithoutLogin: open,
    tries: tries.map(({ form, reply, ok }) => ({ form, reply, ok })),
    outcome,
    acceptsAnything,
    userSeen: null,
  });
  // On an open server any password works for the default user. For another user, a login proves the password.
  if (first.ok && (!open || own === 'AUTH user password')) return { fact: fact('accepted'), ready: true };
  if (!first.ok && !isRejection(first) && !hasNone(first) && !tooMany(first))
    return { fact: fact('not-judged'), ready: open };
  // For the default user, WRONGPASS means the same in both forms. A second failure would only fill the server's log.
  if (isRejection(first) && (failsOnce || own !== 'AUTH user password'))
    return { fact: fact('rejected'), ready: false };
  const other = await attempt(
    connection,
    own === 'AUTH password' ? 'AUTH default password' : 'AUTH password',
    credentials,
    timeoutMs(),
    signal,
  );
  tries.push(other);
  if (own === 'AUTH password') return { fact: fact('server-has-none', other.ok), ready: true };
  if (tooMany(first)) {
    if (hasNone(other)) return { fact: fact('server-has-none'), ready: true };
    if (other.ok) return { fact: fact('accepted'), ready: true };
    return { fact: fact(isRejection(other) ? 'rejected' : 'not-judged'), ready: false };
  }
  if (first.ok)
    return hasNone(other)
      ? { fact: fact('server-has-none', own === 'AUTH default password'), ready: true }
      : { fact: fact('accepted'), ready: true };
  return { fact: fact('rejected'), ready: false };
}

/** ACL GETUSER as a fact; null when this user may not run it. */
export function userFrom(reply: Reply | undefined, by: string): AuthFact['userSeen'] {
  if (reply === null) return { exists: false, enabled: false, by };
  if (!Array.isArray(reply)) return null;
  const at = reply.findIndex((item, index) => index % 2 === 0 && String(item) === 'flags');
  const flags = reply[at + 1];
  return { exists: true, enabled: Array.isArray(flags) && flags.some((flag) => String(flag) === 'on'), by };
}
