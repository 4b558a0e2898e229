import { hasRecovered, type QueueCode } from '../../diagnose/judge/causes/queue/rules.ts';
import type { PlannedServer } from '../agent/plan.ts';
import type { Incident } from '../store/tables/incidents.ts';
import { isReplica, queuesIn } from '../traffic/queues.ts';
import { serverOf } from './explains.ts';
import type { Diagnosis } from './root-cause.ts';

/** Whether a diagnosis that no longer finds the problem of a queue has not seen it recover either. */
export function isQueueUnchanged(
  { report }: Diagnosis,
  { key, cause }: Pick<Incident, 'key' | 'cause'>,
  servers: readonly PlannedServer[],
): boolean {
  if (!cause?.startsWith('queue/')) return false;
  const factsOf = ({ subject }: PlannedServer) => report.evidence.filter((each) => each.subject === subject.instance);
  const queuesOf = (server: PlannedServer) => queuesIn(factsOf(server));
  const keyParts = key.split(' | ');
  // After a failover, another server has the queue.
  const readings = servers
    .flatMap((server) => queuesOf(server) ?? [])
    .flatMap((all) => all.queues.map((queue) => ({ queue, all })))
    .filter(({ queue }) => keyParts.includes(queue.key) && (queue.group === null || keyParts.includes(queue.group)));
  if (readings.length > 0) return readings.some(({ queue, all }) => !hasRecovered(cause as QueueCode, queue, all));
  const server = serverOf({ key }, servers);
  if (server !== undefined && !isReplica(factsOf(server))) return queuesOf(server) === null;
  // Its server was replaced: only a new primary without the queue shows that it is gone.
  const primaries = servers.filter((each) => !each.isSentinel && !each.isAbsent && !isReplica(factsOf(each)));
  return servers.length > 0 && (primaries.length === 0 || primaries.some((each) => queuesOf(each) === null));
}
