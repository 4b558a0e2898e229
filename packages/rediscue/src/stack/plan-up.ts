import type { StackSettings } from '../config/schema/index.ts';
import type { Change, StackStatus } from './contract.ts';
import { channelLimit, differences, hasSecrets, prepare, refuseUnreadable, stackOf } from './files/index.ts';
import { refuseForeign, stackIn } from './owner.ts';
import type { Stack } from './stack.ts';
import { readStatus } from './status.ts';

/** The changes that `rediscue up` would make in a folder. Making this plan changes nothing. */
export interface UpPlan {
  stack: Stack;
  /** In files and in running servers. */
  changes: Change[];
  /** There is a stack in the folder, whether it runs or not. */
  exists: boolean;
  /** Some of it runs. `up` then joins what somebody else started, and must not stop it. */
  isRunning: boolean;
  wasHealthy: boolean;
  /** Servers run that may have other settings than their files say. */
  mayDiffer: boolean;
  /** It changes something that is in use. New files need nobody's consent, and neither does a folder that was moved. */
  needsConsent: boolean;
}

/** Throws `stack/…` for settings that can't work. `onMoved`: the usual ports are taken, and the stack gets others. */
export async function planUp(
  folder: string,
  settings: StackSettings,
  { onMoved, signal }: NonNullable<Parameters<typeof stackOf>[2]> & { signal: AbortSignal },
): Promise<UpPlan> {
  const existing = stackIn(folder);
  refuseForeign(folder);
  const stack = await stackOf(settings, existing, { ...(onMoved && { onMoved }), signal });
  await refuseUnreadable(folder, stack, existing, signal);
  // Without the passwords no server can be asked. All of them get new ones, and restart.
  const before = existing === null || !(await hasSecrets(folder)) ? null : await readStatus(folder, existing, signal);
  const wasHealthy = before?.status === 'healthy';
  const inFiles = await prepare(folder, stack, { dryRun: true, signal });
  // A server that hangs can't be asked for its settings, and is repaired first.
  const inServers = wasHealthy ? await differences(folder, stack, signal) : [];
  const changes = joined(inFiles, inServers);
  const isRunning = before !== null && hasProcess(before);
  return {
    stack,
    changes,
    exists: existing !== null,
    isRunning,
    wasHealthy,
    mayDiffer: isRunning && (!wasHealthy || changes.length > 0),
    needsConsent: changes.some(({ how, what, to }) => how !== 'new' && what !== 'dir' && to !== channelLimit.to),
  };
}

/** If a file had no old value, take it from the running server. */
function joined(inFiles: readonly Change[], inServers: readonly Change[]): Change[] {
  const isSame = (one: Change, other: Change) => one.member === other.member && one.what === other.what;
  return [
    ...inFiles.map((change) => ({
      ...change,
      from: change.from ?? inServers.find((other) => isSame(other, change))?.from ?? null,
    })),
    ...inServers.filter((change) => !inFiles.some((other) => isSame(change, other))),
  ];
}

const hasProcess = ({ nodes, sentinels, supervisor }: StackStatus): boolean =>
  supervisor !== null || [...nodes, ...sentinels].some(({ pid }) => pid !== null);
