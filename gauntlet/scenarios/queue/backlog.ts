import { startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'the jobs of a Laravel queue have been waiting since yesterday',
  arrange: async (world) => {
    const server = await startServer(world, { config: { appendonly: 'yes' } });
    const client = await server.client();
    const key = 'shop_database_queues:invoices';
    const createdAt = Math.round(Date.now() / 1000) - 86_400;
    await client.call('RPUSH', key, ...Array.from({ length: 40 }, (_, id) => JSON.stringify({ id, createdAt })));
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      expect: { root: 'queue/backlog', says: ['`invoices` is not moving', '40 jobs', '--queue=invoices'] },
      heal: () => client.call('LPOP', key, '40'),
    };
  },
});
