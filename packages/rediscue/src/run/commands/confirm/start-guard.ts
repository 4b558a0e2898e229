import { fileURLToPath } from 'node:url';
import { spawn } from '../../../common/os/spawn.ts';
import { until } from '../../../common/time/wait.ts';
import { runErrors } from '../../contract/errors.ts';
import { hasGuard } from '../../journal/confirmation.ts';
import { runsOf } from '../../journal/records.ts';
import type { RunContext } from '../contract.ts';

/** In a checkout it is beside this file; in the published package it is a file in `dist/`. */
const program = fileURLToPath(new URL(import.meta.url.endsWith('.ts') ? './guard.ts' : './guard.mjs', import.meta.url));

/** What the guard reads from standard input. */
export interface GuardRequest {
  target?: string | undefined;
}

const everyMs = 20;
const startingMs = 20_000;

/**
 * Starts the process that undoes a run unless somebody confirms it, in a session of its own: neither a closed terminal
 * nor the end of this process stops it. Throws `run/no-guard`.
 */
export async function startGuard(id: string, target: string | undefined, context: RunContext): Promise<void> {
  const child = spawn(process.execPath, [program, id], {
    cwd: context.folder,
    env: { ...context.environment },
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  let why: string | null = null;
  child.once('error', (error) => {
    why = error.message;
  });
  child.once('exit', (status, signal) => {
    why ??= `it exited with ${signal ?? `status ${status}`}`;
  });
  child.stdin.on('error', () => undefined);
  child.stdin.end(JSON.stringify({ target } satisfies GuardRequest));
  child.unref();
  const isGuarded = () => hasGuard(runsOf(context.folder), id);
  await until(() => why !== null || isGuarded(), startingMs, { signal: context.signal, everyMs });
  if (!isGuarded()) throw runErrors.noGuard({ why: why ?? 'it took too long' });
}
