import { type Imitation, unknownCommand, words } from '../imitation.ts';
import { elasticache } from './elasticache.ts';
import { serverless } from './elasticache-serverless.ts';

/** Always a cluster. This one has one shard, with a replica. */
export const memorydb: Imitation = {
  title: 'MemoryDB',
  sources: {
    info: 'its first lines, in [redis-jdbc-driver#7](https://github.com/DataGrip/redis-jdbc-driver/issues/7)',
    commands: '[AWS](https://docs.aws.amazon.com/memorydb/latest/devguide/restrictedcommands.html)',
    errors: 'none found',
  },
  guessed: 'the rest of `INFO` and the errors are those of ElastiCache',
  missing: words(`
    acl|deluser acl|load acl|save acl|setuser bgrewriteaof bgsave cluster|addslots cluster|delslots cluster|setslot
    config debug migrate module psync replicaof save shutdown slaveof sync`),
  refusal: unknownCommand,
  isCluster: true,
  config: { maxmemory: '1gb' },
  info: (situation) => {
    const sections = elasticache.info?.(situation);
    return {
      ...sections,
      Server: { ...sections?.Server, os: 'Amazon MemoryDB' },
      Replication: serverless.info?.(situation).Replication ?? {},
    };
  },
  replies: (situation) => serverless.replies?.(situation) ?? {},
};
