import { linkUp, type Server, startServer } from '../../testbed/index.ts';

export interface Fault {
  /** Before the app starts. */
  before?: (server: Server) => Promise<unknown>;
  /** After the app has answered requests. */
  later?: (server: Server) => Promise<unknown>;
}

const stop = (server: Server) => server.stop();

async function demote(server: Server): Promise<void> {
  const primary = await startServer(server.world);
  await server.call('REPLICAOF', '127.0.0.1', String(primary.port));
  await linkUp(server);
}

async function fill(server: Server): Promise<void> {
  await server.call('SET', 'catalogue', Buffer.alloc(8 * 2 ** 20));
  await server.call('CONFIG', 'SET', 'maxmemory', '8mb');
}

export const faults: Record<string, Fault> = {
  healthy: {},
  down: { before: stop },
  'wrong-password': { before: (server) => server.rewritten({ requirepass: server.world.secret() }) },
  'read-only': { before: demote },
  full: { before: fill },
  denied: { before: (server) => server.call('ACL', 'SETUSER', 'default', '-set', '-setex', '-psetex') },
  'down-later': { later: stop },
  'full-later': { later: fill },
};
