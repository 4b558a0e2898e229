import { eventually, startSentinels } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: "the Sentinels' user may watch the servers, but not run SLAVEOF or CONFIG REWRITE",
  arrange: async (world) => {
    const password = world.secret();
    const rights = 'allchannels +multi +ping +exec +subscribe +role +publish +info +client|setname +client|kill';
    const server = { config: { user: [`watcher on >${password} ${rights}`] } };
    const group = await startSentinels(world, {
      primary: server,
      replica: server,
      lines: { 'sentinel auth-user': 'mymaster watcher', 'sentinel auth-pass': `mymaster ${password}` },
    });
    for (const each of [group.primary, ...group.replicas]) {
      const client = await each.client();
      await eventually('a Sentinel connects', async () =>
        /user=watcher/.test(`${await client.call('CLIENT', 'LIST')}`),
      );
    }
    return {
      targets: [group.target()],
      expect: { root: 'sentinel/rights-missing', says: ['watcher', 'SLAVEOF and CONFIG REWRITE'] },
    };
  },
});
