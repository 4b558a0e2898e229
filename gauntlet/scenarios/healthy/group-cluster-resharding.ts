import { openSlot, startCluster } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'a cluster in which a slot is being moved from one primary to another',
  arrange: async (world) => {
    const { nodes, target } = await startCluster(world, { config: { 'slowlog-log-slower-than': '5000000' } });
    const move = await openSlot(nodes, 1000);
    // It ends with the servers.
    const moving = setInterval(() => move(1).catch(() => clearInterval(moving)), 200);
    return {
      targets: [target],
      expect: {
        root: null,
        never: [
          'cluster/slot-open',
          'cluster/slots-uncovered',
          'cluster/client-not-cluster-aware',
          'cluster/cross-slot',
        ],
      },
    };
  },
});
