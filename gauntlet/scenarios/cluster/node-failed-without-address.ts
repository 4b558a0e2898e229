import { allList, nodeId, replaceNode } from '../../../testbed/cluster-faults.ts';
import { type Server, startCluster } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'a replica was replaced by an empty server, and the cluster still lists its old ID',
  arrange: async (world) => {
    const { nodes } = await startCluster(world, { replicas: 1 });
    const [replaced, ...others] = nodes.toReversed() as [Server, ...Server[]];
    const id = await nodeId(replaced);
    await replaceNode(replaced);
    await allList(others, 'noaddr');
    return {
      targets: [`cluster://127.0.0.1:${nodes[0]?.port}`],
      expect: { root: 'cluster/node-failed', says: ['without an address', `FORGET ${id}`] },
    };
  },
});
