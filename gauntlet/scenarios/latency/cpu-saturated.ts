import { can, eventually, preferCpu, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

const clients = 100;

export default scenario({
  name: 'clients ask for far more than one core can answer',
  alone: true,
  arrange: async (world) => {
    // A busy machine makes commands slow too, which would be another cause.
    const server = await startServer(world, { config: { 'slowlog-log-slower-than': '1000000' } });
    const client = await server.client();
    await client.call('RPUSH', 'orders', ...Array.from({ length: 20_000 }, (_, order) => String(order)));
    // Each command keeps the server busy but its clients idle, so they need no core of their own.
    const load = world.spawn('redis-benchmark', [
      '-p',
      String(server.port),
      '-c',
      String(clients),
      '-n',
      '1000000000',
      '-q',
      'LPOS',
      'orders',
      'none',
    ]);
    // A server that waits for its core, or for its clients, is not saturated.
    if (can('cgroups')) for (const { pid } of [server, load]) preferCpu(world, pid as number, { isAlone: true });
    // A slow PING would prove nothing: on a busy machine, it is slow before the first client has connected.
    await eventually(
      'all clients are asking',
      async () => String(await client.call('CLIENT', 'LIST')).match(/ cmd=lpos /g)?.length === clients,
    );
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      expect: {
        root: 'latency/busy-command',
        chain: ['latency/cpu-saturated', 'latency/busy-command'],
        says: [/\d\d % of its core/, /a PING waits \d+ ms/],
        never: ['process/cpu-throttled', 'process/unresponsive'],
      },
      heal: () => load.kill('SIGKILL'),
    };
  },
});
