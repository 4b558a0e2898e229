import { type Reply, text } from '../resp.ts';
import { clip, numberOf } from './shape.ts';

export interface ClusterNode {
  id: string;
  /** Empty when the node does not know its own address yet (`:7000`), or none is known (`noaddr`). */
  host: string;
  port: number;
  busPort: number | null;
  hostname: string | null;
  role: 'primary' | 'replica';
  primaryId: string | null;
  myself: boolean;
  /** Beside role and myself: `fail?`, `fail`, `handshake`, `noaddr`, `nofailover`. */
  flags: string[];
  linkState: string;
  /** The last ping to it has no answer: for seconds, or while it counts as failed. */
  isAwaited?: true;
  /** Number of slots that it owns. */
  slots: number;
  /** First and last slot of each range of them. */
  ranges: [number, number][];
  /** Slots that are on their way to or from the node `peerId`. A node shows only its own. */
  open?: { slot: number; way: 'migrating' | 'importing'; peerId: string }[];
}

/** The size that Redis Cluster is made for. */
export const maxClusterNodes = 1000;

/**
 * CLUSTER NODES: one line a node. The address has grown from `ip:port` over `ip:port@bus` to
 * `ip:port@bus,host,shard-id=…`.
 */
export function parseClusterNodes(reply: Reply): ClusterNode[] | undefined {
  const whole = text(reply);
  if (whole === undefined) return undefined;
  const lines = linesOf(whole);
  const lastPongAt = lastPongIn(lines);
  const nodes = lines.flatMap((words) => parseLine(words, lastPongAt) ?? []);
  return nodes.length > 0 ? nodes : undefined;
}

/** From a node's own line of CLUSTER NODES. A replica shows the epoch of its primary. */
export function parseOwnEpoch(reply: Reply): { role: ClusterNode['role']; epoch: number } | undefined {
  const words = /^\S+ \S+ myself,.*/m.exec(text(reply) ?? '')?.[0].split(' ') ?? [];
  const [role, epoch] = [parseLine(words, 0)?.role, numberOf(words[6])];
  return role === undefined || epoch === undefined ? undefined : { role, epoch };
}

/** From a replica's CLUSTER NODES: for how long its primary has left a ping unanswered, at least. */
export function parsePrimarySilence(reply: Reply): number {
  const lines = linesOf(text(reply) ?? '');
  const primaryId = lines.find((words) => words[2]?.startsWith('myself,'))?.[3];
  const pingAt = numberOf(lines.find(([id]) => id === primaryId)?.[4]);
  return pingAt ? Math.max(0, lastPongIn(lines) - pingAt) : 0;
}

const linesOf = (whole: string): string[][] => whole.split('\n', maxClusterNodes).map((line) => line.trim().split(' '));

/** The reply has no time of its own, but a node hears from some other every second. */
const lastPongIn = (lines: readonly string[][]): number => Math.max(...lines.map((words) => numberOf(words[5]) ?? 0));

const overdueMs = 5000;

function parseLine(words: readonly string[], lastPongAt: number): ClusterNode | undefined {
  const [id, where, flagList, primary, pingSent, , , linkState, ...slots] = words;
  if (!id || !/^[0-9a-f]{40}$/.test(id) || where === undefined || flagList === undefined) return undefined;
  const [address = '', ...extras] = where.split(',');
  const parts = /^(.*):(\d{1,5})(?:@(\d{1,5}))?$/.exec(address);
  if (parts === null) return undefined;
  const flags = flagList.split(',').map((flag) => clip(flag, 32));
  const hostname = extras[0];
  const ranges = rangesIn(slots);
  const open = openIn(slots);
  const pingAt = numberOf(pingSent) ?? 0;
  const isAwaited = pingAt > 0 && (flags.includes('fail') || lastPongAt - pingAt > overdueMs);
  return {
    id,
    host: clip((parts[1] ?? '').replace(/^\[(.*)\]$/, '$1'), 256),
    port: Number(parts[2]),
    busPort: parts[3] === undefined ? null : Number(parts[3]),
    // Without a host name the place is empty, and later parts have a name: `,,shard-id=…`.
    hostname: hostname && !hostname.includes('=') ? clip(hostname, 256) : null,
    role: flags.includes('slave') || flags.includes('replica') ? 'replica' : 'primary',
    primaryId: primary && /^[0-9a-f]{40}$/.test(primary) ? primary : null,
    myself: flags.includes('myself'),
    flags: flags.filter((flag) => !['myself', 'master', 'primary', 'slave', 'replica', 'noflags', ''].includes(flag)),
    linkState: clip(linkState ?? 'unknown', 32),
    ...(isAwaited && { isAwaited }),
    slots: Math.min(
      ranges.reduce((sum, [first, last]) => sum + last - first + 1, 0),
      16384,
    ),
    ranges,
    ...(open.length > 0 && { open }),
  };
}

/** `0-5460`, `7`; slots in motion (`[93-<-id]`) are counted where they still are. */
const rangesIn = (words: readonly string[]): [number, number][] =>
  words.flatMap((word): [number, number][] => {
    const [, first, last] = /^(\d{1,5})(?:-(\d{1,5}))?$/.exec(word) ?? [];
    const from = numberOf(first);
    const to = numberOf(last ?? first);
    return from !== undefined && to !== undefined && to >= from && to < 16384 ? [[from, to]] : [];
  });

/** `[93->-id]` and `[93-<-id]`. */
const openIn = (words: readonly string[]): NonNullable<ClusterNode['open']> =>
  words.flatMap((word) => {
    const [, slot, arrow, peerId] = /^\[(\d{1,5})-([<>])-([0-9a-f]{40})\]$/.exec(word) ?? [];
    return peerId === undefined ? [] : [{ slot: Number(slot), way: arrow === '>' ? 'migrating' : 'importing', peerId }];
  });
