import { nodeId } from '../../../testbed/cluster-faults.ts';
import { type Server, startCluster } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'a slot was given away on its owner only: two nodes send clients to each other',
  arrange: async (world) => {
    const { nodes, target } = await startCluster(world, { replicas: 1 });
    const [owner, other] = nodes as [Server, Server];
    await owner.call('CLUSTER', 'SETSLOT', '3300', 'NODE', await nodeId(other));
    return { targets: [target], expect: { root: 'cluster/slots-disputed', says: ['slot 3300', 'SETSLOT'] } };
  },
});
