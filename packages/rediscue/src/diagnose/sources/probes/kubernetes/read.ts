import type { NotChecked } from '../../../../facts/index.ts';
import type { LiveObject, LiveObjects } from '../../files/kubernetes/live.ts';
import type { Api, Json } from './api.ts';
import { ClusterFault, isTotal } from './fault.ts';
import {
  isReady,
  isRunning,
  loosePods,
  type Namespace,
  nameOf,
  podsOf,
  readNamespace,
  referencedStores,
  whyUnread,
} from './namespace.ts';
import {
  containersOf,
  mountedForRedis,
  PodContainer,
  type StoreName,
  type Stores,
  storesAmong,
} from './pod-container.ts';

const maxStores = 120;

export interface ReadCluster {
  own: Namespace;
  live: LiveObjects;
  stores: Stores;
  /** Why Secrets could not be read; null if none was refused. */
  secretsRefusal: string | null;
}

/**
 * Reads the workloads of a namespace, and the objects that they refer to. Throws ClusterFault when every request would
 * fail.
 */
export async function readCluster(
  api: Api,
  namespace: string,
  report: (note: NotChecked) => void,
): Promise<ReadCluster> {
  const own = await readNamespace(api, namespace, report);
  const pods = own.pods ?? [];
  const workloads = [...own.workloads, ...loosePods(own.workloads, pods)];
  const wanted = referencedStores([...workloads, ...pods]);
  if (wanted.length > maxStores)
    report({
      what: `Secrets and ConfigMaps of the namespace ${namespace}`,
      why: `its workloads name ${wanted.length}, of which ${maxStores} are read`,
    });
  const seen = new Set<string>();
  let secretsRefusal: string | null = null;
  const onRefused: OnRefused = (resource, note) => {
    if (resource === 'secrets') secretsRefusal ??= note.why;
    report(note);
  };
  const stores = await readStores(api, namespace, wanted.slice(0, maxStores), seen, onRefused);
  const current = new Map<string, LiveObject>();
  for (const workload of workloads) {
    const [first] = podsOf(workload, pods)
      .filter(isRunning)
      .toSorted((a, b) => Number(isReady(b)) - Number(isReady(a)) || createdAt(b) - createdAt(a));
    if (first) current.set(`${workload.kind} ${nameOf(workload)}`, first);
  }
  const isSeen = (kind: string, name: string) => seen.has(`${kind} ${name.split('/')[0]}`);
  const lookUp = storesAmong(stores, isSeen);
  const mounted = [...workloads, ...current.values()]
    .flatMap((workload) => mountedForRedis(workload, lookUp))
    .filter((store, index, all) => [...wanted, ...all.slice(0, index)].every((other) => !isSame(store, other)));
  stores.push(...(await readStores(api, namespace, mounted.slice(0, maxStores), seen, onRefused)));
  return {
    own,
    stores: lookUp,
    secretsRefusal,
    live: {
      context: api.access.context,
      namespace,
      objects: [...workloads.map(withKind), ...(own.services ?? []), ...stores, ...(own.policies ?? [])],
      pods: current,
      isSeen,
      mountedFile({ workload: { kind, name }, container }, path) {
        const workload = workloads.find((each) => each.kind === kind && nameOf(each) === name) ?? {};
        const own = settingsOf(workload, container, current);
        const file = own && new PodContainer(own.settings, own.container, lookUp).file(path);
        return file?.is === 'read' ? file.content : null;
      },
    },
  };
}

/** A container of a workload as its running pod has it. `name` is null for the workload's only one. */
export function settingsOf(
  workload: Json,
  name: string | null,
  pods: LiveObjects['pods'],
): { settings: Json; container: Json } | null {
  const declared = containersOf(workload).find((each) => name === null || each.name === name);
  const pod = pods.get(`${workload.kind} ${nameOf(workload)}`) ?? {};
  const running = containersOf(pod).find((each) => each.name === declared?.name);
  if (running !== undefined) return { settings: pod, container: running };
  return declared === undefined ? null : { settings: workload, container: declared };
}

const isSame = (one: StoreName, other: StoreName): boolean => one.kind === other.kind && one.name === other.name;

const withKind = (workload: Json): Json => (workload.kind === 'Pod' ? { ...workload, apiVersion: 'v1' } : workload);

const createdAt = (pod: Json): number =>
  Date.parse(String((pod.metadata as Json | undefined)?.creationTimestamp ?? '')) || 0;

type OnRefused = (resource: string, note: NotChecked) => void;

/**
 * Requests each object by its name, so that an account needs no right to list all secrets. `seen` gets the objects
 * whose existence is known.
 */
async function readStores(
  api: Api,
  namespace: string,
  wanted: readonly StoreName[],
  seen: Set<string>,
  onRefused: OnRefused,
): Promise<Json[]> {
  const refused = new Map<string, { names: string[]; why: string }>();
  const found = await Promise.all(
    wanted.map(async ({ kind, name }): Promise<Json[]> => {
      const resource = kind === 'Secret' ? 'secrets' : 'configmaps';
      try {
        const object = await api.get(
          `/api/v1/namespaces/${encodeURIComponent(namespace)}/${resource}/${encodeURIComponent(name)}`,
        );
        seen.add(`${kind} ${name}`);
        return [object];
      } catch (error) {
        if (!(error instanceof ClusterFault) || isTotal(error)) throw error;
        if (error.kind === 'not-found') seen.add(`${kind} ${name}`);
        else {
          const known = refused.get(resource) ?? {
            names: [],
            why: whyUnread(error, 'get', resource, namespace),
          };
          known.names.push(name);
          refused.set(resource, known);
        }
        return [];
      }
    }),
  );
  for (const [resource, { names, why }] of refused)
    onRefused(resource, {
      what:
        `the ${resource} ${names.slice(0, 5).join(', ')}${names.length > 5 ? ` and ${names.length - 5} more` : ''} ` +
        `of the namespace ${namespace}`,
      why,
    });
  return found.flat();
}
