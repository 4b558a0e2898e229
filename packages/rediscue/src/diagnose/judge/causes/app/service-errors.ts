import type { RecentLog } from '../../../../facts/app.ts';
import type { EndpointView, ProjectView } from '../define.ts';
import { isSocketOf } from '../network/closed-socket.ts';
import type { ReadError } from './error-kinds.ts';

/** A server that was checked at its port also has a socket. */
export function withOwnSocket(error: ReadError, project: ProjectView): ReadError {
  const targets = project.targets.filter(({ entries }) => entries.some((at) => isSocketOf(at, error.address)));
  return targets.length === 0 ? error : { ...error, targets, isOtherAddress: false };
}

/** The socket that the error names is still closed to the service. */
export const isStillDenied = ({ row, address }: ReadError, { socket }: RecentLog): boolean =>
  row.id === 'connection/socket-denied' && socket?.path === address;

/** Without the PINGs that lacked a login: each diagnosis sends one, and so do many health checks. */
function counted(at: EndpointView, code: string): number {
  const pings = code === 'NOAUTH' ? (/rejected_calls=(\d+)/.exec(at.info('cmdstat_ping') ?? '')?.[1] ?? 0) : 0;
  return Number(/\d+/.exec(at.info(`errorstat_${code}`) ?? '')?.[0]) - Number(pings);
}

/**
 * Any service of the machine may use another Redis. Its error has to name this one, or be a refusal that this one has
 * counted. A single error of a service that goes on is no fault of Redis.
 */
export function isOfCheckedServer(error: ReadError, found: RecentLog): boolean {
  const { row, event, address, targets } = error;
  if (row.level === 'warning') return false;
  if (event.count < 2 && !found.unit?.hasFailed && !isStillDenied(error, found)) return false;
  if (address !== null) return targets.length > 0;
  if (row.origin !== 'reply' || row.class === 'bad-request') return false;
  const prefixes = [row.id.replace('reply/', '').toUpperCase(), ...(event.text.match(/\b(?!ERR\b)[A-Z]{3,}\b/g) ?? [])];
  // Apps often log one error twice.
  const hasCounted = (at: EndpointView) => prefixes.some((each) => counted(at, each) > Math.max(1, event.count / 3));
  return targets.some(({ entries }) => entries.some(hasCounted));
}
