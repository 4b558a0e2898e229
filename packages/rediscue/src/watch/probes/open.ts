import { isIP, type Socket } from 'node:net';
import type { TLSSocket } from 'node:tls';
import { isRediscueError } from '../../common/errors/errors.ts';
import { ownTime } from '../../common/time/own-time.ts';
import { noteEntry, whyFarAddress } from '../../diagnose/sources/probes/identity/announced.ts';
import { reachable } from '../../diagnose/sources/probes/open-server.ts';
import { authenticate } from '../../diagnose/sources/probes/wire/auth.ts';
import { judgeCertificate } from '../../diagnose/sources/probes/wire/certificate.ts';
import { connect } from '../../diagnose/sources/probes/wire/connect.ts';
import { entitled, withheldBecause } from '../../diagnose/sources/probes/wire/entitled.ts';
import { alertOf, handshake } from '../../diagnose/sources/probes/wire/handshake.ts';
import { type OwnFileProblem, type OwnTls, readOwnTls } from '../../diagnose/sources/probes/wire/own-files.ts';
import { askerFor } from '../../diagnose/sources/probes/wire/probe-wire.ts';
import { standIn } from '../../diagnose/sources/probes/wire/resolve.ts';
import { pause } from '../../diagnose/sources/probes/wire/stage.ts';
import { type LookupResult, systemLookup } from '../../diagnose/sources/probes/wire/system-lookup.ts';
import { mayNameContainer } from '../../diagnose/targets/containers.ts';
import { type Connection, ConnectionLost, RedisError, text } from '../../redis/index.ts';
import { ReopeningConnection } from '../../redis/reopening-connection.ts';
import { type Credentials, type Endpoint, noTlsFiles, type Target, type TlsFiles } from '../../redis/target/index.ts';
import { type FailureReason, failure, failureOfReply, type ProbeFailure } from './failure.ts';

export interface OpenedConnection {
  connection: Connection;
  /** Until every certificate that the server showed is valid, in ms since 1970; null without TLS. */
  certificateUntil: number | null;
  /** The server refused the admin account. The application's own account works. */
  isAdminRefused: boolean;
}

export interface OpenOptions {
  endpoint: Endpoint;
  target: Target;
  /** Sentinels have credentials of their own, or none. */
  isSentinel: boolean;
  /** False: send no credentials, and only check whether the server answers. */
  logsIn: boolean;
  /** False: send only the application's own credentials. */
  usesAdmin: boolean;
  signal: AbortSignal;
  /** For connecting and logging in, in ms. It gets longer on a path that is slow. */
  limitMs: number;
}

interface OpenSteps extends OpenOptions {
  left(): number;
}

/** Returns the rest of a time limit for others, at least 1 ms. The agent's own delays don't count. */
export function countdown(ms: number): () => number {
  const [until, own] = [performance.now() + ms, ownTime()];
  return () => Math.max(1, until + own() - performance.now());
}

/** Round trips for TLS and a login, and as many again. */
const roundTrips = 10;

/**
 * Opens, encrypts and logs in, as the application's own client would. Credentials go only to servers that they belong
 * to.
 */
export async function openConnection(options: OpenOptions): Promise<OpenedConnection | ProbeFailure> {
  const opened = await openSocket(options);
  if ('reason' in opened) return opened;
  // Not awaited: the time that `lsof` takes isn't the server's.
  noteEntry(options.endpoint).catch(() => undefined);
  const connection = new ReopeningConnection(opened.socket, async () => {
    const again = await openSocket(options);
    return 'reason' in again ? null : again.socket;
  });
  const refused = options.logsIn
    ? await logIn(connection, entitled(options.endpoint, options.target), opened.steps)
    : null;
  if (refused === null || refused === 'admin')
    return { connection, certificateUntil: opened.certificateUntil, isAdminRefused: refused === 'admin' };
  connection.close();
  return refused;
}

/**
 * Queries that are running. The system's resolver can't be cancelled: while a query hangs, no second one starts for the
 * same name.
 */
const running = new Map<string, Promise<LookupResult>>();

