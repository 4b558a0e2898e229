import { type SpawnOptions, spawn } from 'node:child_process';
import { existsSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { argumentsOf, linkOf, procPath, statOf, statusOf } from '../../../common/os/proc.ts';
import { writeWhole } from '../../../common/whole-file.ts';
import { runErrors } from '../../errors.ts';
import type { RunServer } from '../../server.ts';
import type { Tools } from '../../tools.ts';

/**
 * What people give as arguments. A server overwrites its arguments with a title, so they are read from the server: what
 * its file doesn't say came from there.
 */
const asArguments = [
  ...['port', 'tls-port', 'bind', 'unixsocket', 'unixsocketperm', 'protected-mode', 'requirepass', 'aclfile'],
  ...['dir', 'dbfilename', 'appendonly', 'appendfilename', 'appenddirname', 'save', 'databases', 'logfile', 'pidfile'],
  ...['masterauth', 'masteruser', 'maxmemory', 'maxmemory-policy', 'cluster-enabled', 'cluster-config-file'],
  ...['tls-cert-file', 'tls-key-file', 'tls-ca-cert-file', 'tls-auth-clients', 'tls-replication', 'daemonize'],
];

/** How a process was started. */
export type Start = {
  executable: string;
  /** The name that it was called by: one program can be server, Sentinel and check. */
  name: string;
  folder: string;
  file: string | null;
  uid: number;
  gid: number;
  /** The file that its output goes to. */
  output: string | null;
  /** It is the child of a program that may start it again by itself. */
  hasParent: boolean;
};

const linesOf = ({ folder }: Tools, pid: number): string => join(folder, `start-${pid}.conf`);

/** Reads how a running server was started. Its passwords go into the run's own folder only. */
export async function readStart(pid: number, file: string | null, server: RunServer | null, tools: Tools) {
  const [executable, folder, status] = [linkOf(procPath(pid, 'exe')), linkOf(procPath(pid, 'cwd')), statusOf(pid)];
  if (executable === null || folder === null || status === null || status.uid === null || status.gid === null)
    throw runErrors.notPossible({
      why: `how process ${pid} was started can't be seen`,
      instead: 'Run this as root, or as the user of the server.',
    });
  const text = file === null || !existsSync(file) ? '' : readFileSync(file, 'utf8');
  const isSaid = (name: string) => new RegExp(`^\\s*${name}\\s`, 'im').test(text);
  const lines: string[] = [];
  for (const name of server === null ? [] : asArguments.filter((each) => !isSaid(each))) {
    const value = await server?.setting(name);
    if (value != null) lines.push(...linesFor(name, value));
  }
  await writeWhole(linesOf(tools, pid), `${lines.join('\n')}\n`);
  const output = linkOf(procPath(pid, 'fd/1'));
  return {
    executable: executable.replace(/ \(deleted\)$/, ''),
    name: argumentsOf(pid)[0]?.split(' ')[0] ?? executable,
    folder,
    file,
    uid: status.uid,
    gid: status.gid,
    output: output !== null && /^\/(?!dev\/|proc\/)/.test(output) ? output : null,
    hasParent: (statOf(pid)?.parent ?? 1) !== 1,
  } satisfies Start;
}

/** Redis 6.2 takes each word of a list by itself, and one save point a line. */
function linesFor(name: string, value: string): string[] {
  if (value !== '' && name === 'bind') return [`bind ${value}`];
  const points = name === 'save' ? value.match(/\d+ \d+/g) : null;
  return points === null ? [`${name} ${JSON.stringify(value)}`] : points.map((point) => `save ${point}`);
}

/** Starts it as it was, without a terminal. Throws if it exits at once. */
export async function startAgain(pid: number, start: Start, tools: Tools): Promise<void> {
  const { executable, name, folder, file, uid, gid, output } = start;
  const log = output === null ? 'ignore' : openSync(output, 'a');
  const isOther = process.getuid?.() !== uid;
  const { PATH = '', TZ } = process.env;
  const options: SpawnOptions = {
    argv0: name,
    cwd: folder,
    detached: true,
    stdio: ['pipe', log, log],
    env: { PATH, LANG: 'C.UTF-8', ...(TZ !== undefined && { TZ }) },
    ...(isOther && { uid, gid }),
  };
  const child = spawn(executable, [...(file === null ? [] : [file]), '-'], options);
  const failed = new Promise<string | null>((resolve) => {
    child.once('error', (error) => resolve(error.message));
    // With `daemonize yes` the first process exits with 0.
    child.once('exit', (status) => resolve(status === 0 ? null : `it exited with status ${status}`));
  });
  child.stdin?.on('error', () => undefined);
  child.stdin?.end(readFileSync(linesOf(tools, pid)));
  const why = await Promise.race([failed, sleep(500, null, { signal: tools.signal })]);
  child.unref();
  if (why !== null) throw runErrors.failed({ program: name, why: `${why}. Its log says why` });
}
