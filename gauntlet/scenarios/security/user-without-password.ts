import { startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'a server with a password has a user who may do everything without one',
  arrange: async (world) => {
    const password = world.secret();
    const server = await startServer(world, { config: { requirepass: password }, login: { password } });
    await server.call('ACL', 'SETUSER', 'support', 'on', 'nopass', '~*', '+@all');
    return {
      targets: [`redis://:${password}@127.0.0.1:${server.port}`],
      expect: { root: 'security/user-without-password' },
    };
  },
});
