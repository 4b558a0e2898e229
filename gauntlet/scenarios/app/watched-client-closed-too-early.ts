import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { nodeProject, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

const job = (last: string) => `const Redis = require('ioredis');
const redis = new Redis(process.env.REDIS_URL);
const save = () => redis.set('report', 'done');
${last}
`;

export default scenario({
  name: 'a job closes its client, and then saves its result',
  arrange: async (world) => {
    const server = await startServer(world);
    const project = nodeProject(world, { 'job.cjs': job('redis.ping().then(() => redis.quit()).then(save);') });
    return {
      project,
      env: { REDIS_URL: `redis://127.0.0.1:${server.port}` },
      app: [process.execPath, 'job.cjs'],
      expect: { root: 'app/client-closed', says: ['job.cjs:3', 'job.cjs:4'] },
      heal: () => writeFileSync(join(project, 'job.cjs'), job('save().then(() => redis.quit());')),
    };
  },
});
