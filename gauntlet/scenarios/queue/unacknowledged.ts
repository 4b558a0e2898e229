import { startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'consumers remove the entries of a stream, and never acknowledge them',
  arrange: async (world) => {
    // The test's own commands may be slow. That is not the fault.
    const server = await startServer(world, { config: { appendonly: 'yes', 'slowlog-log-slower-than': '-1' } });
    const client = await server.client();
    await client.call('XGROUP', 'CREATE', 'orders', 'billing', '$', 'MKSTREAM');
    await client.call('EVAL', "for i = 1, 3000 do redis.call('XADD', 'orders', i .. '-1', 'n', i) end", '0');
    await client.call('XREADGROUP', 'GROUP', 'billing', 'one', 'STREAMS', 'orders', '>');
    await client.call('XTRIM', 'orders', 'MAXLEN', '0');
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      expect: { root: 'queue/unacknowledged', says: ['`billing`', '`orders`', '3,000', 'XACK'] },
      heal: () => client.call('XACK', 'orders', 'billing', ...Array.from({ length: 3000 }, (_, i) => `${i + 1}-1`)),
    };
  },
});
