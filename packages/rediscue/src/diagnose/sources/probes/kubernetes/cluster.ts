import { quoted } from '../../../../common/text/quoted.ts';
import { signalWithin } from '../../../../common/time/deadline.ts';
import type { NotChecked } from '../../../../facts/index.ts';
import type { Endpoint, Target } from '../../../../redis/target/types.ts';
import type { FoundLog } from '../../files/app/index.ts';
import type { LiveObjects, LiveProgram } from '../../files/kubernetes/live.ts';
import type { DeclaredTarget } from '../../files/project/index.ts';
import type { ProbeContext } from '../context.ts';
import { probeErrors } from '../errors.ts';
import { endpointsOf } from '../open-directly.ts';
import { Api, type Json } from './api.ts';
import { type App, appFact, containerName, takeTlsFiles } from './app-pods.ts';
import { isServer, serverContainer } from './containers.ts';
import { destinationOf } from './destination.ts';
import { ClusterFault } from './fault.ts';
import { appLogs, logName, serverLog } from './logs.ts';
import { isCurrent, isReady, isRunning, type Namespace, nameOf, podsOf, restartsOf, whyUnread } from './namespace.ts';
import { Namespaces } from './namespaces.ts';
import type { Stores } from './pod-container.ts';
import { checkForwarding, Forward } from './port-forward.ts';
import { type ReadCluster, readCluster, settingsOf } from './read.ts';
import { ServerContainers } from './record-containers.ts';
import { type ClusterAccess, type ClusterRoute, type ForwardedRoute, findRoute, infoOf, rulesFor } from './route.ts';
import { operatorsOf, releasesOf } from './server-setup.ts';
import { serverTargets } from './servers.ts';

export interface ClusterRequest {
  context: string;
  /** Null: the namespace of the context, or `default`. */
  namespace: string | null;
  environment: Readonly<Record<string, string | undefined>>;
}

/** Share of the time budget for reading the cluster, at most 8 s. */
const readingShare = 0.4;
const maxReadingMs = 8000;
/** Limit for the pods whose logs are read. */
const maxLogs = 8;
const loginMs = 2000;

/** One namespace of a cluster, read once, and connections to its servers. Holds secrets, so it stays in memory. */
export class Cluster {
  readonly context: string;
  readonly live: LiveObjects;
  readonly notChecked: NotChecked[];
  readonly secretsRefusal: string | null;
  readonly #access: ClusterAccess;
  readonly #own: Namespace;
  readonly #stores: Stores;
  readonly #forwards = new Map<string, Promise<Forward>>();
  #programs = new Map<string, LiveProgram>();

