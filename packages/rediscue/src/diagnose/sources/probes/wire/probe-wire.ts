import type { Socket } from 'node:net';
import { accessPart } from '../../../../facts/diagnosis/not-checked.ts';
import type { SpeakFact } from '../../../../facts/index.ts';
import { ConnectionLost } from '../../../../redis/index.ts';
import { type Endpoint, reachedPort, type Target } from '../../../../redis/target/index.ts';
import { withFreshToken } from '../../tokens/renew.ts';
import { ProbeContext } from '../context.ts';
import { whyFarAddress, whyNotMonitored } from '../identity/announced.ts';
import type { Ask } from '../identity/ask.ts';
import type { ReachedServer, WireProbe } from '../interface.ts';
import { withheldLogin } from './auth.ts';
import { connect, localAddressTowards } from './connect.ts';
import { entitled, withheldBecause } from './entitled.ts';
import { alertOf, reasonOf } from './handshake.ts';
import { connectionOn } from './login.ts';
import { peerOf } from './open.ts';
import type { OwnTls } from './own-files.ts';
import { sendPing } from './ping.ts';
import { resolveHost, standIn } from './resolve.ts';
import { isOpen, startSession } from './session.ts';
import { type Stage, stageOf } from './stage.ts';
import { secure } from './tls.ts';

const nothing: ReachedServer = {
  connection: null,
  adminConnection: null,
  speaks: 'nothing',
  remoteAddress: null,
  localAddress: null,
};

/** Connects as the application does, and stops where its client would. Each stage records one fact. */
export const probeWire: WireProbe = async (endpoint, declared, context) => {
  const target = entitled(endpoint, await withFreshToken(declared, context.signal));
  const ask = askerFor(declared, context.signal);
  const far = await whyFarAddress(endpoint, declared, ask);
  const { socket: plain, rttMs, remoteAddress, localAddress } = await reach(endpoint, target, context);
  if (far !== null) {
    plain?.destroy();
    return elsewhere(far, endpoint, target, context);
  }
  if (!plain) return { ...nothing, remoteAddress, localAddress };
  const addresses = { remoteAddress, localAddress: plain.localAddress ?? null };
  const stage = stageOf(endpoint, target, context, peerOf(endpoint, remoteAddress ?? ''), rttMs);
  const { socket, own, isTrusted } = await encrypt(plain, stage);
  if (!socket) return { ...nothing, ...addresses };
  const spoken = await speakOn(socket, own !== null, stage);
  if (spoken?.state !== 'resp') {
    socket.destroy();
    return { ...nothing, ...addresses };
  }
  const other = isOpen(spoken) ? await whyNotMonitored(endpoint, declared, ask) : null;
  if (other !== null) {
    socket.destroy();
    return elsewhere(other, endpoint, target, context);
  }
  const tick = context.clock.tick();
  const withheld = withheldBecause(endpoint, declared);
  if (withheld !== null) {
    socket.destroy();
    const fact = withheldLogin(isOpen(spoken) && target.fact.kind !== 'sentinel' && !declared.isOfStoppedStack);
    stage.record('auth', fact, tick);
    if (fact.outcome === 'withheld') context.skip(accessPart(target.fact.name, 'with its password'), withheld);
    return { ...nothing, ...addresses, speaks: 'data' };
  }
  const connection = connectionOn(socket, stage, own);
  socket.resume();
  try {
    return { ...addresses, ...(await startSession(connection, spoken, { own, isTrusted }, stage)) };
  } catch (error) {
    connection.close();
    if (!(error instanceof ConnectionLost)) throw error;
    // It answered once and then stopped answering. The missing facts would not show that.
    if (error.kind === 'timed-out' && !context.signal.aborted) stage.record('ping', { rttMs: [], lost: 1 }, tick);
    return { ...nothing, ...addresses };
  }
};

function elsewhere(why: string, { subject }: Endpoint, { fact }: Target, context: ProbeContext): ReachedServer {
  const connected = context.get('connect', subject, fact.name);
  if (connected) connected.whyElsewhere = why;
  context.skip(subject, why);
  return nothing;
}

const askMs = 5000;

