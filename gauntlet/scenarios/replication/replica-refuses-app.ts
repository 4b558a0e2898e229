import { startReplicated } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: "the app's user was only created on the primary",
  arrange: async (world) => {
    const [password, admin] = [world.secret('app'), world.secret('admin')];
    const server = { config: { requirepass: admin, masterauth: admin }, login: { password: admin } };
    const { primary } = await startReplicated(world, { primary: server, replica: server });
    const rules = ['on', `>${password}`, '~*', '+@all', '-@admin'];
    await (await primary.client()).call('ACL', 'SETUSER', 'shop', ...rules);
    return {
      targets: [`redis://shop:${password}@127.0.0.1:${primary.port}`],
      env: { REDIS_ADMIN_URL: `redis://:${admin}@127.0.0.1:${primary.port}` },
      expect: { root: 'replication/replica-refuses-app', says: ['has no user shop', '-@admin'] },
      passwords: { admin, asked: password },
    };
  },
});
