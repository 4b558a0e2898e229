import { randomBytes } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { smallDisk, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: "a log has grown so much that the next snapshot won't fit beside the last one",
  needs: ['mounts'],
  arrange: async (world) => {
    const disk = `${world.folder}/disk`;
    smallDisk(world, disk, 12_000_000);
    for (const folder of ['redis', 'logs']) mkdirSync(`${disk}/${folder}`);
    const server = await startServer(world, { config: { dir: `${disk}/redis`, save: '3600 1' } });
    const client = await server.client();
    for (let i = 0; i < 40; i += 1) await client.call('SET', `upload:${i}`, randomBytes(100_000));
    await client.call('SAVE');
    await client.call('SLOWLOG', 'RESET');
    writeFileSync(`${disk}/logs/shop.log`, 'GET /cart 200\n'.repeat(430_000));
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      expect: {
        root: 'persistence/no-room-to-save',
        says: ["won't fit", 'shop.log'],
        never: ['persistence/disk-full'],
      },
    };
  },
});
