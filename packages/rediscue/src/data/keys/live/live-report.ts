import type { Target } from '../../../redis/target/index.ts';
import type { LostSlots } from '../../backup/sources/source-group.ts';
import { inspectServers, type KeysReport, type Pace, toReport } from '../index.ts';
import { serverWords } from '../server-words.ts';
import { holdersOf } from './holders.ts';

/** Plain data, so that another process can get it. */
export interface LiveRequest {
  /** The target as it was typed. */
  text: string | undefined;
  target: Target;
  pace: Pace;
  match: string | undefined;
  sample: number | undefined;
  onlyPrimary: boolean;
}

export type OnProgress = (keys: number, of: number) => void;

/** Reports on the keys of running servers. */
export async function liveReport(
  { text, target, pace, match, sample, onlyPrimary }: LiveRequest,
  signal: AbortSignal,
  onProgress: OnProgress,
): Promise<KeysReport> {
  const started = performance.now();
  const lost: LostSlots[] = [];
  const groups = await holdersOf(target, onlyPrimary, signal, (slots) => lost.push(slots));
  const { database, name } = target.fact;
  const inspection = await inspectServers(groups, { pace, match, sample, database, signal, onProgress });
  return toReport({
    ...inspection,
    notChecked: [...lost.map(({ what, why }) => ({ what, why })), ...inspection.notChecked],
    missingSlots: lost.reduce((sum, { count }) => sum + count, 0),
    memory: inspection.isWhole ? inspection.servers : [],
    source: {
      kind: 'server',
      name,
      ...(database !== null && { database }),
      servers: inspection.servers.map((server) => `${server.role} ${server.name}`),
    },
    // The number of keys that match a pattern is unknown.
    total: sample === undefined || match !== undefined ? null : inspection.total,
    serverWords: serverWords(text, target),
    durationMs: performance.now() - started,
  });
}
