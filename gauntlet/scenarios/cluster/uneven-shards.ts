import { startCluster } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'all keys have the same hash tag, and fill one shard',
  arrange: async (world) => {
    const { nodes, target } = await startCluster(world, {
      config: { maxmemory: '20mb', 'slowlog-log-slower-than': '-1' },
    });
    const fill = "for i = 1, 200 do redis.call('SET', '{shop}:order:' .. i, string.rep('x', 81000)) end";
    // Only the node that has the slot runs it.
    for (const node of nodes) await (await node.client()).quietly('EVAL', fill, '1', '{shop}');
    return {
      targets: [target],
      expect: {
        root: 'cluster/uneven-shards',
        chain: ['memory/near-limit', 'cluster/uneven-shards'],
        says: ['the hash tag {shop}'],
      },
    };
  },
});
