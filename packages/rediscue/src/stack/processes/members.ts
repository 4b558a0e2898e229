import { hasProc } from '../../common/os/proc.ts';
import { listensOn } from '../../diagnose/sources/probes/host/sockets.ts';
import type { Layout } from '../layout.ts';
import type { Stack } from '../stack.ts';
import { findServers } from './find.ts';
import { findMarked } from './marked.ts';
import type { ProcessInfo } from './process-info.ts';

/** The proxy gives itself this name, by which it is found. The kernel keeps 15 letters of it. */
export const proxyProgram = 'rediscue-proxy';

/** The running processes of a stack's members by name, in the stack's order. Needs no connection to them. */
export function findMembers(files: Layout, { nodes, sentinels, server }: Stack): Map<string, ProcessInfo> {
  const members = [...nodes, ...sentinels];
  const found = findServers(files, members, server);
  return new Map(
    members.flatMap(({ name }) => {
      const process = found.get(name);
      return process === undefined ? [] : [[name, process]];
    }),
  );
}

/** The stack's running proxy. */
export function findProxy(files: Layout, { proxy }: Stack): ProcessInfo | null {
  if (proxy === undefined) return null;
  return findServers(files, [proxy], proxyProgram).get(proxy.name) ?? null;
}

/** Whether the proxy has its port. Another program there must not get a password of the stack. */
export function isProxyListening(files: Layout, stack: Stack): boolean {
  const process = findProxy(files, stack);
  return process !== null && stack.proxy !== undefined && hasPort(files, process.pid, stack.proxy.port);
}

/** The role of the mark that the proxy sets once it has its port. */
export const listeningOn = (port: number): string => `port-${port}`;

/** The same for a proxy that was already found. */
export const hasPort = (files: Layout, pid: number, port: number): boolean =>
  hasProc() ? listensOn(pid, port) : findMarked(files, listeningOn(port)).some((each) => each.pid === pid);
