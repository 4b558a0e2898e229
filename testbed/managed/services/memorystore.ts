import { type Imitation, words } from '../imitation.ts';

/** Memorystore for Redis, with the longer of its two lists of blocked commands: newer versions have parts of CLIENT. */
export const memorystore: Imitation = {
  title: 'Memorystore',
  sources: {
    info: 'none found',
    commands: '[Google](https://cloud.google.com/memorystore/docs/redis/product-constraints)',
    errors: '[redis_exporter#315](https://github.com/oliver006/redis_exporter/issues/315)',
  },
  guessed: '`INFO` is that of Redis, and replication is blocked',
  missing: words(`
    acl bgrewriteaof bgsave client cluster command config debug lastsave migrate monitor object psync replicaof save
    shutdown slaveof sync`),
  refusal: ([command], args) =>
    `ERR unknown command \`${command}\`, with args beginning with: ${args.map((arg) => `\`${arg}\`, `).join('')}`,
  config: { maxmemory: '1gb', 'maxmemory-policy': 'volatile-lru' },
};
