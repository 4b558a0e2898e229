import { connect } from 'node:net';
import { eventually, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'a MONITOR that nobody reads fills the memory, and writes are refused for it',
  arrange: async (world) => {
    const server = await startServer(world, { config: { maxmemory: '50mb' } });
    const socket = connect({ host: '127.0.0.1', port: server.port });
    world.defer(() => socket.destroy());
    socket.pause();
    socket.write('MONITOR\r\n');
    const client = await server.client();
    // MONITOR needs far more processor time for a letter than for a line end.
    const page = ['SET', 'page', '\n'.repeat(250_000)];
    await eventually('writes are refused', async () => {
      const refusals = await Promise.all(Array.from({ length: 50 }, () => client.refusal(...page)));
      return refusals.some((refusal) => refusal?.startsWith('OOM'));
    });
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      expect: {
        root: 'memory/client-buffers',
        chain: ['memory/full-noeviction', 'memory/client-buffers'],
        says: [`127.0.0.1:${socket.localPort}`, 'monitor'],
      },
    };
  },
});
