import type { Part } from './schema.ts';

type Rollout = Part<'services'>['rollout'];

const rollouts = new Map<string, Rollout>([
  // ECS
  ['IN_PROGRESS', 'rolling-out'],
  ['COMPLETED', 'done'],
  ['FAILED', 'failed'],
  // Lambda and Container Apps
  ['InProgress', 'rolling-out'],
  ['Successful', 'done'],
  ['Succeeded', 'done'],
  ['Failed', 'failed'],
  // Cloud Run: the condition `Ready`, and the state of its second API
  ['Unknown', 'rolling-out'],
  ['True', 'done'],
  ['False', 'failed'],
  ['CONDITION_SUCCEEDED', 'done'],
  ['CONDITION_FAILED', 'failed'],
  // Cloud Functions
  ['DEPLOYING', 'rolling-out'],
  ['DEPLOY_IN_PROGRESS', 'rolling-out'],
  ['ACTIVE', 'done'],
]);

/** How far a service's latest change is, by the status that its provider reports. */
export const rolloutOf = (status: string | null): Rollout => rollouts.get(status ?? '') ?? 'unknown';
