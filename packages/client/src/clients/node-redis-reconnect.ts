import type { EventEmitter } from 'node:events';
import { missingMethods } from './unsupported.ts';

interface Socket extends EventEmitter {
  destroy(): void;
  connect(): Promise<unknown>;
}

interface Internals extends EventEmitter {
  readonly isReady: boolean;
  /** Since 6.4. */
  _resetDesyncedConnection?(error: Error): void;
  _ejectSocket(): Socket;
  _insertSocket(socket: Socket): void;
}

export const canBreakConnection = (client: object): boolean =>
  !missingMethods(client, ['_resetDesyncedConnection']) || !missingMethods(client, ['_ejectSocket', '_insertSocket']);

/**
 * The client treats this like a broken connection, and connects again by its own rules. The public `destroy` won't do:
 * it emits `end`, which tells the application that the client is closed for good.
 */
export function breakConnection(original: object, error: Error): void {
  const client = original as Internals;
  if (client._resetDesyncedConnection) client._resetDesyncedConnection(error);
  else if (canBreakConnection(client) && client.isReady) {
    // While the socket is ejected, the client doesn't notice that it closes.
    const socket = client._ejectSocket();
    socket.destroy();
    client._insertSocket(socket);
    // Its errors are events, too.
    socket.connect().catch(() => undefined);
    socket.emit('error', error);
    client.emit('reconnecting');
  }
}
