import { RediscueError } from '../../../../common/errors/define.ts';
import { asObject } from '../../../../common/values/json.ts';
import { targetPart } from '../../../../facts/diagnosis/not-checked.ts';
import type { FactData } from '../../../../facts/index.ts';
import { text as textOf } from '../../../../redis/resp.ts';
import type { Endpoint, Target } from '../../../../redis/target/types.ts';
import { livePlace } from '../../files/kubernetes/live.ts';
import type { ProbeContext } from '../context.ts';
import { openDirectly } from '../open-directly.ts';
import { stackInCluster } from '../rendered/kubernetes.ts';
import { list, number, text } from '../runtime/json.ts';
import type { Api, Json } from './api.ts';
import { isServer, serverContainer } from './containers.ts';
import { type Destination, destinationOf, nearestOf } from './destination.ts';
import { eventsOf } from './events.ts';
import { ClusterFault } from './fault.ts';
import {
  addressesOf,
  hasLabels,
  isReady,
  isRunning,
  type Namespace,
  nameOf,
  ruleFor,
  templateLabels,
  whyUnread,
  workloadOf,
} from './namespace.ts';
import type { Namespaces } from './namespaces.ts';
import { denialsOf } from './policies.ts';
import { portState } from './port-forward.ts';
import { maxPods, type ServerContainers } from './record-containers.ts';
import { operatorsOf, releasesOf } from './server-setup.ts';
import { sentinelsIn } from './servers.ts';

type KubernetesFact = FactData<'kubernetes'>;
export type ForwardedRoute = NonNullable<Endpoint['via']>;

/**
 * How an endpoint in the cluster can be checked: through a forwarded port, as one that refuses or does not exist, or
 * not at all. Null: it is not in the cluster.
 */
export type ClusterRoute = ForwardedRoute | 'refused' | 'absent' | 'not' | null;

export interface ClusterAccess {
  api: Api;
  spaces: Namespaces;
  containers: ServerContainers;
  /** A port of this machine that leads to a pod's. */
  forward(space: Namespace, pod: Json, port: number): Promise<ForwardedRoute>;
}

export interface RouteRequest {
  endpoint: Endpoint;
  target: Target;
  /** The pods of each app that uses it. */
  apps: readonly (readonly Json[])[];
  isLoginKnown: boolean;
}

/** Limits for asking the servers behind one Service for their roles. */
const maxAsked = 6;
const askMs = 2000;

