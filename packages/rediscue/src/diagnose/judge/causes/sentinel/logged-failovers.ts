import type { EndpointView } from '../define.ts';
import { isInDrill } from '../harm/drills.ts';
import { endpointAt, type LogEvent, watchersOf } from '../live/index.ts';

/** Failovers that belong together, and how long they are reported. */
export const windowMs = 10 * 60 * 1000;
/** A failover that has begun goes on for some seconds when the primary answers again. */
const endingMs = 10_000;
/** Sentinel's default delay before it considers a server down. */
const defaultDownAfterMs = 30_000;
/** INFO, which says how long a server is up, is asked some seconds after the time that counts as now. */
const askedMs = 10_000;

export interface Failover {
  atMs: number;
  /** The server that was replaced had not stopped. */
  wasAlive: boolean;
}

export const timeOf = (event: LogEvent): number => Date.parse(event.at ?? '');

/** Failovers of a primary that had seemed dead, by a Sentinel's log. Planned ones and drills don't count. */
export function bySentinel(at: EndpointView, name: string): Failover[] {
  const found: Failover[] = [];
  const downAfterMs =
    watchersOf(at.target).find((watcher) => watcher.at === at)?.primary.downAfterMs ?? defaultDownAfterMs;
  let dead = { fromMs: 0, toMs: 0 };
  for (const event of at.get('log')?.events ?? []) {
    if (event.detail.name !== name || (event.detail.type ?? 'master') !== 'master') continue;
    const atMs = timeOf(event);
    if (event.kind === 'sentinel-sdown' || event.kind === 'sentinel-odown')
      dead = { fromMs: atMs > dead.toMs ? atMs : dead.fromMs, toMs: Number.POSITIVE_INFINITY };
    if (event.kind === 'sentinel-sdown-cleared') dead.toMs = atMs + endingMs;
    if (event.kind !== 'sentinel-switched') continue;
    const { fromHost: host = '', fromPort } = event.detail;
    const replaced = endpointAt(at.target, { host, port: Number(fromPort) });
    const uptime = replaced?.infoNumber('uptime_in_seconds');
    // A supervisor may restart a server that crashed before Sentinel replaces it.
    const wasAlive = uptime !== undefined && at.nowMs - uptime * 1000 < dead.fromMs - downAfterMs - askedMs;
    if (atMs <= dead.toMs && !(replaced && isInDrill(replaced, atMs))) found.push({ atMs, wasAlive });
    dead = { fromMs: 0, toMs: 0 };
  }
  return found;
}
