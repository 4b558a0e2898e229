import { connect, createServer } from 'node:net';
import { argumentsOf, processIds } from '../../common/os/proc.ts';
import { listenersOf, socketsOf } from '../../diagnose/sources/probes/host/sockets.ts';
import { stackErrors } from '../errors.ts';
import type { Layout } from '../layout.ts';
import { findSupervision } from '../processes/find.ts';
import { findMembers, findProxy } from '../processes/members.ts';
import type { Stack, Topology } from '../stack.ts';

/** The port when the user chose none. */
const usualPort = 6379;
/** Sentinels use the port of the first node plus this, which gives their usual 26379. */
export const sentinelsAbove = 20_000;
/** Cluster nodes talk to each other on their port plus this. The server defines it. */
const busAbove = 10_000;
/** The proxy uses the port of the first node plus this, if that is free. Clusters have none. */
const proxyAbove = 10_000;
/** Only root may use lower ones. */
const lowestPort = 1024;
const highestPort = 65_535;
/** Distance between two blocks of ports, so that they are easy to recognize. */
const step = 10;

export interface PortBlock {
  nodes: number[];
  sentinels: number[];
  /** Set if another program uses the default ports; null if they were free. */
  moved: { port: number; holder: string | null } | null;
}

interface PortRequest {
  topology: Topology;
  host: string;
  nodes: number;
  sentinels: number;
  /** Of the first node, when the user chose one. */
  port: number | undefined;
}

/** Free ports for all members. Throws `stack/port-taken` when a chosen port, or one derived from it, is in use. */
export async function freePorts(request: PortRequest): Promise<PortBlock> {
  const first = request.port ?? usualPort;
  const taken = await takenPort(request, first);
  if (taken === null) return { ...blockFrom(request, first), moved: null };
  const free = await nextFree(request, first);
  if (request.port !== undefined || free === null)
    throw stackErrors.portTaken({ port: taken, holder: holderOf(taken), free });
  return { ...blockFrom(request, free), moved: { port: taken, holder: holderOf(taken) } };
}

/** A free port for a new proxy: the usual one, or the next. Null, and no proxy, if all are taken. */
export async function proxyPort(first: number, host: string): Promise<number | null> {
  const count = highestPort - lowestPort + 1;
  for (let tries = 0; tries < count; tries += 1) {
    const port = lowestPort + ((first + proxyAbove - lowestPort + tries) % count);
    if (await isFree(port, host)) return port;
  }
  return null;
}

/** Free ports for members that join a stack, from `first` on. */
export async function morePorts(
  first: number,
  count: number,
  { topology, host }: Pick<PortRequest, 'topology' | 'host'>,
): Promise<number[]> {
  const found: number[] = [];
  const isUsable = async (port: number) =>
    (await isFree(port, host)) && (topology !== 'cluster' || (await isFree(port + busAbove, host)));
  for (let port = first; found.length < count && port <= highestPort; port += 1)
    if (await isUsable(port)) found.push(port);
  return found;
}

/**
 * Refuses to start members when another program uses their ports. Sentinels would take a foreign server for the member,
 * and make it delete its data. Not checked while a supervisor runs: members come and go, and our test could block them.
 * Throws `stack/port-taken`.
 */
export async function refuseStrangers(files: Layout, stack: Stack): Promise<void> {
  if (findSupervision(files.folder).length > 0) return;
  const running = findMembers(files, stack);
  const starting = [...stack.nodes, ...stack.sentinels]
    .filter(({ name }) => !running.has(name))
    .map(({ port }) => port);
  const buses = stack.topology === 'cluster' ? starting.map((port) => port + busAbove) : [];
  const proxy = stack.proxy === undefined || findProxy(files, stack) !== null ? [] : [stack.proxy.port];
  for (const port of [...starting, ...buses, ...proxy])
    if (!(await isFree(port, stack.host))) throw stackErrors.portTaken({ port, holder: holderOf(port), free: null });
}

/** A block of consecutive ports. */
export const blockFrom = ({ nodes, sentinels }: Pick<PortRequest, 'nodes' | 'sentinels'>, first = usualPort) => ({
  nodes: Array.from({ length: nodes }, (_, index) => first + index),
  sentinels: Array.from({ length: sentinels }, (_, index) => first + sentinelsAbove + index),
});

/** How far the highest block of ports begins above the first node's port. */
export function portsAbove(topology: Topology, sentinels: number): number {
  if (topology === 'cluster') return busAbove;
  return sentinels > 0 ? sentinelsAbove : 0;
}

async function nextFree(request: PortRequest, after: number): Promise<number | null> {
  const { topology, nodes, sentinels } = request;
  const highest = highestPort - portsAbove(topology, sentinels) - nodes - sentinels;
  for (let first = after + step; first <= highest; first += step)
    if ((await takenPort(request, first)) === null) return first;
  return null;
}

async function takenPort(request: PortRequest, first: number): Promise<number | null> {
  const { nodes, sentinels } = blockFrom(request, first);
  const buses = request.topology === 'cluster' ? nodes.map((port) => port + busAbove) : [];
  for (const port of [...nodes, ...buses, ...sentinels]) if (!(await isFree(port, request.host))) return port;
  return null;
}

/** macOS lets us listen on one address while another program listens on all. We would take its clients away. */
const isFree = async (port: number, host: string): Promise<boolean> =>
  (await canListen(port, host)) && (process.platform === 'linux' || !(await isAccepting(port, host)));

const connectMs = 1000;

function isAccepting(port: number, host: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ port, host, timeout: connectMs });
    const end = (isAccepted: boolean) => {
      socket.destroy();
      resolve(isAccepted);
    };
    socket.once('connect', () => end(true));
    socket.once('error', () => end(false)).once('timeout', () => end(false));
  });
}

function canListen(port: number, host: string): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once('error', (error: NodeJS.ErrnoException) =>
      error.code === 'EADDRINUSE' || error.code === 'EACCES' ? resolve(false) : reject(error),
    );
    server.listen({ port, host, exclusive: true }, () => server.close(() => resolve(true)));
  });
}

/** Which process has the port, as far as this user may see: `redis-server (process 812)`. */
function holderOf(port: number): string | null {
  const listeners = listenersOf('self');
  const inodes = (listeners ?? []).filter((listener) => listener.port === port).map(({ inode }) => inode);
  // It may be closed already: the system keeps its port for another minute.
  if (listeners !== null && inodes.length === 0) return 'an outgoing connection of this machine';
  for (const pid of inodes.length === 0 ? [] : processIds()) {
    const sockets = socketsOf(pid);
    if (sockets !== null && inodes.some((inode) => sockets.has(inode)))
      return `${(argumentsOf(pid)[0] ?? 'a program').split('/').at(-1)} (process ${pid})`;
  }
  return null;
}
