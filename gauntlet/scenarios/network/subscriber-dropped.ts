import { connect } from 'node:net';
import { eventually, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'a subscriber reads too slowly, is disconnected, and comes back',
  arrange: async (world) => {
    const server = await startServer(world, {
      config: { 'client-output-buffer-limit': 'pubsub 1mb 0 0', 'slowlog-log-slower-than': '-1' },
    });
    const client = await server.client();
    for (let time = 0; time < 3; time += 1) {
      const socket = connect({ host: '127.0.0.1', port: server.port }).on('error', () => undefined);
      world.defer(() => socket.destroy());
      socket.pause();
      socket.write('CLIENT SETNAME indexer\r\nSUBSCRIBE prices\r\n');
      await eventually('it has subscribed', async () => (await client.call('PUBLISH', 'prices', 'hello')) === 1);
      await eventually('it is dropped', async () => (await client.call('PUBLISH', 'prices', 'x'.repeat(2e6))) === 0);
    }
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      expect: { root: 'network/subscriber-dropped', says: ['indexer at 127.0.0.1 3 times', 'messages are lost'] },
    };
  },
});
