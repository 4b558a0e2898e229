import { startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'one site clears its cache with FLUSHDB, and the cache of the others stays cold',
  arrange: async (world) => {
    const server = await startServer(world, { config: { maxmemory: '100mb', 'slowlog-log-slower-than': '-1' } });
    const [blog, shop] = [await server.client(), await server.client()];
    await blog.call('CLIENT', 'SETNAME', 'blog');
    for (let time = 0; time < 5; time += 1) await blog.call('FLUSHDB');
    const page = Array.from({ length: 30 }, (_, post) => `shop:post:${post}`);
    const pages = setInterval(() => void shop.call('MGET', ...page).catch(() => undefined), 50);
    world.defer(() => clearInterval(pages));
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      options: ['--window', '2s'],
      expect: { root: 'memory/repeated-flush', says: ['FLUSHDB', '5 times', 'blog at 127.0.0.1'] },
    };
  },
});
