import { signalWithin } from '../../../common/deadline.ts';
import type { FactData, NotChecked } from '../../../facts/index.ts';
import type { Endpoint, Target } from '../../../redis/target/types.ts';
import { type LiveObjects, type LiveProgram, livePlace } from '../../files/kubernetes/live.ts';
import type { ProbeContext } from '../context.ts';
import { probeErrors } from '../errors.ts';
import { fields, list, number } from '../runtime/json.ts';
import { Api, type Json } from './api.ts';
import { serverContainer } from './containers.ts';
import { type Destination, destinationOf, nearestOf } from './destination.ts';
import { ClusterFault } from './fault.ts';
import { appLogOf, type PodLog } from './logs.ts';
import { addressesOf, isCurrent, isReady, isRunning, type Namespace, nameOf, podsOf, ruleFor } from './namespace.ts';
import { Namespaces } from './namespaces.ts';
import { denialsOf } from './policies.ts';
import { checkForwarding, Forward, portState } from './port-forward.ts';
import { readCluster } from './read.ts';
import { maxPods, recordContainers } from './record-containers.ts';

type KubernetesFact = FactData<'kubernetes'>;

/**
 * How an endpoint in the cluster can be checked: through a forwarded port, as one that refuses or does not exist, or
 * not at all. Null: it is not in the cluster.
 */
export type ClusterRoute = NonNullable<Endpoint['via']> | 'refused' | 'absent' | 'not' | null;

export interface ClusterRequest {
  context: string;
  /** Null: the namespace of the context, or `default`. */
  namespace: string | null;
  environment: Readonly<Record<string, string | undefined>>;
}

/** Share of the time budget for reading the cluster, at most 8 s. */
const readingShare = 0.4;
const maxReadingMs = 8000;

/** One namespace of a cluster, read once, and connections to its servers. Holds secrets, so it stays in memory. */
export class Cluster {
  readonly context: string;
  readonly live: LiveObjects;
  readonly notChecked: readonly NotChecked[];
  readonly #api: Api;
  readonly #spaces: Namespaces;
  readonly #forwards: Promise<Forward>[] = [];
  readonly #forwardOf = new Map<string, Promise<Forward>>();
  #programs = new Map<string, LiveProgram['workload']>();

  private constructor(api: Api, own: Namespace, live: LiveObjects, notChecked: readonly NotChecked[]) {
    this.#api = api;
    this.#spaces = new Namespaces(api, own);
    this.live = live;
    this.context = api.access.context;
    this.notChecked = notChecked;
  }

  /** Reads the namespace. Throws ClusterFault. */
  static async read(
    { context, namespace, environment }: ClusterRequest,
    budgetMs: number,
    signal: AbortSignal,
  ): Promise<Cluster> {
    const reading = signalWithin(Math.min(maxReadingMs, budgetMs * readingShare), signal);
    const api = await Api.open(context, environment, reading);
    const notes: NotChecked[] = [];
    try {
      const { own, live } = await readCluster(api, namespace ?? api.access.namespace ?? 'default', (note) =>
        notes.push(note),
      );
      api.signal = signal;
      if (own.pods?.length === 0 && own.workloads.length === 0 && own.services?.length === 0)
        notes.push({
          what: `the namespace ${own.name} of ${context}`,
          why: `nothing runs in it, or there is no such namespace; --namespace names another`,
        });
      return new Cluster(api, own, live, notes);
    } catch (error) {
      api.close();
      throw error;
    }
  }

  /** Records which programs of the model run in the cluster. */
  readonly onPrograms = (programs: readonly LiveProgram[]): void => {
    this.#programs = new Map(programs.map(({ subject, workload }) => [subject, workload]));
  };

  /** Whether the program with this subject runs here. */
  has(program: string | null): boolean {
    return program !== null && this.#programs.has(program);
  }

