import { eventually, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'one huge value pushed nearly all keys out of a cache, and is gone again',
  arrange: async (world) => {
    const server = await startServer(world, {
      config: { maxmemory: '20mb', 'maxmemory-policy': 'volatile-lru', 'slowlog-log-slower-than': '-1' },
    });
    const client = await server.client();
    await client.call(
      'EVAL',
      "for i = 1, 10000 do redis.call('SETEX', 'page:' .. i, 3600, ARGV[1]) end",
      '0',
      'x'.repeat(1000),
    );
    // Another policy could evict the huge value itself first.
    await client.call('SETRANGE', 'export', '25000000', 'x');
    await eventually('the keys are evicted', async () => (await client.call('DBSIZE')) === 1);
    await client.call('DEL', 'export');
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      expect: { root: 'memory/eviction-burst', says: [/has evicted [\d,]+ keys/, 'of 20 MiB now'] },
    };
  },
});
