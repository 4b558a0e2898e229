import { connect } from 'node:net';
import type { Server } from '../../../../../../testbed/index.ts';
import { Connection } from '../../../redis/index.ts';
import type { ServerAddress } from './server.ts';

interface AddressOptions {
  /** Gets every connection that is opened. */
  sockets?: { destroy(): void }[];
  /** Limit for one answer. */
  replyBytes?: number;
}

/** The address of a server without a password. */
export const addressOf = (
  { port }: Pick<Server, 'port'>,
  { sockets = [], replyBytes = 16 * 1024 * 1024 }: AddressOptions = {},
): ServerAddress => ({
  name: `127.0.0.1:${port}`,
  open: () =>
    new Promise((resolve, reject) => {
      const socket = connect({ host: '127.0.0.1', port });
      sockets.push(socket);
      socket.once('connect', () => resolve(new Connection(socket, { replyBytes, replyValues: 256 * 1024, depth: 16 })));
      socket.once('error', reject);
    }),
});