/** Records how pods reach an endpoint, and returns how it can be checked from here. Throws ClusterFault. */
export async function findRoute(
  cluster: ClusterAccess,
  request: RouteRequest,
  context: ProbeContext,
): Promise<ClusterRoute> {
  const { endpoint, target, apps, isLoginKnown } = request;
  const start = context.clock.tick();
  const [{ subject }, { name }] = [endpoint, target.fact];
  const found = await destinationOf(endpoint, apps[0] ?? [], cluster.spaces);
  if (found === null) return null;
  if ('unread' in found) {
    const { unread } = found;
    context.skip(targetPart(name), `you may not read the namespace ${unread.name}, where it runs. ${rulesFor(unread)}`);
    return 'not';
  }
  const { space, pods, port } = found;
  const chosen = pods.find(isReady) ?? pods.find(isRunning) ?? null;
  const stateOf = (each: number) => stateOfPort(cluster.api, space, chosen ?? {}, each, target, context);
  const state = chosen === null || port === null ? 'not-tried' : await stateOf(port);
  const stack = endpoint.announcedBy === undefined ? stackInCluster(found) : null;
  if (stack !== null) context.record('renderedStack', subject, name, stack, start);
  const [otherPort, failing, roles, workloads] = await Promise.all([
    state === 'refused' && chosen !== null && !stack?.isProxy ? otherPortOf(chosen, port, stateOf) : null,
    // No fix for a server may reach the container of a proxy that listens.
    stack?.isProxy && state === 'open' ? [] : cluster.containers.record(endpoint, target, found, context),
    state === 'open' && isLoginKnown ? rolesOf(cluster, request, found, context) : undefined,
    workloadsBehind(cluster.api, found, context),
  ]);
  const blocked = apps.map((from) => ({ from, denials: denialsFor(cluster, from, found) }));
  const { from = [], denials = [] } = blocked.find((each) => each.denials.length > 0) ?? blocked[0] ?? {};
  const objects = [...space.workloads, ...(space.services ?? []), ...(space.policies ?? [])];
  const fact: KubernetesFact = {
    context: cluster.api.access.context,
    namespace: space.name,
    home: cluster.spaces.own.name,
    leads: found.leads,
    service: found.service && serviceFact(cluster.api.access.context, found.service, found),
    pods: pods.slice(0, maxPods).map((pod) => ({
      name: nameOf(pod),
      ready: isReady(pod),
      port: pod === chosen ? port : null,
      state: pod === chosen ? state : 'not-tried',
      role: roles?.get(pod),
    })),
    otherPort,
    nearest: await nearestOf(found, endpoint.port, cluster.spaces, roles),
    denials,
    from: from.slice(0, maxPods).map((pod) => ({ pod: nameOf(pod), ready: isReady(pod), addresses: addressesOf(pod) })),
    workloads,
    failing,
    sentinels: (roles && sentinelsIn(space)) ?? undefined,
    releases: releasesOf(objects),
    operators: operatorsOf(objects),
  };
  context.record('kubernetes', subject, name, fact, start);
  const resolved = { host: endpoint.host, addresses: [], nameServers: [], standIn: null };
  if (found.leads === 'no-service') {
    context.record('resolve', subject, name, { ...resolved, state: 'not-found', code: 'NXDOMAIN' }, start);
    return 'absent';
  }
  if (found.leads === 'external') {
    context.skip(targetPart(name), 'its Service leads to addresses that are no pods: no port can be forwarded there');
    return 'not';
  }
  if (chosen === null || port === null) return 'absent';
  if (state === 'refused') {
    const address = addressesOf(chosen)[0] ?? nameOf(chosen);
    const addresses = [{ address, family: address.includes(':') ? (6 as const) : (4 as const) }];
    const standIn = 'port-forward';
    context.record('resolve', subject, name, { ...resolved, state: 'ok', code: null, addresses, standIn }, start);
    const ms = Math.round((context.clock.tick() - start) * 100) / 100;
    const attempts = [{ address, port, state, code: 'ECONNREFUSED', ms }];
    context.record('connect', subject, name, { attempts, used: null }, start);
    return 'refused';
  }
  return state === 'failed' || !isLoginKnown ? 'not' : cluster.forward(space, chosen, port);
}

export const rulesFor = ({ name, services }: Namespace): string =>
  ruleFor('list', services === null ? 'services' : 'pods', name).replace(/^a/, 'A');

function serviceFact(context: string, service: Json, { space, targetPort }: Destination): KubernetesFact['service'] {
  const spec = asObject(service.spec);
  const selector = Object.entries(asObject(spec.selector)).map(([key, value]) => `${key}=${String(value)}`);
  return {
    name: nameOf(service),
    place: livePlace(context, space.name, 'service', nameOf(service)),
    headless: spec.clusterIP === 'None',
    selector: selector.length === 0 ? null : selector.join(','),
    ports: list(spec.ports).flatMap((port) => number(asObject(port).port) ?? []),
    targetPort,
  };
}

/** The workloads that have the pods, or would create them. */
function workloadsBehind(
  api: Api,
  { space, pods, service, leads }: Destination,
  context: ProbeContext,
): Promise<KubernetesFact['workloads']> {
  const selector = asObject(asObject(service?.spec).selector);
  const behind =
    leads === 'no-pods'
      ? space.workloads.filter((workload) => hasLabels(templateLabels(workload), selector))
      : [...new Set(pods.flatMap<Json>((pod) => workloadOf(pod, space) ?? []))];
  return Promise.all(
    behind.slice(0, maxAsked).map(async (workload) => {
      const replicas = number(asObject(workload.spec).replicas);
      const lacksPods = leads === 'no-pods' && replicas !== 0;
      const failure = failureIn(workload) ?? (lacksPods ? await failedCreation(api, workload, context) : null);
      return { kind: text(workload.kind) ?? '', name: nameOf(workload), replicas, failure };
    }),
  );
}

function failureIn(workload: Json): string | null {
  const conditions = list(asObject(workload.status).conditions).map(asObject);
  const failure = conditions.find(({ type, status }) => type === 'ReplicaFailure' && status === 'True');
  return text(failure?.message)?.slice(0, 400) ?? null;
}

