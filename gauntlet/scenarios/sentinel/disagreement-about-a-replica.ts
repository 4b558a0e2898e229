import { startReplicated, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'two of three Sentinels name a replica as the primary',
  arrange: async (world) => {
    const { primary, replicas } = await startReplicated(world);
    const sentinels = await Promise.all(
      [replicas[0], replicas[0], primary].map((named) =>
        startServer(world, { sentinel: true, config: { 'sentinel monitor': `mymaster 127.0.0.1 ${named?.port} 2` } }),
      ),
    );
    return {
      targets: [`sentinel://${sentinels.map(({ port }) => `127.0.0.1:${port}`).join(',')}/mymaster`],
      expect: {
        root: 'sentinel/disagreement',
        says: [`which is a replica of 127.0.0.1:${primary.port}`, `monitor the primary 127.0.0.1:${primary.port}`],
        never: ['sentinel/primary-down'],
      },
    };
  },
});
