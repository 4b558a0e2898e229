import { startEngine } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: "a promoted server still has --replicaof in its container's command",
  needs: ['containers'],
  arrange: async (world) => {
    const engine = await startEngine(world);
    const serve = (...options: string[]): Promise<string> =>
      engine.serve('shop-redis', { command: ['/etc/redis/redis.conf', ...options] });
    await serve('--replicaof', '127.0.0.1', '1');
    await engine.cli('shop-redis', 'replicaof', 'no', 'one');
    return {
      ...engine.seen,
      targets: [engine.url],
      expect: { root: 'config/undone-by-start', says: ['replicaof 127.0.0.1 1'] },
      heal: async () => {
        await engine.remove('shop-redis');
        await serve();
      },
    };
  },
});