/** A StatefulSet or a DaemonSet says only in an event why a quota, an admission rule or a webhook refuses its pod. */
async function failedCreation(api: Api, workload: Json, context: ProbeContext): Promise<string | null> {
  const events = await eventsOf(api, workload, context);
  const newest = events.find(({ reason }) => /^(?:Failed|Successful)Create$/.test(reason));
  return newest?.reason === 'FailedCreate' ? newest.message.replace(/^create Pod .*? failed error: /i, '') : null;
}

async function stateOfPort(
  api: Api,
  space: Namespace,
  pod: Json,
  port: number,
  { fact }: Target,
  context: ProbeContext,
): Promise<'open' | 'refused' | 'failed'> {
  const skip = (why: string) =>
    context.skip(targetPart(fact.name), `port ${port} of its pod can't be forwarded: ${why}`);
  try {
    const where = { namespace: space.name, pod: nameOf(pod), port, isPlain: !fact.tls };
    const state = await portState(api, where, context.signal);
    if (typeof state !== 'object') return state;
    skip(state.failed);
  } catch (error) {
    if (!(error instanceof ClusterFault)) throw error;
    skip(whyUnread(error, ['get', 'create'], 'pods/portforward', space.name));
  }
  return 'failed';
}

async function otherPortOf(
  pod: Json,
  port: number | null,
  stateOf: (port: number) => Promise<string>,
): Promise<number | null> {
  const container = serverContainer(pod, null);
  const declared = list(container?.ports).flatMap((each) => number(asObject(each).containerPort) ?? []);
  const tried = [...new Set([...declared, ...(container === null ? [] : [6379])])]
    .filter((each) => each !== port)
    .slice(0, 3);
  const states = await Promise.all(tried.map(stateOf));
  return tried[states.indexOf('open')] ?? null;
}

function denialsFor({ api, spaces }: ClusterAccess, from: readonly Json[], { space, pods, port }: Destination) {
  const [here, there] = [from.find(isReady) ?? from[0], pods.find(isReady) ?? pods[0]];
  if (!here || !there || here === there) return [];
  const [client, server] = [
    { pod: here, namespace: spaces.own.name },
    { pod: there, namespace: space.name },
  ];
  return denialsOf(api.access.context, client, server, port, { from: spaces.own.policies, to: space.policies });
}

/** Each connection to a Service may reach another of its pods, so one answer isn't enough. */
async function rolesOf(
  cluster: ClusterAccess,
  { endpoint, target }: RouteRequest,
  { space, pods, port, leads }: Destination,
  context: ProbeContext,
): Promise<Map<Json, 'primary' | 'replica'> | undefined> {
  // Proxies in front of one server would all call themselves primaries.
  const ready = pods.filter((pod) => isReady(pod) && isServer(serverContainer(pod, port) ?? {})).slice(0, maxAsked);
  if (ready.length < 2 || port === null || leads !== 'pods' || target.fact.kind !== 'server') return undefined;
  const roles = new Map<Json, 'primary' | 'replica'>();
  const ask = async (pod: Json) => {
    try {
      const via = await cluster.forward(space, pod, port);
      const info = await infoOf({ ...endpoint, via }, target, context.signal, context.limit(askMs));
      if (/^cluster_enabled:1/m.test(info)) return;
      if (/^role:master/m.test(info)) roles.set(pod, 'primary');
      if (/^role:slave/m.test(info)) roles.set(pod, 'replica');
    } catch (error) {
      if (!(error instanceof RediscueError) && !context.signal.aborted) throw error;
      context.skip(`the role of the pod ${nameOf(pod)}`, error instanceof Error ? error.message : 'no time was left');
    }
  };
  await Promise.all(ready.map(ask));
  return roles;
}

/** Empty if the user may not ask, or the connection breaks. Throws `server/unusable`. */
export async function infoOf(endpoint: Endpoint, target: Target, signal: AbortSignal, ms: number): Promise<string> {
  const { connection } = await openDirectly(endpoint, target, signal, ms);
  const reply = await connection.call(['INFO'], { timeoutMs: ms, signal }).catch(() => null);
  connection.close();
  return (reply === null ? null : textOf(reply)) ?? '';
}
