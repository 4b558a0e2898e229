import { startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'both sides still use the password of the template: it works, and on loopback that is a warning',
  arrange: async (world) => {
    const server = await startServer(world, { config: { requirepass: 'changeme' }, login: { password: 'changeme' } });
    return {
      targets: [`redis://:changeme@127.0.0.1:${server.port}`],
      expect: { root: null, finds: ['security/weak-password'], never: ['config/placeholder-value'] },
    };
  },
});
