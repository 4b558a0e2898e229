import type { Socket } from 'node:net';
import type { TLSSocket } from 'node:tls';
import type { SpeakFact, TlsFact } from '../../../../facts/index.ts';
import { noTlsFiles } from '../../../../redis/target/index.ts';
import { judgeCertificate } from './certificate.ts';
import { askGreeting, askPlain, isPostgres, unasked } from './counter-check.ts';
import type { SocketResponse } from './exchange.ts';
import { alertOf, handshake, reasonOf } from './handshake.ts';
import { type OwnTls, readOwnTls } from './own-files.ts';
import { isRedisReply, spokenOf } from './ping.ts';
import { protocolOf } from './protocols.ts';
import { sniffHandshake } from './sniff.ts';
import { pause, type Stage } from './stage.ts';

export interface TlsResult {
  fact: TlsFact;
  /** The encrypted socket, if the handshake succeeded. */
  socket: TLSSocket | null;
  /** The application's own client would trust this server. Only then may it get a password. */
  accepted: boolean;
  own: OwnTls | null;
  /** The protocol that the port speaks instead, if a plain-text attempt revealed it. */
  speak: SpeakFact | null;
}

/** The handshake that the target requires, with the application's own files. If it fails, finds out why. */
export async function secure(socket: Socket, stage: Stage): Promise<TlsResult> {
  const { context, target, endpoint } = stage;
  const files = target.tls ?? noTlsFiles;
  const serverName = files.serverName ?? endpoint.host;
  const base: TlsFact = { ...unasked, asked: true };
  const nothing = { socket: null, accepted: false, own: null, speak: null };
  const own = await readOwnTls(files);
  if (!('context' in own)) {
    socket.destroy();
    return {
      ...nothing,
      fact: { ...base, state: 'failed', code: 'OWN_FILE', reason: own.reason, ownFileProblem: own },
    };
  }
  const stop = new AbortController();
  const signal = AbortSignal.any([context.signal, stop.signal]);
  const timeoutMs = stage.deadline(2);
  const shaking = handshake(socket, serverName, { secureContext: own.context }, timeoutMs, signal);
  // Redis without TLS takes a ClientHello for an incomplete command, and stays silent. So plain text is tried before
  // time is over.
  const plain = Promise.race([shaking, pause(stage.hedgeMs + stage.rttMs, signal)]).then(async (early) => {
    if (early) return undefined;
    const heard = await askPlain(stage.peer, Math.max(1, timeoutMs - stage.hedgeMs - stage.rttMs), signal);
    if (heard && (heard.end === 'reply' || (heard.end === 'not-resp' && protocolOf(heard.bytes) !== 'tls')))
      stop.abort();
    return heard;
  });
  const shaken = await shaking;
  if (shaken.socket) {
    stop.abort();
    const judged = judgeCertificate(shaken.socket, serverName, files, own.isAuthority);
    const { accepted, ...seen } = judged;
    const fact: TlsFact = {
      ...base,
      ...seen,
      state: 'ok',
      protocol: shaken.socket.getProtocol(),
      cipher: shaken.socket.getCipher()?.name ?? null,
    };
    return { fact, socket: shaken.socket, accepted, own, speak: null };
  }
  const alert = alertOf(shaken.error);
  const failed: TlsFact = {
    ...base,
    state: shaken.end === 'ok' ? 'failed' : shaken.end,
    alert,
    code: shaken.error?.code ?? null,
    reason: reasonOf(shaken.error),
  };
  if (alert !== null) {
    const asked = own.hasClientCertificate
      ? null
      : await sniffHandshake(stage.peer, serverName, own.context, stage.deadline(2), context.signal);
    return { ...nothing, own, fact: { ...failed, clientCertificateAsked: asked } };
  }
  const heard = (await plain) ?? (await askPlain(stage.peer, stage.deadline(1), context.signal));
  return { ...nothing, own, ...(await explained(failed, heard, stage)) };
}

/** Uses a plain-text response to explain why TLS failed on a port. */
async function explained(
  failed: TlsFact,
  heard: SocketResponse | undefined,
  stage: Stage,
): Promise<{ fact: TlsFact; speak: SpeakFact | null }> {
  const plainAnswer = plainAnswerOf(heard);
  const fact: TlsFact = { ...failed, plainAnswer };
  if (plainAnswer === 'resp' || plainAnswer === 'tls-alert') return { fact, speak: null };
  if (plainAnswer === 'silent')
    return { fact, speak: failed.state === 'silent' && heard ? spokenOf(heard).fact : null };
  if (plainAnswer === 'closed') {
    const ms = stage.deadline(1);
    const [postgres, greeting] = await Promise.all([
      isPostgres(stage.peer, ms, stage.context.signal),
      askGreeting(stage.peer, Math.min(ms, stage.hedgeMs * 2), stage.context.signal),
    ]);
    if (greeting && greeting.bytes.length > 0) {
      const answer = plainAnswerOf(greeting);
      return { fact: { ...failed, plainAnswer: answer }, speak: answer === 'other' ? spokenOf(greeting).fact : null };
    }
    if (postgres)
      return {
        fact: { ...failed, plainAnswer: 'other' },
        speak: { state: 'other', reply: null, error: null, protocol: 'postgresql', firstBytes: null },
      };
    return { fact, speak: null };
  }
  return { fact, speak: heard ? spokenOf(heard).fact : null };
}

function plainAnswerOf(heard: SocketResponse | undefined): TlsFact['plainAnswer'] {
  if (!heard) return 'closed';
  if (heard.end === 'reply') return isRedisReply(heard.reply) ? 'resp' : 'other';
  if (heard.end === 'silent') return 'silent';
  if (heard.end === 'closed' || heard.end === 'reset') return 'closed';
  return protocolOf(heard.bytes) === 'tls' ? 'tls-alert' : 'other';
}
