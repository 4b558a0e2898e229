import { existsSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { takeDown, untilUp, type WaitOptions, type WaitResult } from './await.ts';
import { writeAccess } from './connect/index.ts';
import { applyLive, hasSecrets, prepare, secretsOf } from './files/index.ts';
import { layout } from './layout.ts';
import type { DesiredState, Stack } from './stack.ts';
import { readState } from './state-file.ts';
import { ensureSupervisor, isBehind, renewSupervisor } from './supervisor/ensure.ts';
import { readWanted, restartOf, writeWanted } from './wanted.ts';

/**
 * Makes the running stack match its description. It can be called again after any interruption. Running servers take
 * over new settings where they can; otherwise they are restarted one at a time. `mayDiffer`: running servers may
 * have other settings than their files.
 */
export async function bringUp(
  folder: string,
  stack: Stack,
  { mayDiffer, ...waiting }: WaitOptions & { timeoutMs: number; mayDiffer: boolean },
): Promise<WaitResult> {
  const { signal } = waiting;
  const description = layout(folder).stack;
  // Running servers don't know the new passwords, and would refuse every connection.
  if (existsSync(description) && !(await hasSecrets(folder))) await takeDown(folder, stack, { signal });
  const hasChanged = !isDeepStrictEqual(readState(description), stack);
  const changes = await prepare(folder, stack, { signal });
  await writeAccess(folder, stack, (await secretsOf(folder)).app);
  requestUp(folder, {});
  // A running supervisor still has the old description.
  if (hasChanged || isBehind(folder) || changes.some(({ how }) => how !== 'new')) await renewSupervisor(folder, signal);
  else await ensureSupervisor(folder, signal);
  const first = await untilUp(folder, stack, waiting);
  // The append-only file can only be switched on or off on a running server, whatever its file says.
  if (!first.isUp || !(mayDiffer || changes.some(({ what }) => what === 'appendonly'))) return first;
  const pending = await applyLive(folder, stack, signal);
  if (pending.length === 0) return first;
  requestUp(folder, { freshSince: new Date().toISOString(), outdated: pending.flatMap(({ member }) => member ?? []) });
  return untilUp(folder, stack, waiting);
}

/** Continues a restart that has begun, but drops a failover that was requested earlier: it would surprise people. */
function requestUp(folder: string, more: Pick<DesiredState, 'freshSince' | 'outdated'>): void {
  writeWanted(folder, { state: 'up', ...restartOf({ ...readWanted(folder), ...more }) });
}
