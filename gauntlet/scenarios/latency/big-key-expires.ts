import { startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'a set of half a million rows has a TTL',
  arrange: async (world) => {
    const server = await startServer(world, { config: { 'lazyfree-lazy-expire': 'no', maxmemory: '500mb' } });
    const client = await server.client();
    for (let from = 0; from < 500_000; from += 10_000)
      await client.call('SADD', 'report:rows', ...Array.from({ length: 10_000 }, (_, i) => `row-${from + i}`));
    await client.call('EXPIRE', 'report:rows', '3600');
    await client.call('SLOWLOG', 'RESET');
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      expect: { root: 'latency/big-key-expires', says: ['report:rows has 500,000 elements', 'lazyfree-lazy-expire'] },
    };
  },
});
