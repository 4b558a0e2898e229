import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { nodeProject, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

const shop = (database: number) => `const Redis = require('ioredis');
const jobs = new Redis(process.env.REDIS_URL);
const cache = new Redis(process.env.REDIS_URL + '/${database}');
jobs.lpush('mail', 'welcome').then(() => cache.flushdb()).then(() => process.exit());
`;

export default scenario({
  name: 'jobs disappear whenever the cache is cleared',
  arrange: async (world) => {
    const server = await startServer(world);
    const project = nodeProject(world, { 'shop.cjs': shop(0) });
    return {
      project,
      env: { REDIS_URL: `redis://127.0.0.1:${server.port}` },
      app: [process.execPath, 'shop.cjs'],
      expect: { root: 'app/flush-deletes-jobs', says: ['shop.cjs:3', 'LPUSH'] },
      heal: () => writeFileSync(join(project, 'shop.cjs'), shop(1)),
    };
  },
});
