import { placeNodes, startSeparateCluster } from '../../../testbed/cluster-faults.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: "three machines run two nodes each, and one replica is on its primary's machine",
  needs: ['namespaces'],
  arrange: async (world) => {
    const cluster = await startSeparateCluster(world, { 'cluster-node-timeout': '8000' });
    await placeNodes(cluster, [1, 2, 3, 2, 1, 3]);
    return {
      targets: [cluster.target],
      through: cluster.network.exec,
      expect: { root: 'cluster/shard-on-one-machine', says: ['If 192.0.2.3 fails'], never: ['cluster/too-few-voters'] },
    };
  },
});
