import {
  type Command,
  numberOf,
  parseClusterNodes,
  parseInfo,
  parseKeyspace,
  parseSentinelAddress,
  parseSentinelPrimaries,
  RedisError,
  type Reply,
  slotCount,
  text,
} from '../../redis/index.ts';
import type { ClusterTable } from '../decide/cluster.ts';
import type { Replication } from '../decide/view.ts';
import type { Slots } from '../held/loss.ts';
import { primaryName } from '../stack.ts';
import { readTable } from './cluster-table.ts';

export interface NodeAnswer {
  isLoading: boolean;
  /** How many keys it has loaded, and how many of them expire. */
  keys: number;
  expiring: number;
  /** The size of its append-only file, as it counts it; null if it writes none. */
  appendOnly: { bytes: number } | null;
  /** It writes a snapshot or a new append-only file, or is about to. */
  isSaving: boolean;
  /** The slots that it serves as a primary; without a cluster all of them. */
  serves: readonly Slots[];
  replication: Replication | null;
  /** Null when it is in no cluster. */
  table: ClusterTable | null;
}

/** A server that is loading its data answers INFO. PING then returns an error. */
export const nodeQuestions: readonly Command[] = [
  ['INFO', 'replication'],
  ['PING'],
  ['INFO', 'keyspace'],
  ['INFO', 'persistence'],
];

export function readNode(replies: readonly Reply[]): NodeAnswer | null {
  const [info = null, ping = null, keyspace = null, persistence = null, ...table] = replies;
  const fields = parseInfo(info);
  if (fields === undefined) return null;
  const databases = parseKeyspace(parseInfo(keyspace) ?? new Map());
  const disk = parseInfo(persistence);
  const isOn = (name: string) => disk?.get(name) === '1';
  return {
    appendOnly: isOn('aof_enabled') ? { bytes: numberOf(disk?.get('aof_current_size')) ?? 0 } : null,
    isSaving: ['aof_rewrite_in_progress', 'aof_rewrite_scheduled', 'rdb_bgsave_in_progress'].some(isOn),
    isLoading: ping instanceof RedisError && ping.code === 'LOADING',
    keys: databases.reduce((sum, { keys }) => sum + keys, 0),
    expiring: databases.reduce((sum, { expires }) => sum + expires, 0),
    serves: fields.get('role') === 'master' ? slotsOfPrimary(table) : [],
    replication: replicationOf(fields),
    table: readTable(table),
  };
}

/** Without a cluster there is no table, and a primary serves all slots. */
const slotsOfPrimary = ([nodes]: readonly Reply[]): readonly Slots[] =>
  nodes === undefined ? [[0, slotCount - 1]] : (parseClusterNodes(nodes)?.find(({ myself }) => myself)?.ranges ?? []);

function replicationOf(fields: ReadonlyMap<string, string>): Replication | null {
  const count = (name: string) => numberOf(fields.get(name)) ?? 0;
  // The second ID belongs to the primary whose data was taken over. It is forty zeros when there was none.
  const history = ['master_replid', 'master_replid2']
    .flatMap((name) => fields.get(name) ?? [])
    .filter((id) => !/^0*$/.test(id));
  if (fields.get('role') === 'master') {
    const replicas = [...fields].filter(
      ([name, value]) => /^slave\d+$/.test(name) && value.includes('state=online'),
    ).length;
    // Without min-replicas-to-write, the number of good replicas is missing.
    return {
      role: 'primary',
      history,
      offset: count('master_repl_offset'),
      goodReplicas: numberOf(fields.get('min_slaves_good_slaves')) ?? replicas,
    };
  }
  if (fields.get('role') !== 'slave') return null;
  return {
    role: 'replica',
    history,
    offset: count('slave_repl_offset'),
    of: count('master_port'),
    isLinked: fields.get('master_link_status') === 'up',
    isCopying: fields.get('master_sync_in_progress') === '1',
  };
}

/** Sentinels ask a primary every second, at most 100 ms late. Source: sentinel.c, `sentinelSendPeriodicCommands`. */
const overdueMs = 1350;

export interface SentinelAnswer {
  id: string;
  /** The port that it gives clients that ask for the primary. */
  port: number;
  epoch: number;
  isFailingOver: boolean;
  /** The primary has not answered its last question over the network. */
  isInDoubt: boolean;
  /** The number of other Sentinels that it knows. */
  others: number;
}

export const sentinelQuestions: readonly Command[] = [
  ['SENTINEL', 'MYID'],
  ['SENTINEL', 'MASTERS'],
  ['SENTINEL', 'GET-MASTER-ADDR-BY-NAME', primaryName],
];

export function readSentinel([id = null, primaries = null, address = null]: readonly Reply[]): SentinelAnswer | null {
  const primary = parseSentinelPrimaries(primaries)?.find(({ name }) => name === primaryName);
  const at = parseSentinelAddress(address);
  if (primary === undefined || at == null) return null;
  const { configEpoch, flags, otherSentinels, lastOkPingMs } = primary;
  return {
    id: text(id) ?? '',
    port: at.port,
    epoch: configEpoch,
    isFailingOver: flags.includes('failover_in_progress'),
    isInDoubt: (lastOkPingMs ?? 0) > overdueMs,
    others: otherSentinels,
  };
}
