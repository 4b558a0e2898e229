import { eventually, startCluster } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'after maintenance, the only replica of a cluster primary still may not fail over',
  arrange: async (world) => {
    const { nodes, target } = await startCluster(world, { replicas: 1 });
    const replica = await eventually('a node is a replica', async () => {
      for (const node of nodes) if (String(await node.call('INFO', 'replication')).includes('role:slave')) return node;
      return null;
    });
    await replica.call('CONFIG', 'SET', 'cluster-replica-no-failover', 'yes');
    return {
      targets: [target],
      expect: { root: 'cluster/failover-disabled', says: [`:${replica.port} has`], never: ['cluster/no-replica'] },
    };
  },
});
