import { allList, blockPort, startSeparateCluster } from '../../../testbed/cluster-faults.ts';
import { eventually } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: "a firewall lets clients in, and drops the cluster's bus",
  needs: ['namespaces', 'firewall'],
  arrange: async (world) => {
    const cluster = await startSeparateCluster(world);
    const { nodes, target, network } = cluster;
    const rules = nodes.map(({ port }) => blockPort(cluster, port + 10_000));
    await allList(nodes, 'fail?');
    return {
      targets: [target],
      through: network.exec,
      expect: {
        root: 'cluster/bus-unreachable',
        says: ['Allow TCP port'],
        never: ['cluster/node-failed', 'cluster/address-changed'],
      },
      heal: async () => {
        for (const open of rules) open();
        await eventually('the cluster has healed', async () => {
          const asked = nodes.flatMap((node) => [node.call('CLUSTER', 'NODES'), node.call('CLUSTER', 'INFO')]);
          return !/,fail|state:fail/.test(String(await Promise.all(asked)));
        });
      },
    };
  },
});
