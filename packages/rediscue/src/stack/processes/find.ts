import { existsSync, realpathSync } from 'node:fs';
import { basename } from 'node:path';
import { argumentsOf, hasProc, linkOf, processIds, procPath, statOf } from '../../common/os/proc.ts';
import { type Layout, layout } from '../layout.ts';
import type { Member } from '../stack.ts';
import { findMarked, followMarked } from './marked.ts';
import type { ProcessInfo } from './process-info.ts';

/** The kernel appends this to the name of a removed folder. */
const removed = ' (deleted)';

/** A server's child processes work in the same folder: they write snapshots and rewrite the log. */
const isForked = (title: string): boolean => /^(redis|valkey)-(rdb|aof)-|-bgsave|-rewrite/.test(title);

/**
 * Ignores shells and other programs in a member's folder. The usual names count too, because members may still run the
 * program that was configured before.
 */
const isServer = (name: string, program: string): boolean =>
  name === basename(program).slice(0, 15) || /^(redis|valkey)\d*-(server|sentinel)/.test(name);

/**
 * The process of each of these members, by name. A process is identified by its working folder, so it does not matter
 * who started it, and no PID file can name a foreign process. Without /proc it is identified by its mark. `program` is
 * the configured server program. Source: proc(5).
 */
export function findServers(files: Layout, members: readonly Member[], program: string): Map<string, ProcessInfo> {
  const folders = members.map((member) => ({ name: member.name, folder: files.member(member).data }));
  if (!hasProc())
    return new Map(
      folders.flatMap(({ name, folder }) =>
        findMarked(files, name, folder)
          .slice(0, 1)
          .map((process) => [name, process] as const),
      ),
    );
  // A process in a removed folder is still the member, unless a new folder with that name exists.
  const wanted = new Map(
    folders.map(({ name, folder }) => [existsSync(folder) ? realpathSync(folder) : `${folder}${removed}`, name]),
  );
  const found = processesIn((folder) => wanted.has(folder)).filter(
    ({ pid }) => isServer(nameOf(pid), program) && !isForked(argumentsOf(pid)[0] ?? ''),
  );
  // For a moment a fork has the same name as its server. The older process is the server, and comes last in the map.
  return new Map(found.toReversed().map(({ folder, ...process }) => [wanted.get(folder) ?? folder, process]));
}

/**
 * The supervisors of a stack's folder, oldest first. Only the oldest one stays. Like servers they are identified by
 * their folder, so there is no lock file that could be left over or be invisible in another namespace.
 */
export function findSupervisors(folder: string): ProcessInfo[] {
  if (!hasProc()) return findMarked(layout(folder), 'supervisor');
  // One that an earlier release has started has an option of Node.js before its file.
  return findSupervision(folder).filter(({ pid }) => argumentsOf(pid).slice(1, 3).some(isSupervisor));
}

/**
 * The supervisors of a stack's folder, and the shells that restart them, which also name the supervisor in their
 * arguments.
 */
export const findSupervision = (folder: string): ProcessInfo[] =>
  hasProc()
    ? processesIn((each) => each === folder).filter(({ pid }) => argumentsOf(pid).some(isSupervisor))
    : [...findMarked(layout(folder), 'guard'), ...findSupervisors(folder)];

const isSupervisor = (argument: string): boolean => /supervisor(\/main\.ts|\.mjs)$/.test(argument);

/** Oldest first, also if the clock was set back between their starts. */
function processesIn(isWanted: (folder: string) => boolean): (ProcessInfo & { folder: string })[] {
  const found = processIds().flatMap((pid) => {
    const folder = folderOf(pid);
    const process = folder !== null && isWanted(folder) ? processOf(pid) : null;
    return folder === null || process === null ? [] : [{ ...process, folder }];
  });
  return found
    .map((process) => ({ process, ticks: statOf(process.pid)?.startTicks ?? Number.MAX_SAFE_INTEGER }))
    .toSorted((a, b) => a.ticks - b.ticks || a.process.pid - b.process.pid)
    .map(({ process }) => process);
}

/** A function that reports a member's process as it is now, and null once it has exited. */
export const followProcess = (files: Layout, member: Member, pid: number): (() => ProcessInfo | null) =>
  hasProc() ? () => processOf(pid) : followMarked(files, member.name, files.member(member).data, pid);

/** From /proc. Null when the process has exited, even as a zombie. */
export function processOf(pid: number): ProcessInfo | null {
  const stat = statOf(pid);
  if (stat === null || 'ZXx'.includes(stat.state)) return null;
  return {
    pid,
    isStopped: stat.state === 'T',
    startedAt: stat.startedAtMs ?? 0,
    isHomeless: folderOf(pid)?.endsWith(removed) === true,
  };
}

/** The kernel keeps the first 15 letters. */
const nameOf = (pid: number): string => statOf(pid)?.name ?? '';

const folderOf = (pid: number): string | null => linkOf(procPath(pid, 'cwd'));

/**
 * The file that a process runs, with ` (deleted)` at its end if that was replaced since. Null when it can't be seen.
 */
export const executableOf = (pid: number): string | null => linkOf(procPath(pid, 'exe'));
