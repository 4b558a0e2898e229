import { eventually, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'each cached page gets a name that is never asked for again',
  arrange: async (world) => {
    const server = await startServer(world, {
      config: { maxmemory: '5mb', 'maxmemory-policy': 'allkeys-lru', 'slowlog-log-slower-than': '-1' },
    });
    const client = await server.client();
    let next = 0;
    const write = (count: number) =>
      client.connection.pipeline(
        Array.from({ length: count }, () => ['SET', `page:${++next}`, 'x'.repeat(1000)]),
        { timeoutMs: 30_000 },
      );
    await write(12_000);
    const writing = setInterval(() => void write(50).catch(() => undefined), 50);
    world.defer(() => clearInterval(writing));
    await eventually('it goes on', () => next > 12_100);
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      options: ['--window', '2s'],
      expect: { root: 'memory/unread-cache', says: ['found a key', 'page:* takes nearly all'] },
      heal: () => clearInterval(writing),
    };
  },
});
