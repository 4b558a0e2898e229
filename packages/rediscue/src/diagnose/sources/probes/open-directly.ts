import { withheldPasswordText } from '../../../facts/targets/withheld-password.ts';
import { isErrorOf } from '../../../redis/errors/reply.ts';
import type { Connection } from '../../../redis/index.ts';
import { type Endpoint, endpointAt, endpointOfSocket, type Target } from '../../../redis/target/index.ts';
import { ProbeContext } from './context.ts';
import { probeErrors } from './errors.ts';
import { ownName } from './server/own-traces.ts';
import { withheldBecause } from './wire/entitled.ts';
import { probeWire } from './wire/index.ts';

export interface OpenedServer {
  connection: Connection;
  speaks: 'data' | 'sentinel';
}

/** Time limit for the whole connection, whatever hangs. */
const wayMs = 10_000;

/** The addresses that a target names, in their order. */
export const endpointsOf = ({ fact }: Target): Endpoint[] =>
  fact.path === null ? fact.addresses.map(({ host, port }) => endpointAt(host, port)) : [endpointOfSocket(fact.path)];

/**
 * A connection like the application's: certificate verified, logged in, database selected. Uses REDIS_ADMIN_URL if it
 * is set. Writes nothing. Throws `server/unusable`.
 */
export async function openDirectly(
  given: Endpoint,
  target: Target,
  signal: AbortSignal,
  withinMs = wayMs,
): Promise<OpenedServer> {
  // Withholding the password isn't enough: a server without one would still be changed.
  if (given.path !== null && target.otherServer !== undefined)
    throw probeErrors.unusable({ server: given.subject, target: null, why: target.otherServer });
  const route = given.via ?? target.routes?.[given.subject];
  const endpoint = route === undefined ? given : { ...given, via: route };
  const context = new ProbeContext(
    { budgetMs: withinMs, windowMs: 0, write: false, onlyConnects: true, project: '.', environment: {} },
    signal,
  );
  const { connection, adminConnection, speaks } = await probeWire(endpoint, target, context);
  const usable = adminConnection ?? connection;
  if (usable !== connection) connection?.close();
  if (usable !== null && speaks !== 'nothing') {
    await takeOwnName(usable, { timeoutMs: withinMs, signal }).catch(() => undefined);
    if (!usable.lost) return { connection: usable, speaks };
  }
  usable?.close();
  signal.throwIfAborted();
  const auth = context.get('auth', endpoint.subject, target.fact.name)?.outcome;
  const withheld = (auth === 'missing' || auth === 'withheld') && target.fact.withheldPassword;
  const text = withheld ? withheldPasswordText(withheld) : null;
  throw probeErrors.unusable({
    needsCredentials: auth === 'missing' || auth === 'rejected' || text !== null,
    server: endpoint.subject,
    target: target.fact.name,
    why: text ? `it needs a password. ${text.why}` : whyNot(endpoint, target, context),
    ...(text && { instead: `${text.fix}.` }),
  });
}

/**
 * The name appears in the server's logs, so that our commands are not taken for the application's. A user who may not
 * run CLIENT can give it with HELLO. If the server refuses both, the connection works without one.
 */
async function takeOwnName(connection: Connection, call: { timeoutMs: number; signal: AbortSignal }): Promise<void> {
  const reply = await connection.call(['CLIENT', 'SETNAME', ownName], call);
  if (isErrorOf(reply, 'no-right')) await connection.call(['HELLO', '2', 'SETNAME', ownName], call);
}

/** The first stage that failed, in words. */
function whyNot(endpoint: Endpoint, target: Target, context: ProbeContext): string {
  const { subject } = endpoint;
  const stage = <K extends 'resolve' | 'connect' | 'tls' | 'speak' | 'auth'>(probe: K) =>
    context.get(probe, subject, target.fact.name);
  if (stage('resolve')?.addresses.length === 0) return 'its name leads to no address';
  const connect = stage('connect');
  if (connect?.whyElsewhere !== undefined) return connect.whyElsewhere;
  if (connect?.used === null)
    return connect.attempts.some(({ state }) => state === 'refused')
      ? 'nothing listens there'
      : `the connection fails (${connect.attempts[0]?.code})`;
  const tls = stage('tls');
  if (tls?.asked && (tls.state !== 'ok' || tls.verifyError !== null || tls.nameMismatch))
    return (
      'TLS fails: ' +
      `${tls.reason ?? tls.verifyError ?? (tls.nameMismatch ? 'the certificate is for another name' : tls.state)}`
    );
  const speak = stage('speak');
  if (speak?.state === 'dribble') return 'it sends a reply that never ends, so it is probably not Redis';
  if (speak?.state === 'closed' || speak?.state === 'reset') return 'it closes the connection without an answer';
  if (speak !== undefined && speak.state !== 'resp')
    return speak.state === 'other' ? 'no Redis speaks there' : 'it does not answer';
  const withheld = withheldBecause(endpoint, target);
  if (withheld !== null) return withheld;
  const auth = stage('auth');
  if (auth?.outcome === 'missing') return 'it needs a password, and none is given';
  if (auth?.outcome === 'rejected') return 'it rejects the login';
  return speak?.reply && speak.error !== null && speak.error !== 'NOAUTH' ? speak.reply : 'it stopped answering';
}
