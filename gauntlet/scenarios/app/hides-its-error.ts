import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, projectFolder, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

const app = `
const fs = require('fs');
const log = fs.openSync('worker.log', 'a');
setInterval(() => fs.writeSync(log, 'ERROR the cache is not available, retrying\\n'), 100);`;

export default scenario({
  name: "a worker has no connection, and hides its client's error behind its own words",
  arrange: async (world) => {
    const { port } = await startServer(world);
    const env = { REDIS_URL: `redis://127.0.0.1:${port}` };
    const project = projectFolder(world, {
      '.env': `REDIS_URL=${env.REDIS_URL}\n`,
      'worker.cjs': app,
      'worker.log': '',
    });
    const child = world.spawn(process.execPath, ['worker.cjs'], { cwd: project, env });
    await eventually('it logs', () => readFileSync(join(project, 'worker.log'), 'utf8') !== '');
    return {
      project,
      expect: { root: 'app/not-connected', says: ['has no connection', 'cache is not available'] },
      heal: () => child.kill(),
    };
  },
});