/** The addresses of a host. None when there are none, or when the time ran out. */
async function addressesOf(host: string, timeoutMs: number, signal: AbortSignal): Promise<LookupResult> {
  const family = isIP(host.replace(/%.*$/, ''));
  if (family !== 0) return { addresses: [{ address: host, family: family === 6 ? 6 : 4 }], code: null };
  const lookup = running.getOrInsertComputed(host, () => systemLookup(host).finally(() => running.delete(host)));
  const over = new AbortController();
  const late = pause(timeoutMs, AbortSignal.any([signal, over.signal])).then(() => ({
    addresses: [],
    code: 'ETIMEDOUT',
  }));
  const found = await Promise.race([lookup, late]);
  over.abort();
  return found;
}

/** An app in a container can follow the names that its Sentinels announce. Null: that container can't be reached. */
async function routed({ endpoint, target, signal }: OpenOptions): Promise<Endpoint | null> {
  if (endpoint.announcedBy === undefined || !target.containers || !mayNameContainer(target)) return endpoint;
  return reachable(endpoint, target, signal).catch((error: unknown) => {
    if (signal.aborted || isRediscueError(error)) return null;
    throw error;
  });
}

async function openSocket(
  options: OpenOptions,
): Promise<{ socket: Socket; certificateUntil: number | null; steps: OpenSteps } | ProbeFailure> {
  const { signal, limitMs } = options;
  const endpoint = await routed(options);
  if (endpoint === null) return failure('unreachable');
  if ((await whyFarAddress(endpoint, options.target, askerFor(options.target, signal))) !== null)
    return failure('password-withheld');
  const left = countdown(limitMs);
  const target = entitled(endpoint, options.target);
  const found =
    endpoint.path === null ? (standIn(endpoint) ?? (await addressesOf(endpoint.host, left(), signal))) : null;
  if (found?.addresses.length === 0) return failure('name-unknown', found.code);
  const limit = (ms: number) => Math.min(ms, left());
  const clock = { tick: () => performance.now() };
  const { fact, socket, rttMs } = await connect(endpoint, found?.addresses ?? [], { limit, signal, clock });
  if (socket === null) {
    const [attempt] = fact.attempts;
    return failure(connectReasons[attempt?.state ?? ''] ?? 'connect-failed', attempt?.code ?? null);
  }
  const steps: OpenSteps = { ...options, left: countdown(Math.max(left(), roundTrips * rttMs)) };
  const secured = target.fact.tls
    ? await secure(socket, target.tls ?? noTlsFiles, steps)
    : { socket, certificateUntil: null };
  if ('reason' in secured) return secured;
  if (withheldBecause(endpoint, options.target) !== null) {
    secured.socket.destroy();
    return failure('password-withheld');
  }
  return { ...secured, steps };
}

const connectReasons: Readonly<Record<string, FailureReason>> = {
  refused: 'refused',
  unreachable: 'unreachable',
  'timed-out': 'connect-timed-out',
  'no-socket': 'no-socket',
  'not-permitted': 'not-permitted',
};

/** Reading all usual authorities takes longer than a whole probe. */
const known = new Map<string, { at: number; own: Promise<OwnTls | OwnFileProblem> }>();
/** Renewed certificates count after this. */
const keptMs = 60_000;

/** The application's own TLS files, read again once a minute. */
function ownTls(files: TlsFiles): Promise<OwnTls | OwnFileProblem> {
  const key = JSON.stringify(files);
  const found = known.get(key);
  if (found !== undefined && performance.now() - found.at < keptMs) return found.own;
  const own = readOwnTls(files);
  known.set(key, { at: performance.now(), own });
  return own;
}

async function secure(
  socket: Socket,
  files: TlsFiles,
  { endpoint, signal, left }: OpenSteps,
): Promise<{ socket: TLSSocket; certificateUntil: number | null } | ProbeFailure> {
  const own = await ownTls(files);
  if (!('context' in own)) {
    socket.destroy();
    return failure('own-certificate-unusable', own.reason);
  }
  const serverName = files.serverName ?? endpoint.host;
  const shaken = await handshake(socket, serverName, { secureContext: own.context }, left(), signal);
  if (shaken.socket === null)
    return failure(shaken.end === 'silent' ? 'no-answer' : 'tls-failed', shaken.error?.code ?? null);
  const { accepted, verifyError, nameMismatch } = judgeCertificate(shaken.socket, serverName, files, () => false);
  if (accepted) return { socket: shaken.socket, certificateUntil: certificateEnd(shaken.socket) };
  shaken.socket.destroy();
  if (verifyError === 'CERT_HAS_EXPIRED') return failure('certificate-expired', verifyError);
  return verifyError === null && nameMismatch
    ? failure('certificate-for-other-name')
    : failure('certificate-untrusted', verifyError);
}

