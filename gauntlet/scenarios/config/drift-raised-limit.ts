import { appendFileSync } from 'node:fs';
import { eventually, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'the memory limit was raised after an outage, and the file is newer than the start and has the old limit',
  arrange: async (world) => {
    const server = await startServer(world, { config: { maxmemory: '8mb' } });
    // The file must be newer than the server's start by more than the resolution of the clocks.
    await eventually(
      'the server has run for a while',
      async () => Number(/uptime_in_seconds:(\d+)/.exec(String(await server.call('INFO', 'server')))?.[1]) >= 4,
    );
    appendFileSync(server.configFile, '# Written again, as after a failover.\n');
    await server.call('CONFIG', 'SET', 'maxmemory', '64mb');
    await server.call('DEBUG', 'POPULATE', '10000', 'report', '1000');
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      project: server.folder,
      expect: {
        root: 'config/drift',
        says: ['too much for maxmemory 8mb', 'CONFIG REWRITE'],
        never: ['config/change-not-applied'],
      },
    };
  },
});
