import { allOf, type EndpointView, type Some } from '../define.ts';
import { isSentinel } from '../live/index.ts';
import { failedCommands } from './commands.ts';
import { droppedConnections, noPrimary, refusedConnections } from './connections.ts';
import { deniedCommands, refusedLogins } from './denials.ts';
import { recordedIncidents } from './incidents.ts';
import { evictedKeys, flushedKeys } from './keys.ts';
import { failedSaves, failover, restart } from './lifecycle.ts';
import type { HarmLine } from './line.ts';
import { heldWrites, pastStalls } from './stalls.ts';

/** Lost data first. */
const readers: readonly ((at: EndpointView) => Some<HarmLine>)[] = [
  flushedKeys,
  restart,
  evictedKeys,
  failedCommands,
  deniedCommands,
  heldWrites,
  refusedConnections,
  droppedConnections,
  failedSaves,
  pastStalls,
  failover,
  refusedLogins,
];

/** What a server refused, lost or held up, whatever the cause. What is normal isn't in it. */
export function harmAt(at: EndpointView): HarmLine[] {
  const own = isSentinel(at) ? [] : allOf(readers.map((read) => read(at)));
  return [...allOf(noPrimary(at)), ...own, ...recordedIncidents(at)];
}

/** The part of a finding's key that stands for a line. */
export const nameOf = ({ kind, reason }: HarmLine): string => (reason === undefined ? kind : `${kind} ${reason}`);
