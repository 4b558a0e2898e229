import { eventually, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'a value of 2 MB is read on every request',
  alone: true,
  arrange: async (world) => {
    const server = await startServer(world, { config: { 'slowlog-log-slower-than': '5000000' } });
    const client = await server.client();
    await client.call('DEBUG', 'POPULATE', '500', 'product', '200');
    await client.call('SET', 'translations', 'x'.repeat(2_000_000));
    const load = world.spawn('redis-benchmark', `-p ${server.port} -c 2 -n 1000000000 -q GET translations`.split(' '));
    await eventually('it is read', async () => Number(await client.info('keyspace_hits')) > 10);
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      options: ['--window', '2s'],
      expect: { root: 'latency/large-replies', says: [/sends [\d.]+ [MG]iB a second/, 'may be translations'] },
      heal: () => load.kill('SIGKILL'),
    };
  },
});
