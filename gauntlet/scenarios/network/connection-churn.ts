import { connect } from 'node:net';
import { eventually, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'each request opens a connection of its own',
  alone: true,
  arrange: async (world) => {
    const server = await startServer(world);
    const request = () => {
      const socket = connect({ host: '127.0.0.1', port: server.port });
      // A reset leaves no port in TIME_WAIT, which other tests would miss.
      socket.on('data', () => socket.resetAndDestroy()).on('error', () => undefined);
      socket.write('GET page\r\n');
    };
    const requests = setInterval(() => Array.from({ length: 30 }, request), 50);
    world.defer(() => clearInterval(requests));
    const client = await server.client();
    await eventually('they come', async () => Number(await client.info('total_connections_received')) > 60);
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      options: ['--window', '2100ms'],
      expect: { root: 'network/connection-churn', says: [/\d new connections a second, one for every 1 command/] },
      heal: () => clearInterval(requests),
    };
  },
});
