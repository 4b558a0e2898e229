import { startReplicated, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'the only Sentinel names a replica as the primary',
  arrange: async (world) => {
    const { primary, replicas } = await startReplicated(world);
    const sentinel = await startServer(world, {
      sentinel: true,
      config: { 'sentinel monitor': `mymaster 127.0.0.1 ${replicas[0]?.port} 1` },
    });
    return {
      targets: [`sentinel://127.0.0.1:${sentinel.port}/mymaster`],
      expect: {
        root: 'replication/write-to-replica',
        says: [`monitor the primary 127.0.0.1:${primary.port}`],
        never: ['sentinel/primary-down', 'sentinel/no-replica-to-promote'],
      },
    };
  },
});
