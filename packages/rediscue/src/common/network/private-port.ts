// A loopback port that other users of the machine can't use. A Unix socket would be simpler, but the clients of a
// forwarded port expect TCP: TLS names, redis-cli, and Windows.
import { subscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { createServer, type Server, type Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { askProgram } from '../os/ask-program.ts';
import { procPath, readProc } from '../os/proc.ts';

const host = '127.0.0.1';
const answerMs = 5000;

/** The connections that this process has opened since it first listened. */
let ownSockets: Set<Socket> | undefined;

function trackOwnSockets(): Set<Socket> {
  const sockets = new Set<Socket>();
  subscribe('net.client.socket', (message) => {
    const { socket } = message as { socket: Socket };
    sockets.add(socket);
    socket.once('close', () => sockets.delete(socket));
  });
  return sockets;
}

/** The ports of a connection: the client's, and ours. */
interface Ports {
  from: number;
  to: number;
}

const opensItself = ({ from, to }: Ports): boolean =>
  [...(ownSockets ?? [])].some(
    (each) => !each.connecting && each.localPort === from && each.remotePort === to && each.localAddress === host,
  );

/** A socket that was closed has no inode, and is listed as root's. */
function isOursInProc(table: string, { from, to }: Ports): boolean {
  const [own, other] = [from, to].map((port) => `0100007F:${port.toString(16).toUpperCase().padStart(4, '0')}`);
  const fields = table
    .split('\n')
    .find((line) => line.includes(`: ${own} ${other} `))
    ?.trim()
    .split(/\s+/);
  return fields !== undefined && Number(fields[7]) === process.geteuid?.() && fields[9] !== '0';
}

async function isOursByLsof({ from, to }: Ports): Promise<boolean> {
  const words = ['-nP', '-a', '-u', String(process.geteuid?.()), `-iTCP:${from}`, '-Fn'];
  const { stdout } = await askProgram('lsof', words, { timeout: answerMs });
  return stdout.split('\n').includes(`n${host}:${from}->${host}:${to}`);
}

/** Windows names the process, and lets us open only those that we may control. */
async function isOursByNetstat({ from, to }: Ports): Promise<boolean> {
  const { stdout } = await askProgram('netstat', ['-ano', '-p', 'TCP'], { timeout: answerMs });
  const fields = stdout
    .split('\n')
    .map((line) => line.trim().split(/\s+/))
    .find(([, own, other]) => own === `${host}:${from}` && other === `${host}:${to}`);
  const pid = Number(fields?.at(-1));
  return pid > 0 && process.kill(pid, 0);
}

/** Whether the client is this process, or another one of this user, such as the redis-cli that we start. */
async function isOwnUsers({ remoteAddress, remotePort: from, localPort: to }: Socket): Promise<boolean> {
  if (remoteAddress !== host || from === undefined || to === undefined) return false;
  // Our own client may hear of its connection after we do.
  await nextTurn();
  if (opensItself({ from, to })) return true;
  const table = readProc(procPath('self', 'net/tcp'));
  if (table !== null) return isOursInProc(table, { from, to });
  return process.platform === 'win32' ? isOursByNetstat({ from, to }) : isOursByLsof({ from, to });
}

/** Listens on a free port, and closes each connection that isn't shown to be this user's. It keeps no process alive. */
export async function listenPrivately(serve: (socket: Socket) => void): Promise<Server> {
  ownSockets ??= trackOwnSockets();
  const server = createServer({ noDelay: true }, async (socket) => {
    socket.on('error', () => undefined);
    const isAllowed = await isOwnUsers(socket).catch(() => false);
    if (isAllowed && server.listening && !socket.destroyed) serve(socket);
    else socket.destroy();
  });
  await once(server.listen(0, host), 'listening');
  return server.unref();
}
