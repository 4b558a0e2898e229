export { readersWithCluster, withCluster } from '../../files/kubernetes/live.ts';
export { Cluster } from './cluster.ts';
export { ClusterFault } from './fault.ts';
