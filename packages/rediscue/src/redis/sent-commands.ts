import { channel } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';

/** Numbers of commands by `host:port`. The host is the name that TLS was given, or else the IP address. */
export type SentCommands = Readonly<Record<string, number>>;

interface SocketCommands {
  socket: Socket & { servername?: string | false | null };
  commands: number;
}

const sent = channel('rediscue:commands');

/** Every connection reports here what it sends. It costs nothing unless somebody counts. */
export function noteSent(socket: Socket, commands: number): void {
  if (sent.hasSubscribers) sent.publish({ socket, commands } satisfies SocketCommands);
}

/** Runs `work`, and counts what this process sends meanwhile. */
export async function countingCommands<Result>(work: () => Promise<Result>): Promise<[Result, SentCommands]> {
  const counts: Record<string, number> = {};
  const count = (message: unknown) => {
    const { socket, commands } = message as SocketCommands;
    const key = `${socket.servername || socket.remoteAddress}:${socket.remotePort}`;
    counts[key] = (counts[key] ?? 0) + commands;
  };
  sent.subscribe(count);
  try {
    return [await work(), counts];
  } finally {
    sent.unsubscribe(count);
  }
}
