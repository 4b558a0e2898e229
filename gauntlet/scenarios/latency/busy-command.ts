import { can, eventually, preferCpu, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'one client searches a long list without a pause, too briefly for the slow log',
  alone: true,
  arrange: async (world) => {
    const server = await startServer(world, { config: { 'slowlog-log-slower-than': '5000000' } });
    const client = await server.client();
    await client.call('RPUSH', 'orders', ...Array.from({ length: 20_000 }, (_, order) => String(order)));
    const load = world.spawn('redis-benchmark', `-p ${server.port} -c 1 -n 1000000000 -q LPOS orders none`.split(' '));
    if (can('cgroups')) for (const { pid } of [server, load]) preferCpu(world, pid as number, { isAlone: true });
    await eventually('it is asking', async () => String(await client.call('CLIENT', 'LIST')).includes(' cmd=lpos '));
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      options: ['--window', '1s'],
      expect: { root: 'latency/busy-command', says: ['LPOS from 127.0.0.1', /calls a second, [\d.]+ ms each/] },
      heal: () => load.kill('SIGKILL'),
    };
  },
});
