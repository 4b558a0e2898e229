import { startEngine } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'a shell stays between the engine and a server that only saves snapshots',
  needs: ['containers'],
  arrange: async (world) => {
    const engine = await startEngine(world);
    const serve = (line: string): Promise<string> =>
      engine.serve('shop-redis', {
        options: { entrypoint: 'sh' },
        config: { appendonly: 'no' },
        command: ['-c', line],
      });
    await serve('redis-server /etc/redis/redis.conf; exit');
    return {
      ...engine.seen,
      targets: [engine.url],
      expect: { root: 'container/stop-signal-lost', says: ['shop-redis', 'exec'] },
      heal: async () => {
        await engine.remove('shop-redis');
        await serve('exec redis-server /etc/redis/redis.conf');
      },
    };
  },
});
