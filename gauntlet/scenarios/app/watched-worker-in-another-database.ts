import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { nodeProject, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

const shop = (port: number, db: number) => `const { Queue, Worker } = require('bullmq');
const connection = { host: '127.0.0.1', port: ${port} };
const worker = new Worker('mail', async () => {}, { connection: { ...connection, db: ${db} }, drainDelay: 0.1 });
const queue = new Queue('mail', { connection });
worker.waitUntilReady().then(() => queue.add('welcome', {}));
`;

export default scenario({
  name: 'jobs never run, although the app has a worker',
  arrange: async (world) => {
    const { port } = await startServer(world, { config: { appendonly: 'yes' } });
    const project = nodeProject(world, { 'shop.cjs': shop(port, 12) });
    return {
      project,
      app: [process.execPath, 'shop.cjs'],
      expect: { root: 'queue/no-worker', says: ['shop.cjs:4', 'database 12'] },
      heal: () => writeFileSync(join(project, 'shop.cjs'), shop(port, 0)),
    };
  },
});
