import type { PodSetup, PodTrouble } from '../../../../facts/hosting/containers.ts';
import type { FactData } from '../../../../facts/index.ts';
import type { Endpoint, Target } from '../../../../redis/target/types.ts';
import type { ProbeContext } from '../context.ts';
import { endedOf } from '../host/log/ended.ts';
import { recognise } from '../host/log/recognise.ts';
import { selectEvents } from '../host/log/select.ts';
import { text } from '../runtime/json.ts';
import type { Api, Json } from './api.ts';
import { containerEntry, serverContainer } from './containers.ts';
import type { Destination } from './destination.ts';
import { eventsOf } from './events.ts';
import { formerImage } from './former-image.ts';
import { logName, serverLog } from './logs.ts';
import { isCurrent, isReady, isRunning, type Namespace, nameOf, podsOf, restartsOf, workloadOf } from './namespace.ts';
import { PodContainer, type Stores } from './pod-container.ts';
import { passwordIn, setupOf } from './server-setup.ts';
import { failedProbe, lastLineOf, pendingClaim, refusedDirective } from './trouble.ts';

type Entry = FactData<'containers'>['containers'][number];

/** Limit for the pods that are reported for one name. */
export const maxPods = 12;
/** Limit for those of them whose events and logs are read. */
const maxFailing = 3;
/** A container that was restarted so recently may be about to exit again. */
const recentMs = 120_000;

interface DescribedContainer {
  entry: Entry;
  settings: PodContainer;
  log: { name: string; text: string } | null;
}

/** The containers of servers. Each is read once, although several addresses may lead to it. */
export class ServerContainers {
  readonly #api: Api;
  readonly #storesOf: (space: Namespace) => Stores;
  readonly #known = new Map<Json, Promise<DescribedContainer>>();

  constructor(api: Api, storesOf: (space: Namespace) => Stores) {
    this.#api = api;
    this.#storesOf = storesOf;
  }

