import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { nodeProject, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

const app = (client: string) => `const Redis = require('ioredis');
const redis = ${client};
redis.incr('hits').then(() => process.exit(0), () => process.exit(1));
`;

export default scenario({
  name: 'an app has a client for a cluster, but Redis is a single server',
  arrange: async (world) => {
    const server = await startServer(world);
    const cluster = 'new Redis.Cluster([process.env.REDIS_URL], { clusterRetryStrategy: null })';
    const project = nodeProject(world, { 'app.cjs': app(cluster) });
    return {
      project,
      env: { REDIS_URL: `redis://127.0.0.1:${server.port}` },
      app: [process.execPath, 'app.cjs'],
      expect: { root: 'app/redis-error', says: ['CLUSTER', 'expects a cluster'] },
      heal: () => writeFileSync(join(project, 'app.cjs'), app('new Redis(process.env.REDIS_URL)')),
    };
  },
});
