import { eventually, startObjectStore, startServer } from '../../../testbed/index.ts';
import { program } from '../../harness/diagnose.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'the store of the archive hangs, and nobody notices',
  needs: ['server'],
  arrange: async (world) => {
    const server = await startServer(world, { config: { maxmemory: '64mb' } });
    const bucket = await startObjectStore(world);
    const url = `redis://127.0.0.1:${server.port}`;
    let output = '';
    world.spawn(process.execPath, [program, 'archive', url, '--store', `${bucket.url}/shop`, '--json'], {
      env: { ...process.env, ...bucket.environment },
      onOutput: (text) => (output += text),
    });
    await eventually('the archive has its first backup', () => output.includes('"backup"'));
    // It accepts the connection, and never answers.
    bucket.disturb(({ method }) => method === 'PUT');
    await server.call('SET', 'order:1', 'paid');
    await eventually('the archive is late', async () =>
      String(await server.call('CLIENT', 'LIST')).includes('late-since'),
    );
    return {
      targets: [url],
      expect: { root: null, finds: ['backup/archive-late'], never: ['replication/lagging'] },
    };
  },
});
