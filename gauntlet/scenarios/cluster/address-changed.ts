import { allList, changeAddresses, startSeparateCluster } from '../../../testbed/cluster-faults.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'all nodes of a cluster restarted with new addresses',
  needs: ['namespaces'],
  arrange: async (world) => {
    const cluster = await startSeparateCluster(world);
    await changeAddresses(cluster);
    await allList(cluster.nodes, 'fail?');
    return {
      targets: [cluster.target.replaceAll('127.0.0.1', cluster.network.inside)],
      through: cluster.network.exec,
      expect: {
        root: 'cluster/address-changed',
        says: [`MEET ${cluster.network.inside}`],
        never: ['cluster/node-failed', 'cluster/bus-unreachable'],
      },
    };
  },
});
