import { isOfCache } from '../../../../common/aws/cache-name.ts';
import type { CloudContext } from '../provider.ts';
import { type Cache, type Caches, readCaches } from './caches.ts';
import { readEcs, readStoppedTasks } from './ecs.ts';
import type { Inquiry } from './inquiry.ts';
import { readFunctions } from './lambda.ts';
import { readNetworks } from './networks.ts';
import { checkRoles } from './roles.ts';
import { likeness, type Runner } from './runner.ts';
import { type User, usersOf } from './users.ts';

/**
 * Caches of a region, and what runs the app there, which is returned. Accounts hold much that belongs to others: that
 * is left out.
 */
export async function lookIntoRegion(inquiry: Inquiry, { hosts, folder, scope }: CloudContext): Promise<Runner[]> {
  const own = new Set(hosts.map((host) => host.toLowerCase()));
  const isWanted = (name: string) => scope.services?.includes(name) ?? true;
  const rank = likeness(folder, hosts);
  const usesMemoryDb = hosts.some((host) => host.includes('.memorydb.'));
  const [caches, ...lists] = await Promise.all([
    readCaches(inquiry, usesMemoryDb).then((found) => {
      // These don't wait for the services, of which there may be many.
      reportCaches(inquiry, found, own);
      return found;
    }),
    readEcs(inquiry, isWanted, rank),
    readFunctions(inquiry, isWanted),
  ]);
  const runners = lists.flat();
  const app = { hosts: hostsBehind(caches.all, own), isNamed: scope.services !== undefined, rank };
  const users = await usersOf(inquiry, runners, caches.all, app);
  const led = withNodes(caches.all, ({ instance }) => users.some((user) => leadsTo(user.hosts, instance)));
  for (const { command, says } of own.size === 0 && users.length === 0 ? caches.all : led)
    inquiry.report(command, says);
  for (const user of users) reportUser(inquiry, user, runners);
  await Promise.all([
    ...users.filter(({ runner }) => runner.isStuck).map(({ runner }) => readStoppedTasks(inquiry, runner)),
    readNetworks(
      inquiry,
      users.flatMap(({ runner }) => runner.service ?? []),
      led.map(({ instance }) => instance),
    ),
    checkRoles(inquiry, users),
  ]);
  return users.map(({ runner }) => runner);
}

const leadsTo = (hosts: ReadonlySet<string>, { endpoints }: Cache['instance']): boolean =>
  endpoints.some(({ host }) => hosts.has(host.toLowerCase()));

/** These caches. The nodes of a replication group have the security groups that its own description lacks. */
function withNodes(all: readonly Cache[], isChosen: (cache: Cache) => boolean): Cache[] {
  const chosen = new Set(all.filter(isChosen).flatMap(({ instance: { name, nodeOf } }) => [name, nodeOf ?? name]));
  return all.filter(({ instance: { name, nodeOf } }) => chosen.has(name) || (nodeOf !== null && chosen.has(nodeOf)));
}

/** The caches that the app's own settings lead to, and that the list is whole. */
function reportCaches(inquiry: Inquiry, { all, isWhole, denied }: Caches, own: ReadonlySet<string>): void {
  const labels = [...own].flatMap((host) => (/\.amazonaws\.com/.test(host) ? host.split('.').slice(0, 2) : []));
  const ours = withNodes(
    all,
    // One that is being created has no address yet.
    ({ instance }) => leadsTo(own, instance) || labels.some((label) => isOfCache(instance.name, label)),
  );
  for (const { command, says } of ours) inquiry.report(command, says);
  // An account may lack the rights for a kind of cache that it doesn't have.
  if (ours.length === 0) for (const { command, says } of denied) inquiry.report(command, says);
  const listing = { provider: 'aws', kind: 'instance', region: inquiry.client.region };
  if (isWhole) inquiry.report('elasticache describe-replication-groups', { schema: 1, listings: [listing] });
}

/** The app's hosts, with all others of the same caches. */
const hostsBehind = (caches: readonly Cache[], own: ReadonlySet<string>): Set<string> =>
  new Set([
    ...own,
    ...caches.flatMap(({ instance }) =>
      leadsTo(own, instance) ? instance.endpoints.map(({ host }) => host.toLowerCase()) : [],
    ),
  ]);

function reportUser(inquiry: Inquiry, { runner, secrets }: User, all: readonly Runner[]): void {
  for (const { report } of secrets) report();
  const others = new Set(all.flatMap((other) => (other === runner ? [] : other.runs)));
  for (const { command, says, definition } of runner.answers) {
    // A newer one may be that of another environment.
    const isOfOther = definition != null && others.has(definition) && !runner.runs.includes(definition);
    if (!isOfOther) inquiry.report(command, says);
  }
}
