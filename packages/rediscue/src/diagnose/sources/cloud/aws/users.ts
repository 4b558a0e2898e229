import type { Cache } from './caches.ts';
import type { Inquiry } from './inquiry.ts';
import { hostsIn, type Runner, redisVariables } from './runner.ts';
import { type ReadSecret, type Reference, readSecrets } from './secrets.ts';

/** More would be of other apps. */
const maxSecrets = 20;

const howToName = 'name the services of this app in `cloud.aws.services` of rediscue.yaml';

/** A service that uses a Redis, and the secrets that it needs for it. */
export interface User {
  runner: Runner;
  references: Reference[];
  secrets: ReadSecret[];
  /** The hosts of the Redis. Empty if they are unknown. */
  hosts: ReadonlySet<string>;
}

interface App {
  /** Hosts of its Redis, with all others of the same caches. */
  hosts: ReadonlySet<string>;
  /** Somebody named its services. */
  isNamed: boolean;
  /** How much a name of a service has in common with it. */
  rank: (name: string) => number;
}

/**
 * The services that run this app: those that lead to its Redis or, if that is unknown, those chosen by their names or
 * their number. Secrets of other services aren't read.
 */
export async function usersOf(
  inquiry: Inquiry,
  all: readonly Runner[],
  caches: readonly Cache[],
  app: App,
): Promise<User[]> {
  const known = new Set(caches.flatMap(({ instance }) => instance.endpoints.map(({ host }) => host.toLowerCase())));
  const isOwn = (hosts: ReadonlySet<string>) => [...hosts].some((host) => app.hosts.has(host));
  // If the project uses a Redis outside AWS, such as a local one, any service may belong to it.
  const isHere = [...app.hosts].some((host) => /\.amazonaws\.com/.test(host));
  const mayBeOwn = (hosts: ReadonlySet<string>) => app.isNamed || !isHere || hosts.size === 0 || isOwn(hosts);
  const open = all
    .map((runner) => ({ runner, variables: redisVariables(runner, known) }))
    .filter(({ variables }) => variables.length > 0 && mayBeOwn(hostsIn(variables, new Map())))
    .toSorted((a, b) => app.rank(b.runner.name) - app.rank(a.runner.name));
  const references = new Map(open.flatMap(({ runner, variables }) => referencesOf(runner, variables)));
  const chosen = [...references.values()].slice(0, maxSecrets);
  if (chosen.length < references.size)
    inquiry.miss(`${references.size - chosen.length} of ${references.size} secrets of services`, howToName);
  const secrets = await readSecrets(inquiry, chosen);
  const values = new Map(secrets.flatMap(({ name, value }) => (value === null ? [] : [[name, value] as const])));
  const users = open
    .map(({ runner, variables }): User => {
      const own = new Set(referencesOf(runner, variables).map(([name]) => name));
      return {
        runner,
        references: chosen.filter(({ name }) => own.has(name)),
        secrets: secrets.filter(({ name }) => own.has(name)),
        hosts: hostsIn(variables, values),
      };
    })
    .filter(({ hosts }) => mayBeOwn(hosts));
  const sure = users.filter(({ runner, hosts }) => app.isNamed || isOwn(hosts) || app.rank(runner.name) > 0);
  if (sure.length > 0 || users.length < 2) return sure.length > 0 ? sure : users;
  inquiry.miss(`${users.length} services with a Redis`, `nothing shows which of them are this app: ${howToName}`);
  return [];
}

function referencesOf({ references }: Runner, variables: ReturnType<typeof redisVariables>): [string, Reference][] {
  return variables.flatMap(({ secret }): [string, Reference][] => {
    const from = secret && references.get(secret.name);
    return from ? [[secret.name, { name: secret.name, from, isOld: secret.version !== null }]] : [];
  });
}
