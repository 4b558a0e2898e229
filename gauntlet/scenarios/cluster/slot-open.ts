import { openSlot, startCluster } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'a reshard stopped after half of the keys of a slot',
  arrange: async (world) => {
    const { nodes, target } = await startCluster(world);
    const move = await openSlot(nodes, 200);
    await move(100);
    await nodes[0]?.call('SLOWLOG', 'RESET');
    return { targets: [target], expect: { root: 'cluster/slot-open', says: ['slot 3300'] } };
  },
});
