import { smallDisk, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'the data is larger than its disk, but compresses so well that snapshots fit',
  needs: ['mounts'],
  arrange: async (world) => {
    const disk = `${world.folder}/disk`;
    smallDisk(world, disk, 4_000_000);
    const server = await startServer(world, { config: { dir: disk, save: '3600 1' } });
    const client = await server.client();
    for (let i = 0; i < 100; i += 1) await client.call('SET', `page:${i}`, '<p>text</p>'.repeat(10_000));
    await client.call('SAVE');
    await client.call('SLOWLOG', 'RESET');
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      expect: { root: null, never: ['persistence/no-room-to-save'] },
    };
  },
});
