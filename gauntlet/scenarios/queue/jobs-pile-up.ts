import { startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'BullMQ keeps every finished job, and they take most of the memory',
  arrange: async (world) => {
    // The test's own commands may be slow. That is not the fault.
    const server = await startServer(world, { config: { appendonly: 'yes', 'slowlog-log-slower-than': '-1' } });
    const client = await server.client();
    const job = "redis.call('HSET', 'bull:mail:' .. i, 'data', string.rep('x', 1000))";
    await client.call('EVAL', `for i = 1, 12000 do ${job} redis.call('ZADD', 'bull:mail:completed', i, i) end`, '0');
    await client.call('SET', 'bull:mail:id', '12000');
    await client.call('HSET', 'bull:mail:meta', 'opts.maxLenEvents', '10000');
    await client.call('CONFIG', 'SET', 'maxmemory', `${Math.round(Number(await client.info('used_memory')) / 0.65)}`);
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      expect: { root: 'queue/jobs-pile-up', says: ['`mail` keeps 12,000 finished jobs', 'removeOnComplete'] },
      heal: () => client.call('ZREMRANGEBYRANK', 'bull:mail:completed', '0', '-1001'),
    };
  },
});
