import { basename } from 'node:path';
import {
  argumentsOf,
  linkOf,
  namesIn,
  procPath,
  readProc,
  softLimit,
  statOf,
  statusOf,
  userName,
} from '../../../../common/os/proc.ts';
import { maskArguments } from '../../../../common/secrets/index.ts';
import type { ProcessFact } from '../../../../facts/index.ts';
import { readServerArguments, startsServer } from './arguments.ts';

const serverName = /^(redis|valkey|keydb|dragonfly)[\d.]*([-_ ]?(server|sentinel|stack.*))?[-_\d.]*$/i;

/** Whether a process is a Redis or Valkey server, by its name, program or first argument. */
export function isServerProcess(name: string, executable: string | null, words: readonly string[]): boolean {
  if (
    serverName.test(name) ||
    (executable !== null && serverName.test(basename(executable).replace(/ \(deleted\)$/, '')))
  )
    return true;
  return startsServer(words[0] ?? '');
}

/** ID of the container that a process runs in; null when it is in none, or in the same one as this program. */
export function containerOf(pid: number): string | null {
  const found = containerIn(readProc(procPath(pid, 'cgroup')) ?? '');
  return found === null || found === containerIn(readProc(procPath('self', 'cgroup')) ?? '') ? null : found;
}

/** ID of the container in a text of `/proc/<pid>/cgroup`; null without one. */
export function containerIn(cgroup: string): string | null {
  return (
    /(?:docker|libpod|crio|cri-containerd|containerd|kubepods)[^\n]*?[-/]([0-9a-f]{64})/.exec(cgroup)?.[1] ??
    /\/([0-9a-f]{64})(?:\/|\.scope|$)/m.exec(cgroup)?.[1] ??
    null
  );
}

function sharesNetwork(pid: number): boolean | null {
  const [own, other] = [linkOf(procPath('self', 'ns/net')), linkOf(procPath(pid, 'ns/net'))];
  return own === null || other === null ? null : own === other;
}

/** Everything that /proc says about a process; null when it has exited. Unreadable fields are null. */
export function describeProcess(pid: number, tiedBy: ProcessFact['tiedBy']): ProcessFact | null {
  const stat = statOf(pid);
  if (!stat) return null;
  const status = statusOf(pid);
  const executable = linkOf(procPath(pid, 'exe'));
  const words = argumentsOf(pid);
  const own = maskArguments(words);
  // A server overwrites its own arguments, but the shell or tool that started it in the foreground still has them.
  const parent = stat.parent > 1 ? argumentsOf(stat.parent) : [];
  const inherited = parent.some((word) => /(redis|valkey)-server/.test(word)) ? maskArguments(parent) : null;
  return {
    pid,
    tiedBy,
    executable,
    arguments: inherited && readServerArguments(words).title ? inherited.shown : own.shown,
    secretInArguments: own.hasSecret || (inherited?.hasSecret ?? false),
    state: stat.state,
    startedAt: stat.startedAtMs === null ? null : new Date(stat.startedAtMs).toISOString(),
    user: status?.uid == null ? null : userName(status.uid),
    uid: status?.uid ?? null,
    residentBytes: status?.residentBytes ?? null,
    swapBytes: status?.swapBytes ?? null,
    openFiles: namesIn(procPath(pid, 'fd'))?.length ?? null,
    openFilesLimit: softLimit(pid, 'open files'),
    processLimit: softLimit(pid, 'processes'),
    workingDirectory: linkOf(procPath(pid, 'cwd')),
    ...(['systemd', 'init'].includes(statOf(stat.parent)?.name ?? '') && { isDetached: true }),
    containerId: containerOf(pid),
    ownNetwork: sharesNetwork(pid),
    isServer: isServerProcess(stat.name, executable, words),
    name: stat.name,
  };
}
