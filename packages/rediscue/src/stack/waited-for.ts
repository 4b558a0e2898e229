import type { StackStatus } from './contract.ts';

/** What is still to come, in a few words. */
export function waitedFor({ nodes, sentinels, problems }: StackStatus): string {
  const missing = [...nodes, ...sentinels].filter(({ state }) => state !== 'running').map(({ name }) => name);
  if (missing.length > 0) return `waiting for ${missing.join(', ')}`;
  return problems[0] ?? 'all servers are ready';
}
