import { startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'a Celery worker is connected, and no longer reads its queue',
  arrange: async (world) => {
    const server = await startServer(world, { config: { appendonly: 'yes' } });
    const [client, worker] = [await server.client(), await server.client()];
    await client.call('SADD', '_kombu.binding.celery', 'celery\x06\x16\x06\x16celery');
    await worker.call('BRPOP', 'celery', '0.01');
    await client.call('LPUSH', 'celery', ...Array.from({ length: 25 }, (_, id) => JSON.stringify({ id })));
    // A worker that has asked for a task in the last 3 seconds counts as busy.
    await new Promise((resolve) => setTimeout(resolve, 4500));
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      expect: { root: 'queue/stalled', says: ['25 jobs', 'stuck'] },
      heal: () => client.call('RPOP', 'celery', '25'),
    };
  },
});