  async close(): Promise<void> {
    for (const forward of await Promise.allSettled(this.#forwards))
      if (forward.status === 'fulfilled') forward.value.close();
    this.#api.close();
  }

  /** The log of a program's pods. Failing pods come first. Null when there is none. */
  async appLog(program: string): Promise<PodLog | null> {
    const pods = this.#podsOfProgram(program);
    return appLogOf(this.#api, this.#spaces.own.name, pods);
  }

  /**
   * Records how a program reaches an endpoint in the cluster, and returns how the endpoint can be checked from here.
   */
  async findRoute(
    endpoint: Endpoint,
    target: Target,
    program: string | null,
    isLoginKnown: boolean,
    context: ProbeContext,
  ): Promise<ClusterRoute> {
    try {
      return await this.#findRoute(endpoint, target, program, isLoginKnown, context);
    } catch (error) {
      if (!(error instanceof ClusterFault)) throw error;
      context.skip(`${endpoint.subject} in the cluster of ${this.context}`, error.message);
      return 'not';
    }
  }

  /**
   * For commands that work with a server: a port of this machine that leads to it. Null: it is not in the cluster.
   * Throws `server/unusable`.
   */
  async forwardTo(endpoint: Endpoint): Promise<NonNullable<Endpoint['via']> | null> {
    const unusable = (why: string) =>
      probeErrors.unusable({
        server: endpoint.subject,
        target: null,
        why: `in the cluster of ${this.context}, ${why}`,
      });
    try {
      const found = await destinationOf(endpoint, [], this.#spaces);
      if (found === null) return null;
      if (found === 'unknown') throw unusable(`pods or Services can't be read; ${ruleFor('list', 'services')}`);
      const { space, pods, port, leads } = found;
      if (leads === 'no-service') throw unusable(`the namespace ${space.name} has no Service ${found.name.service}`);
      const pod = pods.find(isReady) ?? pods.find(isRunning);
      if (pod === undefined || port === null) throw unusable('no running pod is behind that name and port');
      const key = `${space.name}/${nameOf(pod)}:${port}`;
      const forward = this.#forwardOf.get(key) ?? this.#openForward(space.name, nameOf(pod), port);
      this.#forwardOf.set(key, forward);
      // A pod that restarts may be back at the next attempt.
      forward.catch(() => this.#forwardOf.delete(key));
      return { address: '127.0.0.1', port: (await forward).port, by: 'port-forward' };
    } catch (error) {
      if (!(error instanceof ClusterFault)) throw error;
      const rule = error.kind === 'forbidden' ? `; ${ruleFor('create', 'pods/portforward')}` : '';
      throw unusable(`its port can't be forwarded: ${error.message}${rule}`);
    }
  }

  /** Tries the way first, because a forwarded connection that the API refuses is only reset. */
  async #openForward(namespace: string, pod: string, port: number): Promise<Forward> {
    await checkForwarding(this.#api, namespace, pod, port);
    const forward = Forward.open(this.#api, namespace, pod, port);
    this.#forwards.push(forward);
    return forward;
  }

  async #findRoute(
    endpoint: Endpoint,
    target: Target,
    program: string | null,
    isLoginKnown: boolean,
    context: ProbeContext,
  ): Promise<ClusterRoute> {
    const start = context.clock.tick();
    const name = target.fact.name;
    const from = program === null ? [] : this.#podsOfProgram(program);
    const found = await destinationOf(endpoint, from, this.#spaces);
    if (found === null) return null;
    if (found === 'unknown') {
      context.skip(
        `${endpoint.subject} in the cluster of ${this.context}`,
        `its pods or Services could not be read; ${ruleFor('list', 'services')}`,
      );
      return 'not';
    }
    const { space, pods } = found;
    const isPlain = !target.fact.tls;
    const chosen = pods.find(isReady) ?? pods.find(isRunning) ?? null;
    const state =
      chosen === null || found.port === null
        ? 'not-tried'
        : await this.#portState(space, chosen, found.port, isPlain, context);
    const others =
      state === 'refused' && chosen !== null
        ? await this.#otherPort(space, chosen, found.port, isPlain, context)
        : null;
    const fact: KubernetesFact = {
      context: this.context,
      namespace: space.name,
      home: this.#spaces.own.name,
      leads: found.leads,
      service: found.service && this.#serviceFact(found.service, found),
      pods: pods.slice(0, maxPods).map((pod) => ({
        name: nameOf(pod),
        ready: isReady(pod),
        port: pod === chosen ? found.port : null,
        state: pod === chosen ? state : 'not-tried',
      })),
      otherPort: others,
      nearest: nearestOf(found),
      denials: this.#denials(from, found),
      from: from
        .slice(0, maxPods)
        .map((pod) => ({ pod: nameOf(pod), ready: isReady(pod), addresses: addressesOf(pod) })),
    };
    context.record('kubernetes', endpoint.subject, name, fact, start);
    const cluster = { api: this.#api, context: this.context, own: this.#spaces.own, live: this.live };
    await recordContainers(cluster, endpoint, name, found, context);
    const resolved = { host: endpoint.host, addresses: [], nameServers: [], standIn: null };
    if (found.leads === 'no-service') {
      context.record('resolve', endpoint.subject, name, { ...resolved, state: 'not-found', code: 'NXDOMAIN' }, start);
      return 'absent';
    }
    if (found.leads === 'external') {
      context.skip(
        `${endpoint.subject} from the place of the application`,
        'its Service leads to addresses that are no pods: no port can be forwarded there',
      );
      return 'not';
    }
    if (chosen === null || found.port === null) return 'absent';
    if (state === 'refused') {
      const address = addressesOf(chosen)[0] ?? nameOf(chosen);
      context.record(
        'resolve',
        endpoint.subject,
        name,
        {
          ...resolved,
          state: 'ok',
          code: null,
          addresses: [{ address, family: address.includes(':') ? 6 : 4 }],
          standIn: 'port-forward',
        },
        start,
      );
      const ms = Math.round((context.clock.tick() - start) * 100) / 100;
      context.record(
        'connect',
        endpoint.subject,
        name,
        { attempts: [{ address, port: found.port, state: 'refused', code: 'ECONNREFUSED', ms }], used: null },
        start,
      );
      return 'refused';
    }
    if (state === 'failed' || !isLoginKnown) return 'not';
    const forward = Forward.open(this.#api, space.name, nameOf(chosen), found.port);
    this.#forwards.push(forward);
    return { address: '127.0.0.1', port: (await forward).port, by: 'port-forward' };
  }

  #podsOfProgram(program: string): Json[] {
    const { kind, name } = this.#programs.get(program) ?? {};
    const workload = this.live.objects.find((object) => object.kind === kind && nameOf(object) === name);
    return workload === undefined ? [] : podsOf(workload, this.#spaces.own.pods ?? []).filter(isCurrent);
  }

  #serviceFact(service: Json, { space, targetPort }: Destination): KubernetesFact['service'] {
    const spec = fields(service.spec);
    const selector = Object.entries(fields(spec.selector)).map(([key, value]) => `${key}=${String(value)}`);
    return {
      name: nameOf(service),
      place: livePlace(this.context, space.name, 'service', nameOf(service)),
      headless: spec.clusterIP === 'None',
      selector: selector.length === 0 ? null : selector.join(','),
      ports: list(spec.ports).flatMap((port) => number(fields(port).port) ?? []),
      targetPort,
    };
  }

  async #portState(
    space: Namespace,
    pod: Json,
    port: number,
    isPlain: boolean,
    context: ProbeContext,
  ): Promise<'open' | 'refused' | 'failed'> {
    try {
      const state = await portState(
        this.#api,
        { namespace: space.name, pod: nameOf(pod), port, isPlain },
        context.signal,
      );
      if (typeof state !== 'object') return state;
      context.skip(`port ${port} of the pod ${nameOf(pod)}`, `it cannot be forwarded: ${state.failed}`);
    } catch (error) {
      if (!(error instanceof ClusterFault)) throw error;
      context.skip(
        `port ${port} of the pod ${nameOf(pod)}`,
        'it cannot be forwarded: ' +
          `${error.message}${error.kind === 'forbidden' ? `; ${ruleFor('create', 'pods/portforward')} (and "get" for WebSocket)` : ''}`,
      );
    }
    return 'failed';
  }

  async #otherPort(
    space: Namespace,
    pod: Json,
    port: number | null,
    isPlain: boolean,
    context: ProbeContext,
  ): Promise<number | null> {
    const box = serverContainer(pod, null);
    const declared = list(box?.ports).flatMap((each) => number(fields(each).containerPort) ?? []);
    const tried = [...new Set([...declared, ...(box === null ? [] : [6379])])]
      .filter((each) => each !== port)
      .slice(0, 3);
    const states = await Promise.all(
      tried.map(async (each) => ({ each, state: await this.#portState(space, pod, each, isPlain, context) })),
    );
    return states.find(({ state }) => state === 'open')?.each ?? null;
  }

  #denials(from: readonly Json[], { space, pods, port }: Destination): KubernetesFact['denials'] {
    const [here, there] = [from.find(isReady) ?? from[0], pods.find(isReady) ?? pods[0]];
    if (!here || !there || here === there) return [];
    return denialsOf(
      this.context,
      { pod: here, namespace: this.#spaces.own.name },
      { pod: there, namespace: space.name },
      port,
      {
        from: this.#spaces.own.policies,
        to: space.policies,
      },
    );
  }
}
