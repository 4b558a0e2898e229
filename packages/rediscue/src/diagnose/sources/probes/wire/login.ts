import type { Socket } from 'node:net';
import type { CallOptions } from '../../../../redis/connection.ts';
import { type Connection, RedisError } from '../../../../redis/index.ts';
import { ReopeningConnection } from '../../../../redis/reopening-connection.ts';
import { type Credentials, noTlsFiles } from '../../../../redis/target/index.ts';
import { judgeCertificate } from './certificate.ts';
import { handshake } from './handshake.ts';
import { open } from './open.ts';
import type { OwnTls } from './own-files.ts';
import type { Stage } from './stage.ts';

/**
 * Another connection to a server that was already checked: opened, encrypted, logged in, database selected. Null when
 * any of that fails.
 */
export async function openAgain(
  stage: Stage,
  own: OwnTls | null,
  credentials: Credentials | null,
  database: number | null,
): Promise<Connection | null> {
  const { signal } = stage.context;
  const socket = await openSocketAgain(stage, own, { timeoutMs: stage.deadline(2), signal });
  if (!socket) return null;
  const connection = connectionOn(socket, stage, own);
  const commands: string[][] = [];
  if (credentials && credentials.password !== null)
    commands.push(
      credentials.username === null
        ? ['AUTH', credentials.password]
        : ['AUTH', credentials.username, credentials.password],
    );
  if (database) commands.push(['SELECT', String(database)]);
  if (commands.length === 0) return connection;
  try {
    const replies = await connection.pipeline(commands, { timeoutMs: stage.deadline(1), signal });
    if (!(replies[0] instanceof RedisError)) return connection;
  } catch {
    // The caller sees that there is no connection. The recorded facts say why.
  }
  connection.close();
  return null;
}

/** A connection that gets a new socket where a proxy hangs up, also long after the diagnosis. */
export const connectionOn = (socket: Socket, stage: Stage, own: OwnTls | null): Connection =>
  new ReopeningConnection(socket, (options) => openSocketAgain(stage, own, options));

async function openSocketAgain(
  { peer, target, endpoint }: Stage,
  own: OwnTls | null,
  { timeoutMs, signal = new AbortController().signal }: CallOptions,
): Promise<Socket | null> {
  const { socket } = await open(peer, timeoutMs, signal);
  if (!socket || !own) return socket;
  const files = target.tls ?? noTlsFiles;
  const serverName = files.serverName ?? endpoint.host;
  const shaken = await handshake(socket, serverName, { secureContext: own.context }, timeoutMs, signal);
  if (!shaken.socket || judgeCertificate(shaken.socket, serverName, files, own.isAuthority).accepted)
    return shaken.socket;
  shaken.socket.destroy();
  return null;
}
