import { startProxy, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'the answers stop in the middle of the check, and a new connection works',
  // The proxy runs in this process, which other scenarios block while they start their programs.
  alone: true,
  arrange: async (world) => {
    const proxy = await startProxy(world, (await startServer(world)).port);
    proxy.loseAnswerTo(/ROLE/);
    return {
      targets: [`redis://127.0.0.1:${proxy.port}`],
      expect: { root: 'latency/stall', says: ['stopped answering'], never: ['process/unresponsive'] },
    };
  },
});
