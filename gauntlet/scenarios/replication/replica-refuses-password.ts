import { startReplicated } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'the password was changed on the primary, but not on its replica',
  arrange: async (world) => {
    const [password, old] = [world.secret('app'), world.secret('old')];
    const { primary } = await startReplicated(world, {
      primary: { config: { requirepass: password }, login: { password } },
      replica: { config: { requirepass: old, masterauth: password }, login: { password: old } },
    });
    return {
      targets: [`redis://:${password}@127.0.0.1:${primary.port}`],
      expect: { root: 'replication/replica-refuses-app', says: ["refuses your app's password"] },
      passwords: { admin: old, asked: password },
    };
  },
});
