import { detailOf } from '../../../common/errors/errors.ts';
import { signalWithin } from '../../../common/time/deadline.ts';
import { until } from '../../../common/time/wait.ts';
import { probeErrors } from '../../../diagnose/sources/probes/errors.ts';
import { openServer } from '../../../diagnose/sources/probes/open-server.ts';
import { parseInfo, RedisError } from '../../../redis/index.ts';
import type { Position } from '../../../redis/replication/index.ts';
import type { Endpoint, Target } from '../../../redis/target/index.ts';
import { isUnlinked, positionIn } from './ask-offset.ts';

const askMs = 2000;
/** From the stop until the last write has to be read. */
const readMs = 5000;
/** Without an offset to wait for, what is on its way still gets this time to arrive. */
const graceMs = 1000;

/** How far a follower is. It keeps reading, and connects again, while it stops. */
export interface StreamState {
  /** To the stream of the present primary, also through a replica. */
  isConnected: boolean;
  /**
   * The server has announced a shutdown. How the connection ended proves nothing: a proxy can close it with FIN, and a
   * server that exits with unread input resets it.
   */
  isShutDown: boolean;
  received: Position | null;
  /** The latest position that the server has reported while it was followed. */
  reported: Position | null;
  /** When it was last asked for that, in Unix milliseconds. */
  reportedAt: number;
  /** How often it had to begin again after a gap. */
  gaps: number;
}

/** Why a stopped archive couldn't compare its offset with the server's. */
export type UncheckedReason = 'no-answer' | 'no-offset';

export type StopAccount = { server: string } & (
  | /** All is there once `offset` is stored. With `unchecked`, the server may have written more. */
  { is: 'read'; offset: number; unchecked: UncheckedReason | null }
  /** The server runs, and the archive didn't get back to where it had lost the stream. */
  | { is: 'disconnected' }
  /** The server doesn't answer, and nothing shows that it has stopped. */
  | { is: 'silent' }
  /** The server is a replica that has lost its primary. */
  | { is: 'unlinked' }
);

type Answer = (Position & { isUnlinked?: boolean }) | UncheckedReason;

/**
 * Reads up to the primary's present offset, and returns what has to be stored for a complete archive. `findPrimary`
 * asks the group again: a primary that was just replaced would answer as if nothing was missing.
 */
export async function catchUp(
  state: () => StreamState,
  findPrimary: () => Promise<Endpoint>,
  target: Target,
  signal: AbortSignal,
): Promise<StopAccount> {
  const [{ gaps }, stoppedAt] = [state(), Date.now()];
  const endpoint = await findPrimary();
  const [first, began] = [state(), performance.now()];
  const wait = (check: () => boolean, ms: number) => until(check, began + ms - performance.now(), {});
  const server = endpoint.subject;
  const hasGap = () => state().gaps > gaps;
  let answer = await ask(endpoint, target, signal);
  if (answer === 'no-offset' && !first.isConnected) await wait(() => state().isConnected, readMs);
  if (typeof answer === 'string') {
    await until(() => !state().isConnected, graceMs, {});
    // A server that is stopped together with the archive has closed the stream.
    if (answer === 'no-offset' && !state().isConnected) answer = await ask(endpoint, target, signal);
  }
  // A server that has no free connection still answers on the follower's own.
  if (typeof answer === 'string' && state().isConnected && state().reportedAt > stoppedAt)
    answer = state().reported ?? answer;
  const wanted = typeof answer === 'string' ? state().reported : answer;
  const isInHistory = () => state().received?.replicationId === wanted?.replicationId;
  const isRead = () => wanted === null || (isInHistory() && (state().received?.offset ?? 0) >= wanted.offset);
  await wait(() => isRead() || hasGap() || (answer === 'no-answer' && !state().isConnected), readMs);
  if (answer === 'no-answer') await wait(() => state().isShutDown || !state().isConnected, readMs);
  if (answer === 'no-answer' && !state().isShutDown) return { server, is: 'silent' };
  const isLost = typeof answer === 'string' ? answer === 'no-offset' && !state().isConnected : !isInHistory();
  if (isLost || hasGap()) return { server, is: 'disconnected' };
  if (typeof answer !== 'string' && answer.isUnlinked) return { server, is: 'unlinked' };
  const offset = isInHistory() ? (wanted?.offset ?? 0) : 0;
  return { server, is: 'read', offset, unchecked: typeof answer === 'string' ? answer : null };
}

/** `no-offset`: the server runs, but refuses the question, or keeps no history. */
async function ask(endpoint: Endpoint, target: Target, stop: AbortSignal): Promise<Answer> {
  const signal = signalWithin(askMs, stop);
  try {
    const { connection } = await openServer(endpoint, target, signal);
    const reply = await connection
      .call(['INFO', 'replication'], { timeoutMs: askMs, signal })
      .finally(() => connection.close());
    if (reply instanceof RedisError && reply.code === 'BUSY') return 'no-answer';
    const info = parseInfo(reply);
    const position = positionIn(info);
    return position === null ? 'no-offset' : { ...position, isUnlinked: isUnlinked(info) };
  } catch (error) {
    return detailOf(error, probeErrors.table.unusable)?.needsCredentials ? 'no-offset' : 'no-answer';
  }
}
