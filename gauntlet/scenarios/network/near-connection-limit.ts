import { startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'a large pool has taken nearly all connections',
  alone: true,
  arrange: async (world) => {
    const server = await startServer(world, { config: { maxclients: '200' } });
    const pool = await Promise.all(Array.from({ length: 182 }, () => server.client()));
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      expect: { root: 'network/near-connection-limit', says: [/1[89]\d of the 200 connections/] },
      heal: () => {
        for (const client of pool) client.close();
      },
    };
  },
});
