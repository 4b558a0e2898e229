import { startReplicated } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'the URL is right, but one worker still writes to the server that is now a replica',
  arrange: async (world) => {
    const { primary, replicas } = await startReplicated(world);
    const worker = await replicas[0]?.client();
    await worker?.call('CLIENT', 'SETNAME', 'mailer');
    const jobs = setInterval(() => void worker?.call('LPUSH', 'sent', '1').catch(() => undefined), 20);
    world.defer(() => clearInterval(jobs));
    return {
      targets: [`redis://127.0.0.1:${primary.port}`],
      options: ['--window', '2s'],
      expect: { root: 'harm/ongoing', says: ['READONLY', 'LPUSH', 'mailer'] },
      byHand: 'the worker has to connect again',
      heal: () => clearInterval(jobs),
    };
  },
});
