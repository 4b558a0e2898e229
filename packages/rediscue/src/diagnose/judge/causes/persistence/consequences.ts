import type { CauseCode } from '../catalogue.ts';
import { failedStart } from '../define.ts';

/** Symptoms of unreadable data: some damage crashes the server with a bug report, some only after it began to load. */
export const explainedByUnreadableData = [
  ...failedStart,
  'process/crashed',
  'process/loading',
] as const satisfies CauseCode[];

/** Symptoms of a server that cannot write its data. */
export const explainedByFailedSave = [
  'persistence/writes-blocked',
  'persistence/stale',
  'latency/disk-sync',
] as const satisfies CauseCode[];
