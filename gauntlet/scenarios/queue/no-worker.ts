import { startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'mails go to a Sidekiq queue that no worker listens to',
  arrange: async (world) => {
    const server = await startServer(world, { config: { appendonly: 'yes' } });
    const client = await server.client();
    const listenTo = (...queues: string[]) =>
      client.call('HSET', 'host:1:a', 'info', JSON.stringify({ queues }), 'busy', '1');
    await client.call('SADD', 'queues', 'default', 'mail');
    await client.call('SADD', 'processes', 'host:1:a');
    await listenTo('default');
    await client.call('LPUSH', 'queue:mail', ...Array.from({ length: 50 }, (_, jid) => JSON.stringify({ jid })));
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      expect: { root: 'queue/no-worker', says: ['`mail` has no worker', 'other queues: default', '-q mail'] },
      heal: () => listenTo('default', 'mail'),
    };
  },
});