/** For questions about a server's identity. They leave no facts. */
export function askerFor(target: Target, signal: AbortSignal): Ask {
  return async (endpoint, ...commands) => {
    const options = { budgetMs: askMs, windowMs: 0, write: false, onlyConnects: true, project: '.', environment: {} };
    const context = new ProbeContext(options, signal);
    const { connection, adminConnection, remoteAddress } = await probeWire(endpoint, target, context);
    const usable = adminConnection ?? connection;
    const connected = context.get('connect', endpoint.subject, target.fact.name);
    const isRefused =
      connected?.used === null && connected.attempts.some(({ state }) => /^(refused|no-socket)$/.test(state));
    const about = { ownAddress: usable?.ownAddress ?? null, remoteHost: remoteAddress, isRefused };
    try {
      return { ...about, replies: (await usable?.pipeline(commands, { timeoutMs: askMs, signal })) ?? [] };
    } catch (error) {
      if (error instanceof ConnectionLost) return { ...about, replies: [] };
      throw error;
    } finally {
      connection?.close();
      adminConnection?.close();
    }
  };
}

interface OpenSocket {
  socket: Socket | null;
  rttMs: number;
  remoteAddress: string | null;
  localAddress: string | null;
}

async function reach(endpoint: Endpoint, target: Target, context: ProbeContext): Promise<OpenSocket> {
  const { clock, signal } = context;
  const record = stageOf(endpoint, target, context, peerOf(endpoint, ''), 0).record;
  const limit = (ms: number) => context.exactly(ms);
  let tick = clock.tick();
  // The name server often runs on this machine, and is as slow as it is.
  const resolve = () => resolveHost(endpoint.host, (ms) => context.limit(ms), signal);
  const resolved = endpoint.path === null ? (standIn(endpoint) ?? (await resolve())) : null;
  if (resolved) record('resolve', resolved, tick);
  if (resolved && resolved.addresses.length === 0)
    return { socket: null, rttMs: 0, remoteAddress: null, localAddress: null };
  tick = clock.tick();
  const { fact, socket, rttMs } = await connect(endpoint, resolved?.addresses ?? [], { limit, signal, clock });
  record('connect', fact, tick);
  if (endpoint.path !== null) return { socket, rttMs, remoteAddress: null, localAddress: null };
  const remoteAddress = fact.used ?? fact.attempts[0]?.address ?? null;
  const localAddress =
    socket || remoteAddress === null
      ? null
      : await localAddressTowards(remoteAddress, reachedPort(endpoint), limit(100));
  return { socket, rttMs, remoteAddress, localAddress };
}

/** Starts TLS if the target requires it. With TLS 1.3 a refusal only arrives with the first answer: see `speakOn`. */
async function encrypt(
  socket: Socket,
  stage: Stage,
): Promise<{ socket: Socket | null; own: OwnTls | null; isTrusted: boolean }> {
  if (!stage.target.fact.tls) return { socket, own: null, isTrusted: true };
  const tick = stage.context.clock.tick();
  const secured = await secure(socket, stage);
  stage.record('tls', secured.fact, tick);
  if (secured.speak) stage.record('speak', secured.speak, tick);
  return { socket: secured.socket, own: secured.own, isTrusted: secured.accepted };
}

async function speakOn(socket: Socket, isTls: boolean, stage: Stage): Promise<SpeakFact | null> {
  const tick = stage.context.clock.tick();
  const spoken = await sendPing(socket, isTls, stage);
  if (spoken.fact.state === 'resp') stage.rttMs = Math.max(stage.rttMs, stage.context.clock.tick() - tick);
  const alert = alertOf(spoken.error);
  if (isTls && alert !== null) {
    // The server completed the handshake but refuses now, so the earlier fact was wrong.
    const tls = stage.context.get('tls', stage.endpoint.subject, stage.target.fact.name);
    if (tls)
      Object.assign(tls, {
        state: 'failed',
        alert,
        code: codeOf(spoken.error),
        reason: reasonOf(spoken.error),
        clientCertificateAsked: alert === 116 || tls.clientCertificateAsked,
      });
    return null;
  }
  if (spoken.tls) stage.record('tls', spoken.tls, tick);
  stage.record('speak', spoken.fact, tick);
  return spoken.fact;
}

const codeOf = (error: Error | null): string | null => (error as NodeJS.ErrnoException | null)?.code ?? null;