  /**
   * Records the containers behind an endpoint, and the log of the one that fails. Returns the failing ones that the app
   * can do without, because other pods of their workload are ready.
   */
  async record(endpoint: Endpoint, target: Target, found: Destination, context: ProbeContext): Promise<Entry[]> {
    const { space, pods, leads, targetPort } = found;
    if (leads === 'own-pod' || pods.length === 0) return [];
    const start = context.clock.tick();
    const workloads = new Set(pods.flatMap<Json>((pod) => workloadOf(pod, space) ?? []));
    const group = [...workloads].flatMap((workload) => podsOf(workload, space.pods ?? [])).filter(isCurrent);
    const isOnlyAddress = endpoint.announcedBy === undefined && target.fact.addresses.length === 1;
    const hasOthers = pods.some(isReady) || (!isOnlyAddress && group.some(isReady));
    // A server that runs without being ready, such as a replica without its data, answers for itself.
    const answers = (pod: Json) => isReady(pod) || (pods.length === 1 && isRunning(pod) && restartsOf(pod) === 0);
    const serving = (hasOthers ? pods.filter(answers) : pods).slice(0, maxPods);
    const spare = hasOthers ? group.filter((pod) => !isReady(pod)).slice(0, maxFailing) : [];
    const describe = (all: readonly Json[]) =>
      Promise.all(
        all.flatMap((pod, index) => {
          const container = serverContainer(pod, targetPort);
          if (container === null) return [];
          return this.#known.getOrInsertComputed(pod, () =>
            this.#describe(pod, container, space, index < maxFailing, context),
          );
        }),
      );
    const [own, failing] = await Promise.all([describe(serving), describe(spare)]);
    const { subject } = endpoint;
    const [{ name }, { password }] = [target.fact, target.credentials];
    const containers = own.map(({ entry, settings }) =>
      withPodFacts(entry, {
        changedLogin: changedLogin(entry, settings, password),
        password: compared(entry, settings, password),
      }),
    );
    context.record('containers', subject, name, { runtime: 'kubernetes', containers, neighbours: [] }, start);
    const worst = own.find(({ entry, log }) => log !== null && entry.health !== 'healthy');
    const events = worst?.log ? selectEvents(recognise(worst.log.text, null)) : [];
    if (worst?.log && events.length > 0) {
      const log = { file: worst.log.name, modifiedAt: worst.entry.finishedAt, events, ended: endedOf(events) };
      context.record('log', subject, name, { ...log, foundBy: 'stdout' }, start);
    }
    return failing.map(({ entry }) => entry);
  }

  async #describe(
    pod: Json,
    container: Json,
    space: Namespace,
    mayAsk: boolean,
    context: ProbeContext,
  ): Promise<DescribedContainer> {
    const api = this.#api;
    const workload = workloadOf(pod, space);
    const own = new PodContainer(pod, container, this.#storesOf(space));
    const around = {
      context: api.access.context,
      namespace: space.name,
      workload: workload && { kind: text(workload.kind) ?? '', name: nameOf(workload) },
    };
    const setup = setupOf(pod, container, workload, own, this.#storesOf(space));
    const plain = withPodFacts(containerEntry(pod, container, { ...around, events: [] }), setup);
    const { state, restartCount, startedAt } = plain;
    const wasRestarted = restartCount > 0 && Date.now() - Date.parse(startedAt ?? '') < recentMs;
    if (!mayAsk || (isReady(pod) && !wasRestarted)) return { entry: plain, settings: own, log: null };
    const name = text(container.name) ?? '';
    const isPrevious = state === 'running' && wasRestarted;
    const [events, log, claim] = await Promise.all([
      eventsOf(api, pod, context),
      state === 'created' ? null : serverLog(api, pod, name, isPrevious, context),
      state === 'created' ? pendingClaim(api, pod, context) : undefined,
    ]);
    const others = workload === null ? [] : podsOf(workload, space.pods ?? []).filter(isReady);
    const images = new Set(others.map((other) => text(serverContainer(other, null)?.image)));
    const trouble: PodTrouble = {
      probe: failedProbe(container, events),
      claim,
      lastLine: log === null ? undefined : lastLineOf(log, own),
      directive: log === null ? undefined : refusedDirective(log, container, own, setup.conf),
      listensOn: Number(/Running mode=\w+, port=(\d+)/.exec(log ?? '')?.[1]) || undefined,
      workingImage: images.has(plain.image) ? undefined : ([...images][0] ?? undefined),
      formerImage:
        workload && /Can't handle RDB format/.test(log ?? '')
          ? await formerImage(api, workload, container, context)
          : undefined,
    };
    return {
      entry: withPodFacts(containerEntry(pod, container, { ...around, events }), { ...setup, ...trouble }),
      settings: own,
      // The log of an earlier run says nothing about a server that has started since.
      log: log === null || isPrevious ? null : { name: logName(pod, name), text: log },
    };
  }
}

const withPodFacts = (entry: Entry, more: PodSetup & PodTrouble): Entry => ({
  ...entry,
  pod: entry.pod && { ...entry.pod, ...more },
});

function compared({ pod }: Entry, own: PodContainer, sent: string | null): PodSetup['password'] {
  const known = pod?.password;
  const value = known && passwordIn(known.variable, own).value;
  return known && value && sent ? { ...known, isSent: value.trimEnd() === sent } : known;
}

/** A server reads its password once. This is where it would get the app's, if that was written after its start. */
function changedLogin({ startedAt }: Entry, own: PodContainer, password: string | null): PodTrouble['changedLogin'] {
  for (const name of own.variables.keys()) {
    const { from: store, value } = passwordIn(name, own);
    const present = name.endsWith('_FILE') ? value?.trimEnd() : value;
    const changedAt = store && password && present === password ? own.changedAt(store) : null;
    if (store && changedAt && startedAt && changedAt > startedAt) return { ...store, changedAt };
  }
  return undefined;
}
