import { eventually, projectFolder, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

const app = `
const net = require('net');
const { port, password } = new URL(process.env.REDIS_URL);
net.createServer().listen(0, '127.0.0.1');
setInterval(() => net.connect(port, '127.0.0.1').end('AUTH ' + password + '\\r\\n').on('data', console.log), 100);`;

export default scenario({
  name: '.env has the new password, but the app still runs with the old one of its shell',
  arrange: async (world) => {
    const password = world.secret();
    const { port } = await startServer(world, { config: { requirepass: password }, login: { password } });
    const urlWith = (secret: string) => `redis://:${secret}@127.0.0.1:${port}`;
    const project = projectFolder(world, { '.env': `REDIS_URL=${urlWith(password)}\n`, 'web.cjs': app });
    let replies = 0;
    const env = { REDIS_URL: urlWith(world.secret()) };
    const child = world.spawn(process.execPath, ['web.cjs'], { cwd: project, env, onOutput: () => replies++ });
    await eventually('its logins are refused', () => replies > 5);
    return {
      project,
      expect: { root: 'app/running-with-other-settings', says: ['another password in REDIS_URL', `PID ${child.pid}`] },
      traces: ['security/denied-attempts'],
      heal: () => child.kill(),
    };
  },
});
