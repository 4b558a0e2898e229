import type { Part } from '../facts/schema.ts';
import type { Service } from './environment.ts';

/** The state for each deployment status: https://docs.railway.com/deployments/reference */
const states: Readonly<Record<string, Part<'instances'>['state']>> = {
  SUCCESS: 'ready',
  SLEEPING: 'asleep',
  CRASHED: 'failed',
  FAILED: 'failed',
  REMOVED: 'failed',
  REMOVING: 'deleting',
  INITIALIZING: 'creating',
  BUILDING: 'creating',
  DEPLOYING: 'creating',
  QUEUED: 'creating',
  WAITING: 'creating',
  NEEDS_APPROVAL: 'creating',
};

/** A new deployment leaves the one before it running until it works itself. */
export function stateOf({ active, latest }: Service): Pick<Part<'instances'>, 'state' | 'status'> {
  const shown = active.find(({ status }) => status === 'SUCCESS') ?? latest;
  if (shown === null) return { status: 'not deployed', state: 'failed' };
  return { status: shown.status, state: states[shown.status] ?? 'unknown' };
}

/** How far the latest deployment is. */
export function rolloutOf({ latest }: Service): Part<'services'>['rollout'] {
  const state = states[latest?.status ?? ''];
  if (state === 'ready' || state === 'asleep') return 'done';
  if (state === 'creating') return 'rolling-out';
  return state === 'failed' ? 'failed' : 'unknown';
}
