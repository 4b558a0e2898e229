import { eventually, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'a burst of expiry is over, and the next keys already share one expiry time',
  arrange: async (world) => {
    const server = await startServer(world, { config: { maxmemory: '500mb', 'slowlog-log-slower-than': '-1' } });
    const client = await server.client();
    const write = (prefix: string, ...ttl: string[]) =>
      client.call(
        'EVAL',
        "for i = 1, 50000 do redis.call('SET', ARGV[1] .. i, 'x', ARGV[2], ARGV[3]) end",
        '0',
        prefix,
        ...ttl,
      );
    await eventually('expire cycles have run out of time', async () => {
      await write('old:', 'PX', '1');
      return Number(await client.info('expired_time_cap_reached_count')) > 2;
    });
    await eventually('the burst is over', async () => (await client.call('DBSIZE')) === 0);
    await write('events:data:', 'PXAT', String(Date.now() + 3_600_000));
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      expect: { root: 'latency/expiry-burst', says: ['about 50,000 keys events:data:* expire together'] },
    };
  },
});
