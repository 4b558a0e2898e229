import { eventually, freePort, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: "FAILOVER chooses a replica that can't be reached",
  arrange: async (world) => {
    const primary = await startServer(world, { config: { 'repl-diskless-sync-delay': '0' } });
    const config = { replicaof: `127.0.0.1 ${primary.port}`, 'replica-announce-port': String(await freePort()) };
    await startServer(world, { config });
    const shows = (text: string) =>
      eventually(text, async () => String(await primary.call('INFO', 'replication')).includes(text));
    await shows('state=online');
    await primary.call('FAILOVER');
    await shows('failover-in-progress');
    return {
      targets: [`redis://127.0.0.1:${primary.port}`],
      expect: { root: 'replication/failover-stuck', says: ['FAILOVER'] },
    };
  },
});
