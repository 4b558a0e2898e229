import { chmodSync, chownSync } from 'node:fs';
import { asNobody, eventually, freePort, Server } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'the kernel refuses the child that would save: a limit of processes',
  needs: ['readableClone'],
  arrange: async (world) => {
    chmodSync(world.folder, 0o755);
    const port = await freePort();
    const user = 50_000 + port;
    const asUser = ['setpriv', `--reuid=${user}`, `--regid=${user}`, '--clear-groups'];
    const server = new Server(world, port, { config: { save: '3600 1' }, through: asUser });
    for (const each of [server.folder, `${server.folder}/data`]) chownSync(each, user, 0);
    await server.start();
    const client = await server.client();
    await client.call('SET', 'greeting', 'hello');
    // Without all of its rights, root may not limit another user's process.
    world.run('setpriv', [...asUser.slice(1), 'prlimit', '--nproc=1:', '--pid', String(server.pid)]);
    await client.quietly('BGSAVE');
    await eventually('it fails', async () => (await client.info('rdb_last_bgsave_status')) === 'err');
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      through: asNobody(user),
      expect: {
        root: 'persistence/fork-failed',
        chain: ['persistence/writes-blocked', 'persistence/fork-failed'],
        says: ['Resource temporarily unavailable', 'nproc'],
        never: ['persistence/disk-full'],
      },
    };
  },
});
