import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { nodeProject, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

const app = (body: string) => `const Redis = require('ioredis');
const connect = () => new Redis(process.env.REDIS_URL, { retryStrategy: null });
${body}
(async () => {
  for (let request = 0; request < 60; request += 1) await handle();
})().finally(() => process.exit());
`;

export default scenario({
  name: 'an app creates a client for each request, until Redis refuses connections',
  arrange: async (world) => {
    const server = await startServer(world, { config: { maxclients: '40' } });
    const project = nodeProject(world, { 'app.cjs': app("const handle = () => connect().incr('hits');") });
    return {
      project,
      env: { REDIS_URL: `redis://127.0.0.1:${server.port}` },
      app: [process.execPath, 'app.cjs'],
      expect: { root: 'app/client-leak', says: ['app.cjs:2', 'none was closed'] },
      heal: () =>
        writeFileSync(join(project, 'app.cjs'), app("const redis = connect(), handle = () => redis.incr('hits');")),
    };
  },
});
