import { type Endpoint, reachedPort, type Target } from '../../../../redis/target/index.ts';

const none = { credentials: { username: null, password: null }, sentinelCredentials: null, admin: null };

export const hasPassword = ({ credentials, sentinelCredentials, admin }: Target): boolean =>
  [credentials, sentinelCredentials, admin].some((login) => login?.password != null);

/**
 * Decides which servers get credentials: those that a target names, and those that one of these announces as its own
 * group. For every other server the target has none, so no later stage can send any.
 */
export function entitled(endpoint: Endpoint, target: Target): Target {
  const isNamed =
    endpoint.path === null
      ? target.fact.addresses.some(({ host, port }) => host === endpoint.host && port === endpoint.port)
      : endpoint.path === target.fact.path;
  return withheldBecause(endpoint, target) === null && (isNamed || endpoint.announcedBy !== undefined)
    ? target
    : { ...target, ...none };
}

/**
 * Why a server that the target names gets none of its credentials. Null when it may have them, or when there are none.
 */
export function withheldBecause(endpoint: Endpoint, target: Target): string | null {
  if (!hasPassword(target)) return null;
  const port = reachedPort(endpoint);
  if (target.isOfStoppedStack)
    return `your stack is stopped, and another server uses its port ${port}, so that one got no password`;
  if (target.otherServer !== undefined)
    return `${target.otherServer}, so ${endpoint.path ?? `port ${port}`} got no password`;
  if (guessedPart(target) !== null) return `its address is not valid, so the server on port ${port} got no password`;
  if (!endpoint.via?.isUnproven) return null;
  return (
    `no container engine can be asked whose server answers on port ${port}, so it got no password. ` +
    `Run this where \`docker ps\` works, or name the server: rediscue diagnose redis://127.0.0.1:${port}`
  );
}

/** The host or port that can't be read, so that a default takes its place. The server there was never named. */
export function guessedPart({ fact }: Target): Target['fact']['problems'][number] | null {
  const usual = fact.addresses.find(({ port }) => port === 6379 || port === 26379)?.port;
  const guessed = fact.problems.find(({ kind, part, text, tolerated, client }) => {
    if (tolerated || client !== undefined || kind === 'altered-value') return false;
    if (part === 'host') return kind === 'unset-variable';
    // `tcp://10.0.0.1:6379` is no port, but it has one.
    return part === 'port' && usual !== undefined && !text?.split(/\D+/).includes(String(usual));
  });
  return guessed ?? null;
}
