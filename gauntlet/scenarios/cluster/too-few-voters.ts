import { placeNodes, startSeparateCluster } from '../../../testbed/cluster-faults.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'two of three primaries run on one machine',
  needs: ['namespaces'],
  arrange: async (world) => {
    const cluster = await startSeparateCluster(world, { 'cluster-node-timeout': '8000' });
    await placeNodes(cluster, [2, 2, 3, 1, 3, 1]);
    return {
      targets: [cluster.target],
      through: cluster.network.exec,
      expect: { root: 'cluster/too-few-voters', says: ['192.0.2.2'], never: ['cluster/shard-on-one-machine'] },
    };
  },
});
