import type { FactData } from '../../../../facts/index.ts';
import type { EndpointView } from '../define.ts';
import { serverContainer } from './containers.ts';
import { appendOnlyOn, directive, isDown, keyCounts } from './server.ts';
import { isWatched, roleOf, sourceOf, standsAt } from './topology.ts';

export type WaitingReplica = FactData<'localReplicas'>['replicas'][number];

/** A primary writes its last snapshot, and a replica notices its end, at about the same time. */
const sameTimeMs = { snapshot: 60_000, log: 5000 };

/** The replicas of a primary that the project's targets lead to. */
export const checkedReplicasOf = (primary: EndpointView): EndpointView[] =>
  primary.target.project.targets
    .flatMap(({ endpoints }) => endpoints)
    .filter((at) => {
      const source = sourceOf(at);
      return roleOf(at) === 'replica' && source !== undefined && standsAt(primary, source);
    });

/** Every known replica of a primary that may have keys, the newest first. */
export function waitingReplicas(primary: EndpointView): WaitingReplica[] {
  const checked = checkedReplicasOf(primary);
  const local = (primary.get('localReplicas')?.replicas ?? []).filter(
    ({ subject }) =>
      !checked.some((at) => standsAt(at, { host: subject.split(':')[0] ?? '', port: Number(subject.split(':')[1]) })),
  );
  const all = checked.map(
    (at): WaitingReplica => ({
      subject: at.subject,
      keys: keyCounts(at)?.keys ?? null,
      offset: at.infoNumber('slave_repl_offset') ?? -1,
      downSeconds: at.infoNumber('master_link_down_since_seconds') ?? null,
      version: at.info('valkey_version') ?? at.info('redis_version') ?? null,
    }),
  );
  return [...new Map([...all, ...local].map((each) => [each.subject, each])).values()]
    .filter(({ keys }) => keys !== 0)
    .toSorted((one, other) => other.offset - one.offset);
}

/** The replica whose data can replace the damaged files of a dead primary: it was linked until their last write. */
export function wholeReplica(primary: EndpointView): (WaitingReplica & { keys: number }) | undefined {
  const data = primary.get('data');
  if (!isDown(primary) || data?.state !== 'ok' || serverContainer(primary)?.pod) return undefined;
  // A group that knows its replica promotes it instead.
  const isGroup = checkedReplicasOf(primary).some((at) => at.target === primary.target || isWatched(at));
  if (isGroup || directive(primary, 'cluster-enabled') === 'yes') return undefined;
  const files = [data.snapshot, ...(data.appendOnly?.parts ?? [])];
  const writtenMs = Math.max(...files.map((file) => Date.parse(file?.modifiedAt ?? '') || 0));
  const own = primary.get('log')?.events.findLast(({ kind }) => kind === 'started')?.detail.version;
  const series = (version: string | null) => version?.split('.', 2).join('.');
  const [newest] = waitingReplicas(primary);
  if (newest?.keys == null || newest.downSeconds === null || newest.downSeconds < 0) return undefined;
  const isCurrent =
    primary.nowMs - newest.downSeconds * 1000 > writtenMs - sameTimeMs[appendOnlyOn(primary) ? 'log' : 'snapshot'];
  const isLoadable = own === undefined || series(own) === series(newest.version);
  return isCurrent && isLoadable ? { ...newest, keys: newest.keys } : undefined;
}
