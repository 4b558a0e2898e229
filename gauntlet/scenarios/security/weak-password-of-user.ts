import { namespace, projectFolder, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: "a user's password is the user's name",
  needs: ['namespaces'],
  arrange: async (world) => {
    const there = namespace(world);
    const config = { bind: '0.0.0.0', 'protected-mode': 'no' };
    const server = await startServer(world, { through: there.exec, host: there.inside, config });
    await server.call('ACL', 'SETUSER', 'orderservice', 'on', '>orderservice', '~*', '&*', '+@all');
    await server.call('ACL', 'SETUSER', 'default', 'off');
    return {
      project: projectFolder(world),
      env: {
        REDIS_HOST: there.inside,
        REDIS_PORT: String(server.port),
        REDIS_USERNAME: 'orderservice',
        REDIS_PASSWORD: 'orderservice',
      },
      byHand: 'the application has to be given the new password',
      expect: {
        root: 'security/weak-password',
        says: ['orderservice'],
        never: ['auth/password-wrong', 'auth/user-unknown'],
      },
    };
  },
});
