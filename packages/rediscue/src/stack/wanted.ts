import { layout } from './layout.ts';
import type { DesiredState, Member } from './stack.ts';
import { readState, writeState } from './state-file.ts';

/** Stores a new request, which the supervisor reads at its next check. An accepted loss of data stays accepted. */
export function writeWanted(folder: string, wanted: DesiredState): void {
  const { lossAccepted } = readWanted(folder) ?? {};
  writeState(layout(folder).wanted, { ...(lossAccepted === undefined ? {} : { lossAccepted }), ...wanted });
}

/** Whether this member is to be restarted to apply changed settings. */
export const isOutdated = (wanted: DesiredState | null, { name }: Pick<Member, 'name'>, startedAt: number): boolean =>
  startedAt < Date.parse(wanted?.freshSince ?? '') && wanted?.outdated?.includes(name) !== false;

/** The part of a request that concerns a restart. It continues whatever else is requested. */
export function restartOf({
  freshSince,
  outdated,
}: Partial<DesiredState> = {}): Pick<DesiredState, 'freshSince' | 'outdated'> {
  return { ...(freshSince === undefined ? {} : { freshSince }), ...(outdated === undefined ? {} : { outdated }) };
}

/** Accepts that current data may be missing later: a person knows about it, or has replaced the data. */
export function acceptLoss(folder: string): void {
  writeWanted(folder, { ...(readWanted(folder) ?? { state: 'down' }), lossAccepted: new Date().toISOString() });
}

export const readWanted = (folder: string): DesiredState | null => readState(layout(folder).wanted);

/** The last planned failover that was done or dropped. `events.jsonl` says which. */
export const answeredFailover = (folder: string): string | null =>
  readState<{ answered: string | null }>(layout(folder).leader)?.answered ?? null;
