import { type Imitation, unknownCommand, words } from '../imitation.ts';
import { elasticache } from './elasticache.ts';

const host = '127.0.0.1';
const [primaryId, readerId] = ['a'.repeat(40), 'b'.repeat(40)];

/** One virtual shard. INFO has no sizes and no keyspace, and `run_id` is 0 for every cache. */
export const serverless: Imitation = {
  title: 'ElastiCache Serverless',
  sources: {
    info: 'three outputs on GitHub (search for `port=6380,state=online,offset=0,lag=0`)',
    commands: elasticache.sources.commands,
    errors: 'those of ElastiCache',
  },
  guessed: 'the replies to `CLUSTER` and `ROLE`, and `INFO` at the reader endpoint',
  missing: [
    ...elasticache.missing,
    ...words(`
      acl|log client|id client|info client|kill client|list client|no-evict client|pause commandlog fcall function keys
      lastsave latency memory monitor move object psubscribe script|kill slowlog swapdb wait`),
  ],
  refusal: unknownCommand,
  isCluster: true,
  info: ({ port, readerPort, isReader }) => ({
    Server: { redis_version: '7.1', redis_mode: 'cluster', arch_bits: 64, run_id: 0 },
    Replication: isReader
      ? { role: 'slave', master_host: host, master_port: port, master_link_status: 'up' }
      : { role: 'master', connected_slaves: 1, slave0: `ip=${host},port=${readerPort},state=online,offset=0,lag=0` },
    Cluster: { cluster_enabled: 1 },
  }),
  replies: ({ port, readerPort, isReader }) => ({
    role: isReader ? ['slave', host, port, 'connected', 0] : ['master', 0, [[host, String(readerPort), '0']]],
    'cluster|myid': isReader ? readerId : primaryId,
    'cluster|slots': [[0, 16_383, [host, port, primaryId], [host, readerPort, readerId]]],
    'cluster|nodes':
      `${primaryId} ${host}:${port}@0 ${isReader ? '' : 'myself,'}master - 0 0 1 connected 0-16383\n` +
      `${readerId} ${host}:${readerPort}@0 ${isReader ? 'myself,' : ''}slave ${primaryId} 0 0 1 connected\n`,
    'cluster|info': words(
      'state:ok slots_assigned:16384 slots_ok:16384 slots_pfail:0 slots_fail:0 known_nodes:2 size:1',
    )
      .map((field) => `cluster_${field}\r\n`)
      .join(''),
  }),
};
