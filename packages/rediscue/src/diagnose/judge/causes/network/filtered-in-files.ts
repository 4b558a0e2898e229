import { faultInFile } from '../declared/faults.ts';
import { placeText } from '../declared/places.ts';
import { passedLiveCheck } from '../declared/purpose.ts';
import { listed } from '../declared/server.ts';
import type { CauseFinding, ProjectView } from '../define.ts';

/**
 * Network policies that keep applications from the Service of their Redis: one item for each Service. Not every cluster
 * enforces them.
 */
export function filteredByPolicies(project: ProjectView): CauseFinding[] {
  // These kinds of cluster enforce no policy by default.
  const ignoring = project
    .objects('kubernetes-cluster')
    .find(({ data }) => !data.hasPolicyOption && !data.hasPolicyPlugin);
  const services = Map.groupBy(project.objects('kubernetes-filtered'), ({ data }) => data.service);
  return [...services].flatMap(([service, found]) => {
    const clients = [...new Set(found.map(({ data }) => `\`${data.client}\``))];
    const names = listed(clients);
    const lacks = `no policy lets ${clients.length === 1 ? 'it' : 'them'} in`;
    const [first] = found;
    if (first === undefined) return [];
    const policy = `The network policy \`${first.name}\``;
    return {
      severity: ignoring || passedLiveCheck(project, []) ? 'warning' : 'error',
      ...faultInFile({
        which: service,
        summary: ignoring
          ? `${policy} would keep ${names} from \`${service}\` in a cluster that enforces it: ${lacks}. ` +
            `${ignoring.name} (${placeText(ignoring.place)}) doesn't.`
          : `${policy} keeps ${names} from \`${service}\`: ${lacks}.`,
        fix: `Add a NetworkPolicy that allows ${names} to reach port ${first.data.port} of \`${service}\``,
        places: [first.place],
      }),
    };
  });
}

/** The name of a resource in its own module. */
const inModule = (address: string): string => address.replace(/^(?:module\.[^.]+\.)+/, '');

/** Clients in other security groups than those that a cache lets in. */
export const closedGroups = (project: ProjectView): CauseFinding[] =>
  project.objects('security-group-closed').map(({ name, place, data: { groups, cache, port, into, rule } }) => {
    const own = inModule(groups[0] ?? '');
    return {
      ...faultInFile({
        which: `${name} ${cache}`,
        summary:
          `\`${inModule(name)}\` can't reach \`${inModule(cache)}\`: it is in the security group \`${own}\`, and ` +
          `\`${inModule(into)}\` lets only others in.`,
        fix: `Add a rule to \`${inModule(into)}\` that lets \`${own}\` in at port ${port}`,
        places: [rule, place],
      }),
      why: `${inModule(into)} doesn't let ${own} in`,
    };
  });

/** Without subnets and a security group, AWS takes those of the account, and not those of the project. */
export const cachesApart = (project: ProjectView): CauseFinding[] =>
  project.objects('cache-outside-network').map(({ name: address, place, data: { attributes, isInDefault, group } }) => {
    const name = inModule(address);
    return {
      ...faultInFile({
        which: address,
        summary: isInDefault
          ? `\`${name}\` is not in the network that this project makes: without ${listed(attributes)}, AWS puts ` +
            'it into the default one, where the application gets no answer.'
          : `\`${name}\` does not get the security group \`${group?.name}\`, which opens its port: without ` +
            `${listed(attributes)}, the default group counts.`,
        fix:
          `Set ${listed(attributes)}` +
          `${group && !isInDefault ? `: \`[${group.name}.id]\`` : " to those of the application's network"}`,
        places: group ? [place, group.place] : [place],
      }),
      why: `${name} lacks ${listed(attributes)}`,
    };
  });

/** Clusters whose pods get the address of a cache that only another network reaches. */
export const clustersApart = (project: ProjectView): CauseFinding[] =>
  project.objects('cluster-outside-network').map(({ name, place, data }) => {
    const [cluster, cache] = [name, data.cache].map(inModule);
    return faultInFile({
      which: name,
      summary:
        `The pods of \`${cluster}\` can't reach \`${cache}\`: the cluster is in the network ` +
        `\`${data.network}\`, and the cache is in \`${data.cacheNetwork}\`.`,
      fix: `Set \`network\` of the cluster to \`${data.cacheNetwork}\`, with a subnetwork there`,
      places: [place, data.cachePlace],
    });
  });
