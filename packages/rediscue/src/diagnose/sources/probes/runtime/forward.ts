import { type AddressInfo, connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { listenPrivately } from '../../../../common/network/private-port.ts';
import { outputIn, startIn } from './container-exec.ts';
import type { ContainerAt } from './engine.ts';
import { EngineUnavailable } from './engine-api.ts';
import { frameReader } from './frames.ts';

/**
 * It waits for both children: Redis is process 1, and would inherit them. A `cat` that splices keeps the pipe locked
 * while it waits for more, which holds back a reply.
 */
const byBash = 'exec 3<>"/dev/tcp/$0/$1" || exit; dd bs=64k <&3 & a=$!; dd bs=64k <&0 >&3 & wait -n; kill $a $!; wait';
/** Connects its input and output to host `$0` and port `$1`. Debian's images have bash, and Alpine's have nc. */
const relay = `if command -v bash >/dev/null; then bash -c '${byBash}' "$0" "$1"; else nc "$0" "$1"; fi`;
const byPerl =
  '$c = IO::Socket::INET->new(LocalAddr => "127.0.0.1:$ARGV[0]", Listen => 1, ReuseAddr => 1)->accept; $| = 1; ' +
  '($from, $to) = fork() ? ($c, *STDOUT) : (*STDIN, $c); close STDOUT if $to eq $c; ' +
  'print $to $bytes while sysread $from, $bytes, 65536';
/** Accepts one connection on port `$0`. Bash can't listen, but Debian's images have Perl. */
const listener = `if command -v perl >/dev/null; then exec perl -MIO::Socket::INET -e '${byPerl}' "$0"; fi
exec nc -l -p "$0"`;
const startMs = 10_000;

/** They last as long as this process, and don't keep it alive. */
const ports = new Map<string, Promise<number>>();

/**
 * A loopback port for this user that leads through the engine to an address as a container sees it. Null: nothing
 * listens there, or the image has no program that can connect.
 */
export async function forwardTo(
  container: ContainerAt,
  host: string,
  port: number,
  signal: AbortSignal,
): Promise<number | null> {
  const command = (script: string) => ['sh', '-c', script, host, String(port)];
  // Our own port accepts every connection, so a refusal would look like a server that hangs up.
  const tried = await outputIn(container, command(`${relay} </dev/null && echo connected`), signal);
  if (!/^connected$/m.test(tried ?? '')) return null;
  const key = `${container.id} ${host} ${port}`;
  return ports.getOrInsertComputed(key, () => listen((socket) => carry(socket, container, command(relay))));
}

/**
 * Leads one connection to a loopback port of a container without a network to the same port of this machine. Returns
 * once its client has sent something. Rejects with EngineUnavailable.
 */
export async function forwardFrom(container: ContainerAt, port: number, signal: AbortSignal): Promise<void> {
  const socket = connect({ host: '127.0.0.1', port, noDelay: true }).on('error', () => undefined);
  try {
    await carry(socket, container, ['sh', '-c', listener, String(port)]);
    while (!socket.bytesWritten) {
      if (!socket.writable) throw new EngineUnavailable('its image has neither perl nor an nc that can listen');
      if (signal.aborted) throw new EngineUnavailable('it did not connect in time');
      await sleep(20);
    }
  } catch (error) {
    socket.destroy();
    throw error;
  }
}

async function listen(serve: (socket: Socket) => Promise<void>): Promise<number> {
  const server = await listenPrivately((socket) => void serve(socket).catch(() => socket.destroy()));
  return (server.address() as AddressInfo).port;
}

async function carry(socket: Socket, container: ContainerAt, command: readonly string[]): Promise<void> {
  const inside = await startIn(container, command, { hasInput: true }, AbortSignal.timeout(startMs));
  inside.on('error', () => socket.destroy()).on('end', () => socket.end());
  if (socket.destroyed) return void inside.destroy();
  const read = frameReader((stream, bytes) => {
    if (stream === 'stdout' && !socket.write(bytes)) inside.pause();
  });
  inside.on('data', read);
  socket.on('drain', () => inside.resume()).on('close', () => inside.destroy());
  socket.pipe(inside);
}
