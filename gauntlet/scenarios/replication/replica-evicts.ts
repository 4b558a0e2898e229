import { eventually, startReplicated } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'a replica that evicts keys by a memory limit of its own',
  arrange: async (world) => {
    const config = { maxmemory: '3mb', 'maxmemory-policy': 'allkeys-lru', 'replica-ignore-maxmemory': 'no' };
    const { primary, replicas } = await startReplicated(world, { replica: { config } });
    const [writer, replica] = [await primary.client(), await replicas[0]?.client()];
    for (let index = 0; index < 400; index += 1) await writer.call('SET', `key:${index}`, 'x'.repeat(10_000));
    await eventually('it evicts', async () => Number(await replica?.info('evicted_keys')) > 0);
    return {
      targets: [`redis://127.0.0.1:${primary.port}`],
      expect: { root: 'replication/replica-evicts' },
      heal: async () => replica?.call('CONFIG', 'SET', 'replica-ignore-maxmemory', 'yes'),
    };
  },
});
