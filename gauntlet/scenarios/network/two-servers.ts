import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Server, startEngineDouble, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  // Only macOS lets both have the port, so the engine is an imitation.
  name: "a Redis on 127.0.0.1 hides the project's container, which publishes the same port on all addresses",
  arrange: async (world) => {
    const [first, password] = [await startServer(world), world.secret('shop')];
    const { port } = first;
    const project = join(world.folder, 'shop');
    mkdirSync(project);
    writeFileSync(join(project, '.env'), `REDIS_URL=redis://:${password}@127.0.0.1:${port}\n`);
    const labels = { 'com.docker.compose.project': 'shop', 'com.docker.compose.project.working_dir': project };
    const DOCKER_HOST = await startEngineDouble(world, [
      { name: 'shop-redis-1', labels, port, address: '0.0.0.0', pid: 1 },
    ]);
    return {
      project,
      env: { DOCKER_HOST },
      expect: { root: 'network/two-servers', chain: ['auth/server-has-no-password'], says: ['shop-redis-1', 'PID'] },
      heal: async () => {
        await first.stop();
        await new Server(world, port, { port, config: { requirepass: password }, login: { password } }).start();
      },
    };
  },
});
