import type { FactData } from '../../../../facts/index.ts';
import type { EndpointView, TargetView } from '../define.ts';
import type { Container } from './containers.ts';
import { isBehindProxy } from './proxy.ts';

/** An app in a cluster, with the place of its namespace. */
export type PodApp = FactData<'appPods'>['apps'][number] & { context: string; namespace: string };
export type Pod = NonNullable<Container['pod']>;

/** `deployment/api`, as kubectl takes it. */
export const workloadText = ({ kind, name }: { kind: string; name: string }): string => `${kind.toLowerCase()}/${name}`;

export const podAppsOf = ({ endpoints }: TargetView): PodApp[] =>
  endpoints.flatMap((at) => {
    const fact = at.get('appPods');
    return fact?.apps.map((app) => ({ ...app, context: fact.context, namespace: fact.namespace })) ?? [];
  });

export const hasNoReadyPod = (at: EndpointView): boolean =>
  at.get('kubernetes')?.pods.every(({ ready }) => !ready) === true;

/** Whether a server of the target has a client at one of these addresses. Undefined: no server lists its clients. */
export function isConnected(target: TargetView, addresses: readonly string[]): boolean | undefined {
  if (isBehindProxy(target)) return undefined;
  const lists = target.endpoints.flatMap((at) => at.value('clients') ?? []);
  if (lists.length === 0) return undefined;
  return lists.some(({ byAddress }) => byAddress.some(({ address }) => addresses.includes(address)));
}

/** Pods of an app that started before the Secret or ConfigMap with its settings was last written. */
export function olderPods(app: PodApp) {
  const stores = app.settings.flatMap(({ name, store }) =>
    store?.changedAt && (!name.endsWith('_FILE') || /PASSWORD/.test(name))
      ? [{ ...store, changedAt: store.changedAt, variable: name }]
      : [],
  );
  const store = stores.toSorted((a, b) => a.changedAt.localeCompare(b.changedAt)).at(-1);
  const pods = app.pods.filter(({ startedAt }) => store && startedAt !== null && startedAt < store.changedAt);
  return store && pods.length > 0 ? { store, pods } : null;
}

/** Servers that fail while others of their workload are ready. Each is returned for only one endpoint of a project. */
export function failingBeside(at: EndpointView): Container[] {
  const failingAt = (each: EndpointView) => each.get('kubernetes')?.failing ?? [];
  const all = at.target.project.targets.flatMap(({ endpoints }) => endpoints);
  const isOwn = (name: string) =>
    all.some((each) => each.get('containers')?.containers.some((container) => container.name === name));
  const firstWith = (name: string) => all.find((each) => failingAt(each).some((container) => container.name === name));
  return failingAt(at).filter(({ name }) => !isOwn(name) && firstWith(name) === at);
}

/** The addresses that lead to this pod alone. */
export const subjectsOfPod = ({ endpoints }: TargetView, { pod }: Pod): string[] =>
  endpoints
    .filter((at) => at.get('kubernetes')?.pods.length === 1 && at.get('kubernetes')?.pods[0]?.name === pod)
    .map(({ subject }) => subject);
