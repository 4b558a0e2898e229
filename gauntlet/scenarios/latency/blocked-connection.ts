import { connect } from 'node:net';
import { eventually, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'an app waits for jobs on the connection that it uses for everything else',
  arrange: async (world) => {
    const server = await startServer(world);
    const socket = connect({ host: '127.0.0.1', port: server.port });
    world.defer(() => socket.destroy());
    socket.resume();
    socket.write(`CLIENT SETNAME notifier\r\nBRPOPLPUSH jobs taken 0\r\n${'EXPIRE lease 60\r\n'.repeat(5000)}`);
    const client = await server.client();
    await eventually('its commands wait', async () =>
      /name=notifier .* qbuf=8\d{4} /.test(String(await client.call('CLIENT', 'LIST'))),
    );
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      expect: { root: 'latency/blocked-connection', says: ['notifier', 'BRPOPLPUSH'] },
      heal: () => client.call('LPUSH', 'jobs', 'one'),
    };
  },
});
