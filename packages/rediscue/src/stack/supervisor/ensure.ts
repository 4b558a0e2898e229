import { spawn } from 'node:child_process';
import { closeSync, openSync, realpathSync, statSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { hasProc } from '../../common/os/proc.ts';
import { withSystemTools } from '../../common/os/shell.ts';
import { until } from '../../common/time/wait.ts';
import { layout } from '../layout.ts';
import { environmentOfPrograms } from '../processes/environment.ts';
import { findSupervisors } from '../processes/find.ts';
import { markOwn, startMarked } from '../processes/marked.ts';
import { resume } from '../processes/process-info.ts';

/** In a checkout it is beside this file; in the published package it is a file in `dist/`. */
const program = fileURLToPath(
  new URL(import.meta.url.endsWith('.ts') ? './main.ts' : './supervisor.mjs', import.meta.url),
);

/**
 * A shell that restarts the supervisor whenever that is killed, until it exits with 0. It takes a megabyte. When the
 * shell itself is killed, the supervisor notices and starts both again.
 */
const guard = `until "$0" "$@"; do ${withSystemTools('sleep 0.2')} || ${withSystemTools('sleep 1')}; done`;

/**
 * Starts the supervisor of a stack's folder in its own session. When another one already runs there, the new one exits.
 */
export function startSupervisor(folder: string): void {
  const log = openSync(layout(folder).supervisorLog, 'a', 0o600);
  try {
    const command = [process.execPath, program, folder];
    startMarked(layout(folder), 'guard', folder, (input) =>
      spawn('/bin/sh', ['-c', guard, ...command], {
        cwd: folder,
        detached: true,
        stdio: [input, log, log],
        env: environmentOfPrograms(),
      }),
    ).unref();
  } finally {
    closeSync(log);
  }
}

/** The process ID of the folder's supervisor; null when none runs. */
export const supervisorOf = (folder: string): number | null => findSupervisors(realpathSync(folder))[0]?.pid ?? null;

const maxElectionPauseMs = 100;

/** Whether this process is the folder's one supervisor. If not, it must exit. */
export async function becomeSupervisor(folder: string): Promise<boolean> {
  const files = layout(folder);
  if (hasProc()) {
    // Two supervisors that start at once see each other, because both work in the folder from their first moment.
    if (supervisorOf(folder) !== process.pid) return false;
    markOwn(files, 'supervisor');
    return true;
  }
  // An older one may set its mark later. So only one that is alone stays, and two that see each other both try again.
  while (supervisorOf(folder) === null) {
    const mark = markOwn(files, 'supervisor');
    if (findSupervisors(folder).every(({ pid }) => pid === process.pid)) return true;
    mark?.[Symbol.dispose]();
    await sleep(Math.random() * maxElectionPauseMs);
  }
  return false;
}

/** Makes sure that a supervisor runs, and is not stopped (SIGSTOP). */
export async function ensureSupervisor(folder: string, signal: AbortSignal): Promise<void> {
  const [running] = findSupervisors(realpathSync(folder));
  if (running !== undefined) resume(running);
  for (let tries = 0; supervisorOf(folder) === null; tries += 1) {
    signal.throwIfAborted();
    if (tries % 100 === 0) startSupervisor(folder);
    await sleep(20);
  }
}

/** The start time of a process and the time of a file are less exact than this. */
const clockToleranceMs = 100;

/**
 * Whether the stack's description changed after its supervisor started. An `up` that was interrupted could not restart
 * it.
 */
export function isBehind(folder: string): boolean {
  const [running] = findSupervisors(realpathSync(folder));
  return running !== undefined && running.startedAt + clockToleranceMs < statSync(layout(folder).stack).mtimeMs;
}

/** Replaces the supervisor by a new one, which reads `stack.json` again. Servers are not affected. */
export async function renewSupervisor(folder: string, signal: AbortSignal): Promise<void> {
  const pid = supervisorOf(folder);
  // The shell that started it starts the next one.
  if (pid !== null) process.kill(pid, 'SIGKILL');
  await until(() => pid === null || supervisorOf(folder) !== pid, Number.POSITIVE_INFINITY, { signal, everyMs: 20 });
  await ensureSupervisor(folder, signal);
}
