import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Server, startServer } from '../../../testbed/index.ts';
import { scenario } from '../../harness/scenario.ts';

async function payInTransaction(server: Server): Promise<void> {
  const client = await server.client();
  await client.call('MULTI');
  await client.call('SET', 'order:1', 'paid');
  await client.call('INCR', 'orders');
  await client.call('EXEC');
  client.close();
}

export default scenario({
  name: 'the ACL file says `user default off`, and the app writes in transactions to an append-only file',
  arrange: async (world) => {
    const password = world.secret('app');
    const aclfile = join(world.folder, 'users.acl');
    writeFileSync(aclfile, `user default off\nuser app on >${password} ~* &* +@all\n`);
    const options = { config: { appendonly: 'yes', aclfile }, login: { username: 'app', password } };

    // Not every version loses the transaction, so the restart of a second server decides what is right.
    const twin = await startServer(world, options);
    await payInTransaction(twin);
    await twin.stop();
    await twin.start();
    const isLost = (await twin.call('EXISTS', 'order:1')) === 0;
    await twin.stop();

    const server = await startServer(world, options);
    await payInTransaction(server);
    return {
      targets: [`redis://app:${password}@127.0.0.1:${server.port}`],
      expect: isLost
        ? { root: 'persistence/replay-denied', says: ['transactions and scripts', 'ACL SETUSER default', 'ACL SAVE'] }
        : { root: null, never: ['persistence/replay-denied'] },
    };
  },
});
