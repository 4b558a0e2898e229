import { wholeReplica } from '../../../diagnose/causes/live/waiting-replicas.ts';
import type { EndpointView } from '../../../diagnose/causes/view.ts';
import { copyReplica } from '../../operations/copy-replica.ts';
import type { Plan } from '../../runbook.ts';
import { type StoppedData, starting, startNote } from '../../stopped-server.ts';

/** Repairs a dead primary with the data of its replica. Null if no replica is known to have all of it. */
export function fromReplica(at: EndpointView, { folder, names }: StoppedData): Plan | null {
  const replica = wholeReplica(at);
  if (replica === undefined) return null;
  const { subject, keys } = replica;
  const seconds = 1 + Math.round(keys / 100_000);
  const start = starting(at, seconds, { loads: names.usesLog ? 'log' : 'snapshot', copied: subject });
  return {
    title: `Repair ${at.subject} with the data of its replica`,
    operations: [copyReplica({ replica: subject, keys, folder, names, atMs: at.nowMs, seconds }), ...start],
    notes: [`Only writes that hadn't reached ${subject} are lost.`, ...startNote(start, at)],
  };
}
