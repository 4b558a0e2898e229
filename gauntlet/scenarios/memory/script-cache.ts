import { startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'an app writes its values into the text of a script',
  arrange: async (world) => {
    const server = await startServer(world, { config: { maxmemory: '20mb', 'slowlog-log-slower-than': '-1' } });
    const client = await server.client();
    // Newer servers drop scripts of EVAL, but keep those that were loaded.
    await client.connection.pipeline(
      Array.from({ length: 2000 }, (_, price) => ['SCRIPT', 'LOAD', `return ${price} --${'x'.repeat(8000)}`]),
      { timeoutMs: 60_000 },
    );
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      expect: {
        root: 'memory/script-cache',
        says: ['2,000 cached scripts', 'ARGV'],
      },
    };
  },
});
