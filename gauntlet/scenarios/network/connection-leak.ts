import { eventually, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

export default scenario({
  name: 'a job opens a connection for each write, and never closes one',
  arrange: async (world) => {
    const server = await startServer(world, { config: { maxclients: '400' } });
    const leak = async () => (await server.client()).call('CLIENT', 'SETNAME', 'importer');
    await Promise.all(Array.from({ length: 205 }, leak));
    const leaking = setInterval(() => void leak().catch(() => undefined), 1000);
    world.defer(() => clearInterval(leaking));
    const client = await server.client();
    await eventually('they have several ages', async () => {
      const ages = String(await client.call('CLIENT', 'LIST')).match(/(?<=name=importer age=)\d+/g);
      return new Set(ages).size >= 4;
    });
    return {
      targets: [`redis://127.0.0.1:${server.port}`],
      expect: { root: 'network/connection-leak', says: ['importer at 127.0.0.1', /the limit is reached in about \d/] },
      heal: async () => {
        clearInterval(leaking);
        await client.call('CLIENT', 'KILL', 'TYPE', 'normal');
      },
    };
  },
});
