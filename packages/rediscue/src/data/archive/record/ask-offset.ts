import { setTimeout as sleep } from 'node:timers/promises';
import { openServer } from '../../../diagnose/sources/probes/open-server.ts';
import { nameOfArchive } from '../../../diagnose/sources/probes/server/own-traces.ts';
import { hasKeyspaceSection, parseInfo, parseKeyspace, RedisError } from '../../../redis/index.ts';
import type { Position } from '../../../redis/replication/index.ts';
import type { Endpoint, Target } from '../../../redis/target/index.ts';
import type { KeyCounts } from '../format/key-counts.ts';
import type { OffsetHistory } from './offset-history.ts';

/**
 * How exactly times are known where the archive is held back. Each answer costs the server a few hundredths of a
 * millisecond.
 */
const askEveryMs = 250;
const countEveryMs = 1000;
const retryMs = 2000;
const answerMs = 5000;

/** The position of a server in its history; null if it keeps none, or the account may not ask. */
export function positionIn(info: ReadonlyMap<string, string> | undefined): Position | null {
  const [replicationId, offset] = [info?.get('master_replid'), info?.get('master_repl_offset')];
  return info?.get('repl_backlog_active') === '1' && replicationId !== undefined && offset !== undefined
    ? { replicationId, offset: Number(offset) }
    : null;
}

/** The offset of such a replica says nothing about what its primary has written. */
export const isUnlinked = (info: ReadonlyMap<string, string> | undefined): boolean =>
  info?.get('master_link_status') === 'down';

export interface OffsetRequest {
  endpoint: Endpoint;
  target: Target;
  replicationId: string;
  history: OffsetHistory;
  keys: KeyCounts;
  /** Since when the archive is late: the server shows it to others. */
  lateSince: () => number | null;
  /** Gets each answer. `isWhole`: it has all sections. */
  onInfo: (info: ReadonlyMap<string, string>, isWhole: boolean) => void;
  signal: AbortSignal;
}

/**
 * Asks a server for its own offset until the signal, through a connection beside the stream. Ends where the account may
 * not ask.
 */
export async function askOffset({
  endpoint,
  target,
  replicationId,
  history,
  keys,
  lateSince,
  onInfo,
  signal,
}: OffsetRequest): Promise<void> {
  while (!signal.aborted) {
    const opened = await openServer(endpoint, target, signal).catch(() => null);
    let shownName = '';
    let countedAt = 0;
    try {
      while (opened !== null) {
        const askedAt = Date.now();
        const isCounted = askedAt - countedAt >= countEveryMs;
        // One answer with both parts says at which offset there were so many keys.
        const command = isCounted ? ['INFO'] : ['INFO', 'replication'];
        const reply = await opened.connection.call(command, { timeoutMs: answerMs, signal });
        // A slow script ends some time.
        if (reply instanceof RedisError && reply.code === 'BUSY') break;
        const info = parseInfo(reply);
        const position = positionIn(info);
        if (info === undefined) return;
        // After a failover another history has begun, which is followed by another connection.
        if (position?.replicationId === replicationId && !isUnlinked(info)) {
          const { offset } = position;
          history.add(offset, askedAt, Date.now());
          // An empty server lists no database. Without the section, the number is unknown.
          if (isCounted && hasKeyspaceSection(reply))
            keys.add({ offset, at: askedAt, keys: parseKeyspace(info).reduce((sum, each) => sum + each.keys, 0) });
        }
        if (isCounted) countedAt = askedAt;
        onInfo(info, isCounted);
        const name = nameOfArchive(lateSince());
        // An account that may not set it is refused, which does no harm.
        if (name !== shownName)
          await opened.connection.call(['CLIENT', 'SETNAME', name], { timeoutMs: answerMs, signal });
        shownName = name;
        await sleep(askEveryMs, undefined, { signal });
      }
    } catch {
      // The follower reports a server that is gone.
    } finally {
      opened?.connection.close();
    }
    await sleep(retryMs, undefined, { signal }).catch(() => undefined);
  }
}
