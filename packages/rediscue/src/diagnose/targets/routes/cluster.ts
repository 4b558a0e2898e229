import { accessPart, targetPart } from '../../../facts/diagnosis/not-checked.ts';
import type { Endpoint, Target } from '../../../redis/target/types.ts';
import type { DeclaredTarget } from '../../sources/files/project/index.ts';
import type { ProbeContext } from '../../sources/probes/context.ts';
import type { Cluster } from '../../sources/probes/kubernetes/cluster.ts';
import type { Route } from './route.ts';

/** Routes to servers that run in a cluster. */
export interface ClusterRoutes {
  /** To the first entry that can be reached. */
  whole: Route;
  toEntry(endpoint: Endpoint): Route;
  /** To a server that another one of the cluster names. */
  toLearned(endpoint: Endpoint): Promise<Route>;
}

/** Null: neither the target nor a program that uses it runs in the cluster. */
export async function clusterRoutes(
  cluster: Cluster,
  target: Target,
  declared: DeclaredTarget | null,
  entries: readonly Endpoint[],
  context: ProbeContext,
): Promise<ClusterRoutes | null> {
  if (declared !== null && !declared.consumers.some(({ program }) => cluster.has(program))) return null;
  const { name } = target.fact;
  const lacksFile = Object.entries(target.tls?.contents ?? {}).some(
    ([path, content]) => content === null && path !== target.tls?.extraAuthorityFile,
  );
  const isLoginKnown = declared?.isLoginUnknown !== true && !lacksFile;
  const found = await Promise.all(
    entries.map((entry) => cluster.findRoute(entry, target, declared, isLoginKnown, context)),
  );
  const isOutside = found.every((route) => route === null);
  if (isOutside && declared === null) return null;
  cluster.recordApps(target, declared, entries[0]?.subject ?? name, context);
  if (isOutside) {
    context.skip(
      targetPart(name),
      "it is outside the cluster, and a check from here can't show what a pod gets. To check the server itself, " +
        'run `rediscue diagnose` with its URL',
    );
    return { whole: 'not', toEntry: () => 'not', toLearned: async () => 'not' };
  }
  if (!isLoginKnown)
    context.skip(
      accessPart(name, `as ${declared?.consumers[0]?.name ?? 'the application'}`),
      `${lacksFile ? 'its TLS files' : 'its password'} could not be read` +
        (cluster.secretsRefusal === null ? '' : `, because ${cluster.secretsRefusal}`),
    );
  const routes = found.map((route): Route => route ?? 'here');
  return {
    whole: routes.find((route) => route !== 'not') ?? 'not',
    toEntry: (endpoint) => routes[entries.indexOf(endpoint)] ?? 'not',
    async toLearned(endpoint) {
      const route = await cluster.findRoute(endpoint, target, declared, isLoginKnown, context);
      if (route !== null) return route;
      context.skip(endpoint.subject, 'another server names this address, but no pod in the cluster has it');
      return 'not';
    },
  };
}
