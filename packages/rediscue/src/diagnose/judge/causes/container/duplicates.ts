import type { EndpointView } from '../define.ts';
import { type Container, connectFailure, servingContainers } from '../live/index.ts';

/** Containers that are configured for the same port of this host. */
export interface Duplicates {
  /** The one that uses the port. */
  holder: Container;
  others: readonly Container[];
  /** One that can't start because of it. */
  blocked: Container | undefined;
  /** The one that is probably left over. */
  extra: Container;
}

export function duplicates(at: EndpointView): Duplicates | null {
  const own = servingContainers(at).filter(({ tiedBy }) => tiedBy.includes('published'));
  const [holder] = own.filter(({ state }) => state === 'running' || state === 'paused' || state === 'restarting');
  const others = own.filter((each) => each !== holder);
  const [first] = others;
  if (!holder || !first) return null;
  const blocked = others.find(wasRefused) ?? others.find((each) => wasTriedInVain(each, holder));
  // If the other container was stopped, a missing answer has another reason.
  if (!blocked && connectFailure(at) === 'timed-out') return null;
  return { holder, others, blocked, extra: blocked ? holder : first };
}

/** The container engine refused to start it because the port is in use. */
const wasRefused = ({ error }: Container): boolean =>
  error !== null && /already (allocated|in use)|port is already|address already in use/i.test(error);

/**
 * Podman does not record a refused start. Its signs are: the container exists, its files for a start are written, and
 * it never ran.
 */
const wasTriedInVain = ({ error, state, startTried, startedAt, createdAt }: Container, holder: Container): boolean =>
  error === null &&
  state === 'created' &&
  startTried &&
  startedAt === null &&
  createdAt !== null &&
  holder.createdAt !== null &&
  Date.parse(createdAt) > Date.parse(holder.createdAt);
