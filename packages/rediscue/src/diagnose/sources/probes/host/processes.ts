import { statSync } from 'node:fs';
import { argumentsOf, linkOf, processIds, procPath, readProc, statOf, statusOf } from '../../../../common/os/proc.ts';
import { readServerArguments } from './arguments.ts';
import { containerOf, isServerProcess } from './process-fact.ts';
import { type Listener, listenersOf, socketsOf } from './sockets.ts';

/** A server process and its listening sockets. */
export interface ServerProcess {
  pid: number;
  name: string;
  startedAtMs: number | null;
  innerPid: number | null;
  /**
   * Listeners in another namespace are read when first needed, because the kernel takes milliseconds for each
   * namespace.
   */
  readonly listeners: readonly Listener[];
  /** It runs in another network namespace. */
  isElsewhere: boolean;
}

/** Processes and sockets of this machine, read once for all endpoints of a run. */
export interface Machine {
  listeners: Listener[];
  servers: ServerProcess[];
  /** The process that has a socket; null when it is not visible. */
  ownerOf(inode: number): number | null;
}

/**
 * A name for the network of another user's container, if that isn't ours. Each network has its own table of sockets,
 * which every user may see.
 */
function closedNetworkOf(pid: number): string | null {
  if (containerOf(pid) === null) return null;
  try {
    const [own, other] = (['self', pid] as const).map((each) => statSync(procPath(each, 'net/tcp')).ino);
    return own === other ? null : String(other);
  } catch {
    return null;
  }
}

/** `searchMs`: time limit for finding the process that has a socket, when that is no server. */
export function readMachine(searchMs: number): Machine {
  const ids = processIds();
  const here = linkOf(procPath('self', 'ns/net'));
  const listeners = listenersOf('self') ?? [];
  const elsewhere = new Map<string, Listener[]>();
  const listenersIn = (namespace: string | null, pid: number): Listener[] => {
    if (namespace === null || namespace === here) return listeners;
    const known = elsewhere.get(namespace) ?? listenersOf(pid) ?? [];
    elsewhere.set(namespace, known);
    return known;
  };
  const servers: ServerProcess[] = [];
  const owners = new Map<number, number>();
  for (const pid of ids) {
    const words = argumentsOf(pid);
    // A thread of the kernel, or a process that has exited.
    if (words.length === 0) continue;
    // The kernel takes much longer for `stat`, which only servers need.
    const name = readProc(procPath(pid, 'comm'))?.trimEnd() ?? '';
    if (!isServerProcess(name, linkOf(procPath(pid, 'exe')), words)) continue;
    const stat = statOf(pid);
    if (!stat || stat.state === 'Z' || stat.state === 'X') continue;
    const there = linkOf(procPath(pid, 'ns/net')) ?? closedNetworkOf(pid);
    const isElsewhere = here !== null && there !== null && here !== there;
    const sockets = socketsOf(pid);
    for (const inode of sockets ?? []) owners.set(inode, pid);
    // Sockets of other users are not visible, but the title that a server sets has its port.
    const titled = sockets === null ? readServerArguments(words).title?.port : undefined;
    const status = statusOf(pid);
    const server = {
      pid,
      name: stat.name,
      startedAtMs: stat.startedAtMs,
      innerPid: status?.innerPid ?? null,
      isElsewhere,
      get listeners() {
        const all = listenersIn(isElsewhere ? there : here, pid);
        if (sockets !== null) return all.filter(({ inode }) => sockets.has(inode));
        // Another program may have that port on another address.
        const onPort = all.filter(({ port }) => port === titled);
        const own = onPort.filter(({ uid }) => uid === status?.uid);
        return own.length > 0 ? own : onPort;
      },
    };
    if (!isElsewhere) for (const { inode } of server.listeners) owners.set(inode, pid);
    servers.push(server);
  }
  const searched = new Set(servers.map((server) => server.pid));
  return {
    listeners,
    servers,
    ownerOf(inode) {
      const known = owners.get(inode);
      if (known !== undefined) return known;
      const until = performance.now() + searchMs;
      for (const pid of ids) {
        if (searched.has(pid)) continue;
        if (performance.now() > until) return null;
        searched.add(pid);
        for (const held of socketsOf(pid) ?? []) if (!owners.has(held)) owners.set(held, pid);
        if (owners.has(inode)) break;
      }
      return owners.get(inode) ?? null;
    },
  };
}
