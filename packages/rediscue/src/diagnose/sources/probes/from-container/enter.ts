import { type ChildProcess, spawn } from 'node:child_process';
import { constants } from 'node:fs';
import { open } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { linkOf, procPath, readProc, statOf } from '../../../../common/os/proc.ts';
import type { ContainerAnswer, Question } from './question.ts';

/** In a checkout it is the TypeScript file; in the published package it is a file in `dist/`. */
const program = fileURLToPath(
  new URL(import.meta.url.endsWith('.ts') ? './inside.ts' : './from-container.mjs', import.meta.url),
);

const maxBytes = 256 * 1024;
/** The clocks of the engine and the kernel may differ by this much. */
const sameStartMs = 5000;

/**
 * Whether the process that an engine names is on this machine, and belongs to the container. An engine in a virtual
 * machine has other process IDs.
 */
export function isContainers(pid: number, id: string, startedAt: string | null): boolean {
  if ((readProc(procPath(pid, 'cgroup')) ?? '').includes(id)) return true;
  const started = statOf(pid)?.startedAtMs ?? null;
  return started !== null && startedAt !== null && Math.abs(started - Date.parse(startedAt)) < sameStartMs;
}

/**
 * A file as the container's processes see it; empty when it is missing, null when it cannot be read. Links are not
 * followed, because they would lead out of the container.
 */
export async function fileOf(pid: number, path: string): Promise<string | null> {
  try {
    await using handle = await open(
      procPath(pid, `root${path}`),
      constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK,
    );
    if (!(await handle.stat()).isFile()) return null;
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(maxBytes), 0, maxBytes, 0);
    return buffer.toString('utf8', 0, bytesRead);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT' && linkOf(procPath(pid, 'root')) !== null ? '' : null;
  }
}

/** The command that runs a program in the network of a process: as root, or as the user who owns the container. */
function entering(pid: number): string[] | null {
  const theirs = linkOf(procPath(pid, 'ns/net'));
  if (theirs === null) return null;
  if (theirs === linkOf(procPath('self', 'ns/net'))) return [];
  const asOwner = process.getuid?.() === 0 ? [] : ['-U', '--preserve-credentials'];
  return ['nsenter', '-t', String(pid), ...asOwner, '-n'];
}

/**
 * Runs our own program in the network of a process, but with this machine's files, so the container needs nothing. It
 * gets the question on its standard input, and an empty environment. Null when that is not permitted, or takes too
 * long.
 */
export function askInside(pid: number, question: Question, signal: AbortSignal): Promise<ContainerAnswer | null> {
  const before = entering(pid);
  if (before === null || signal.aborted) return Promise.resolve(null);
  const [command = process.execPath, ...args] = [...before, process.execPath, '--no-warnings', program];
  return new Promise((resolve) => {
    const child = spawn(command, args, {
      env: { PATH: process.env.PATH },
      stdio: ['pipe', 'pipe', 'ignore'],
      cwd: '/',
    });
    let said = '';
    const end = () => {
      signal.removeEventListener('abort', onAbort);
      resolve(read(said));
    };
    const onAbort = () => kill(child);
    signal.addEventListener('abort', onAbort, { once: true });
    child.on('error', end).on('close', end);
    // It may exit before it has read the question.
    child.stdin.on('error', () => undefined);
    child.stdout.setEncoding('utf8').on('data', (piece: string) => {
      said += piece;
      if (said.length > maxBytes) kill(child);
    });
    child.stdin.write(`${JSON.stringify(question)}\n`);
  });
}

const kill = (child: ChildProcess): boolean => child.kill('SIGKILL');

function read(text: string): ContainerAnswer | null {
  try {
    return JSON.parse(text) as ContainerAnswer;
  } catch {
    return null;
  }
}