/** The first end in the chain that the server showed. */
function certificateEnd(socket: TLSSocket): number | null {
  let link: ReturnType<TLSSocket['getPeerCertificate']> | undefined = socket.getPeerCertificate(true);
  let end = Number.POSITIVE_INFINITY;
  for (let depth = 0; link?.valid_to !== undefined && depth < 16; depth += 1) {
    end = Math.min(end, Date.parse(link.valid_to));
    const issuer: typeof link | undefined = (link as { issuerCertificate?: typeof link }).issuerCertificate;
    link = issuer === link ? undefined : issuer;
  }
  return Number.isFinite(end) ? end : null;
}

/** Null when the application can log in; `admin` when it can, and only the admin account was refused. */
async function logIn(connection: Connection, target: Target, steps: OpenSteps): Promise<ProbeFailure | 'admin' | null> {
  try {
    const logins = (await credentialsFor(connection, target, steps)).filter(({ password }) => password !== null);
    if (logins.length === 0) return null;
    // Another program may use the port now: only Redis gets a password. RESET needs no login, and only a
    // Sentinel counts it as an error.
    const reply = await connection.call(['RESET'], { timeoutMs: steps.left(), signal: steps.signal });
    if (!(reply instanceof RedisError) && text(reply) !== 'RESET') return failure('not-redis');
    const refusal = reply instanceof RedisError ? failureOfReply(reply) : null;
    if (refusal?.reason === 'too-many-clients' || refusal?.reason === 'protected-mode') return refusal;
    // The admin's login must not hide that an application without a password is locked out.
    if (logins[0] === target.admin) {
      const answer = await connection.call(['PING'], { timeoutMs: steps.left(), signal: steps.signal });
      if (answer instanceof RedisError && answer.code === 'NOAUTH') return failureOfReply(answer);
    }
    for (const credentials of logins) {
      const { fact, ready } = await authenticate(connection, false, credentials, steps.left, steps.signal);
      if (ready) continue;
      // The application's own login worked, so the server is up.
      if (credentials === target.admin) return fact.outcome === 'rejected' ? 'admin' : null;
      const answer = fact.tries.at(-1)?.reply ?? '';
      const code = /^[A-Z]+/.exec(answer)?.[0] ?? 'ERR';
      if (fact.outcome === 'rejected') return failure('password-rejected', code);
      const refused = failureOfReply({ code, text: answer });
      // A server that still loads its data may answer AUTH with LOADING. INFO then says how far it is.
      return refused?.reason === 'loading' ? null : refused;
    }
    return null;
  } catch (error) {
    if (error instanceof ConnectionLost) return failureOfLoss(error);
    throw error;
  }
}

/**
 * The application's own credentials come first: a server that refuses them is down for the application. The admin's
 * come next, because they may read more. A Sentinel that needs a password, and has none declared, gets the credentials
 * of its servers, as clients do it.
 */
async function credentialsFor(
  connection: Connection,
  target: Target,
  { isSentinel, usesAdmin, left, signal }: OpenSteps,
): Promise<readonly Credentials[]> {
  if (!isSentinel)
    return target.admin === null || !usesAdmin ? [target.credentials] : [target.credentials, target.admin];
  if (target.sentinelCredentials !== null) return [target.sentinelCredentials];
  const reply = await connection.call(['PING'], { timeoutMs: left(), signal });
  return reply instanceof RedisError && reply.code === 'NOAUTH' ? [target.credentials] : [];
}

export function failureOfLoss({ kind, message }: ConnectionLost): ProbeFailure {
  if (kind === 'timed-out') return failure('no-answer');
  if (kind === 'protocol') return failure('not-redis');
  // With TLS 1.3 a refused client certificate shows only at the first read.
  const alert = alertOf(new Error(message));
  return alert === null ? failure('connection-closed') : failure('tls-failed', `alert ${alert}`);
}
