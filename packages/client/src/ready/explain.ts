import type { Access, ConnectionSettings, ServerAddress } from '../clients/adapter.ts';
import { TimeOver } from '../common/within.ts';
import { type Code, faultWith } from '../faults/causes.ts';
import type { Fault, Subject } from '../faults/fault.ts';
import { faultOf, withoutAnswer } from '../faults/of-error.ts';
import { Attempt } from './attempt.ts';
import { open } from './connection.ts';
import { NotRedis, ReplyError } from './reply.ts';

export const subjectOf = ({ host, port, path }: ServerAddress): Subject => ({
  name: path ?? `${host.includes(':') ? `[${host}]` : host}:${port}`,
  host,
});

/** The server that a client should use. */
export function subjectFor({ kind, primaryName = 'mymaster', servers }: ConnectionSettings): Subject {
  const [first] = servers;
  if (!first) return { name: 'Redis', host: 'redis' };
  if (kind === 'sentinel') return { name: `the primary \`${primaryName}\``, host: primaryName };
  return subjectOf(first);
}

/** The fault behind a probe's error. If the protocol is unclear, the server is asked in another one. */
export async function explain(error: unknown, server: ServerAddress, access: Access, attempt: Attempt): Promise<Fault> {
  const { step } = attempt;
  const code = await codeOf(error, server, access, attempt);
  return code === null
    ? (faultOf(error, step, subjectOf(server)) ?? faultWith('process/unresponsive', step, subjectOf(server)))
    : faultWith(code, step, subjectOf(server));
}

async function codeOf(
  error: unknown,
  server: ServerAddress,
  access: Access,
  { step, limits }: Attempt,
): Promise<Code | null> {
  const isOver = error instanceof TimeOver;
  if (isOver && step === 'resolve') return withoutAnswer(server);
  if (isOver && step === 'connect') return 'network/filtered';
  const known = faultOf(error, step)?.code;
  const isUnclear = !isOver && (known === undefined || known === 'process/unresponsive');
  if (step === 'tls' && isUnclear) return plainCode(server, access, new Attempt(limits));
  if (step === 'speak' && isUnclear && !(error instanceof NotRedis && !error.isTls))
    return (await speaksTls(server, access, new Attempt(limits))) ? 'tls/server-expects-tls' : null;
  return error instanceof NotRedis ? 'network/not-redis' : null;
}

/** Identifies a server that fails the TLS handshake, as far as plain text allows. It gets no credentials. */
export async function plainCode(server: ServerAddress, { network }: Access, attempt: Attempt): Promise<Code | null> {
  try {
    const connection = await open(server, { tls: null, network }, attempt);
    await connection.send(['PING'], attempt.limitMs).finally(() => connection.close());
    return 'tls/server-is-plaintext';
  } catch (error) {
    if (error instanceof ReplyError) return 'tls/server-is-plaintext';
    return error instanceof NotRedis && !error.isTls ? 'network/not-redis' : null;
  }
}

async function speaksTls(server: ServerAddress, { network }: Access, attempt: Attempt): Promise<boolean> {
  try {
    // Nothing is sent, so the certificate doesn't matter.
    (await open(server, { tls: { rejectUnauthorized: false }, network }, attempt)).close();
    return true;
  } catch (error) {
    return /ALERT/.test(String((error as NodeJS.ErrnoException).code));
  }
}