  private constructor(api: Api, { own, live, stores, secretsRefusal }: ReadCluster, notChecked: NotChecked[]) {
    this.#access = {
      api,
      spaces: new Namespaces(api, own, this.#note),
      containers: new ServerContainers(api, (space) => (space === own ? stores : () => undefined)),
      forward: (...to) => this.#forward(...to),
    };
    this.#own = own;
    this.#stores = stores;
    this.live = live;
    this.context = api.access.context;
    this.notChecked = notChecked;
    this.secretsRefusal = secretsRefusal;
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
      const read = await readCluster(api, namespace ?? api.access.namespace ?? 'default', (note) => notes.push(note));
      const { own } = read;
      api.signal = signal;
      if (own.pods?.length === 0 && own.workloads.length === 0 && own.services?.length === 0)
        notes.push({
          what: `the namespace ${own.name} of ${context}`,
          why: `nothing runs in it, or there is no such namespace; --namespace names another`,
        });
      return new Cluster(api, read, notes);
    } catch (error) {
      api.close();
      throw error;
    }
  }

  readonly #note = (note: NotChecked): void => {
    if (!this.notChecked.some(({ what }) => what === note.what)) this.notChecked.push(note);
  };

  /** Records which programs of the model run in the cluster. */
  readonly onPrograms = (programs: readonly LiveProgram[]): void => {
    this.#programs = new Map(programs.map((program) => [program.subject, program]));
  };

  /** Whether the program with this subject runs here. */
  has(program: string | null): boolean {
    return program !== null && this.#programs.has(program);
  }

  async close(): Promise<void> {
    for (const forward of await Promise.allSettled(this.#forwards.values()))
      if (forward.status === 'fulfilled') forward.value.close();
    this.#access.api.close();
  }

  /** Gives the targets of pods the files that those pods have. */
  takeFiles(targets: readonly DeclaredTarget[]): void {
    for (const declared of targets) {
      const [app] = this.#appsOf(declared);
      if (app === undefined) continue;
      for (const target of [declared.target, ...declared.target.rivals.map((rival) => rival.target)])
        takeTlsFiles(target, app, this.#stores).forEach(this.#note);
    }
  }

  /** The servers that run in the namespace. */
  serverTargets(signal: AbortSignal): Promise<Target[]> {
    const ask = async (target: Target) => {
      const [endpoint] = endpointsOf(target);
      const found = endpoint && (await destinationOf(endpoint, [], this.#access.spaces));
      if (!found || 'unread' in found || !found.pods.some(isReady)) return null;
      const via = await this.forwardTo(endpoint);
      return via && infoOf({ ...endpoint, via }, target, signal, loginMs);
    };
    return serverTargets(this.context, this.#own, this.#stores, ask, this.#note);
  }

  /**
   * Logs of the apps that use these targets, failing pods first. If no variable names a Redis, any app may have one in
   * its image.
   */
  async appLogs(targets: readonly DeclaredTarget[]): Promise<FoundLog[]> {
    const named = targets.flatMap((declared) => this.#appsOf(declared));
    const apps =
      named.length > 0
        ? named
        : [...this.#programs.keys()].flatMap((each) => this.#app(each) ?? []).filter((app) => !isServer(app.container));
    // The first pod of each app comes before the second of any.
    const all = apps.flatMap((app) => app.pods.map((pod, rank) => ({ pod, rank, container: containerName(app) })));
    const chosen = [...new Map(all.map((each) => [`${nameOf(each.pod)}/${each.container}`, each])).values()]
      .toSorted((a, b) => a.rank - b.rank || Number(isReady(a.pod)) - Number(isReady(b.pod)))
      .slice(0, maxLogs);
    const { api } = this.#access;
    return (await Promise.all(chosen.map(({ pod, container }) => appLogs(api, pod, container, this.#note)))).flat();
  }

  /** The log of the pod that `forwardTo` leads to. Null if there is none, or `context` records why it can't be read. */
  async logOf(endpoint: Endpoint, context: ProbeContext): Promise<{ file: string; text: string } | null> {
    const found = await destinationOf(endpoint, [], this.#access.spaces);
    if (found === null || 'unread' in found) return null;
    const pod = found.pods.find(isReady) ?? found.pods.find(isRunning);
    const name = pod && serverContainer(pod, found.targetPort)?.name;
    if (pod === undefined || typeof name !== 'string') return null;
    const text = await serverLog(this.#access.api, pod, name, false, context);
    const within = `--context ${quoted(this.context)} -n ${found.space.name}`;
    return text === null ? null : { file: `${logName(pod, name)} ${within}`, text };
  }

  /** Records what the pods get that use a target. */
  recordApps(target: Target, declared: DeclaredTarget | null, subject: string, context: ProbeContext): void {
    const apps = this.#appsOf(declared).map((app) => appFact(app, target, this.context, this.#own, this.#stores));
    const writers = { releases: releasesOf(this.live.objects), operators: operatorsOf(this.live.objects) };
    const fact = { context: this.context, namespace: this.#own.name, ...writers, apps };
    context.record('appPods', subject, target.fact.name, fact, context.clock.tick());
  }

  /** Records how the apps of a target reach an endpoint, and returns how it can be checked from here. */
  async findRoute(
    endpoint: Endpoint,
    target: Target,
    declared: DeclaredTarget | null,
    isLoginKnown: boolean,
    context: ProbeContext,
  ): Promise<ClusterRoute> {
    const apps = this.#appsOf(declared).map(({ pods }) => pods);
    try {
      return await findRoute(this.#access, { endpoint, target, apps, isLoginKnown }, context);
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
  async forwardTo(endpoint: Endpoint): Promise<ForwardedRoute | null> {
    const unusable = (why: string) =>
      probeErrors.unusable({
        server: endpoint.subject,
        target: null,
        why: `in the cluster of ${this.context}, ${why}`,
      });
    let namespace = this.#own.name;
    try {
      const found = await destinationOf(endpoint, [], this.#access.spaces);
      if (found === null) return null;
      if ('unread' in found) throw unusable(`pods or Services can't be read. ${rulesFor(found.unread)}`);
      const { space, pods, port, leads } = found;
      namespace = space.name;
      if (leads === 'no-service') throw unusable(`the namespace ${space.name} has no Service ${found.name.service}`);
      const pod = pods.find(isReady) ?? pods.find(isRunning);
      if (pod === undefined || port === null) throw unusable('no running pod is behind that name and port');
      // A forwarded connection that the API refuses is only reset.
      if (!this.#forwards.has(keyOf(space, pod, port)))
        await checkForwarding(this.#access.api, space.name, nameOf(pod), port);
      return await this.#forward(space, pod, port);
    } catch (error) {
      if (!(error instanceof ClusterFault)) throw error;
      throw unusable(
        `its port can't be forwarded: ${whyUnread(error, ['get', 'create'], 'pods/portforward', namespace)}`,
      );
    }
  }

  async #forward(space: Namespace, pod: Json, port: number): Promise<ForwardedRoute> {
    const key = keyOf(space, pod, port);
    const forward = this.#forwards.getOrInsertComputed(key, () =>
      Forward.open(this.#access.api, space.name, nameOf(pod), port),
    );
    return { address: '127.0.0.1', port: (await forward).port, by: 'port-forward' };
  }

  #appsOf(declared: DeclaredTarget | null): App[] {
    return (declared?.consumers ?? []).flatMap(({ program }) => this.#app(program) ?? []);
  }

  #app(program: string | null): App | null {
    const { workload: { kind, name } = {}, container: named } = this.#programs.get(program ?? '') ?? {};
    const workload = this.live.objects.find((object) => object.kind === kind && nameOf(object) === name);
    const own = workload && settingsOf(workload, named ?? null, this.live.pods);
    if (workload === undefined || !own) return null;
    const pods = podsOf(workload, this.#own.pods ?? [])
      .filter(isCurrent)
      .toSorted((a, b) => Number(isReady(a)) - Number(isReady(b)) || restartsOf(b) - restartsOf(a));
    return { workload, ...own, pods };
  }
}

const keyOf = (space: Namespace, pod: Json, port: number): string => `${space.name}/${nameOf(pod)}:${port}`;
