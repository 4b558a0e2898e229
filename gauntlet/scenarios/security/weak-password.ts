import { namespace, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'the password is the one of every tutorial, on a server that other machines can reach',
  needs: ['namespaces'],
  arrange: async (world) => {
    const there = namespace(world);
    const server = await startServer(world, {
      through: there.exec,
      host: there.inside,
      config: { bind: '0.0.0.0', requirepass: 'foobared' },
      login: { password: 'foobared' },
    });
    const better = world.secret();
    return {
      targets: [`redis://:foobared@${there.inside}:${server.port}/0`],
      byHand: 'the application has to be given the new password',
      expect: {
        root: 'security/weak-password',
        says: [`${there.inside}:${server.port}`, /default|common|short/],
        never: ['auth/password-wrong', 'config/placeholder-value'],
      },
      heal: () => server.call('CONFIG', 'SET', 'requirepass', better),
      healed: { targets: [`redis://:${better}@${there.inside}:${server.port}/0`] },
    };
  },
});
