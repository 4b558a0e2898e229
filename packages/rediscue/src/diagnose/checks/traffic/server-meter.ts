import { setTimeout as sleep } from 'node:timers/promises';
import { sum } from '../../../common/values/lists.ts';
import type { FactData, NotChecked } from '../../../facts/index.ts';
import { infoNumber } from '../../../facts/servers/info.ts';
import { serverKind } from '../../../facts/servers/server-kind.ts';
import type { ServerTraffic } from '../../../facts/servers/traffic.ts';
import type { PingsFact } from '../../../facts/servers/wire.ts';
import {
  isAtLeast,
  parseClientList,
  parseInfo,
  parseSlotStats,
  parseSlowlog,
  parseVersion,
  type Reply,
  type SlotStats,
  type SlowlogLine,
} from '../../../redis/index.ts';
import { mayBeRunBy } from '../../../redis/replies/slowlog.ts';
import { pingPauseMs, pingThroughout } from '../../sources/probes/pings.ts';
import { clientGroups } from '../../sources/probes/server/client-groups.ts';
import { isOwnName } from '../../sources/probes/server/own-traces.ts';
import { readRates } from '../../sources/probes/server/rates.ts';
import { trafficBetween } from './between.ts';
import { readHotKeys, startHotKeys } from './hot-keys.ts';
import type { Reading } from './reading.ts';
import { sampleTraffic } from './sample.ts';
import { Session, type SessionOptions } from './session.ts';
import { loggedSighting, type Sighting, type Sightings } from './sightings.ts';

export interface MeterOptions extends SessionOptions {
  /** Whether MONITOR may be used. */
  sample: boolean;
  /** Whether a run of HOTKEYS may be started. */
  hotKeys: boolean;
  /** If given, it PINGs throughout each window. `servers`: how many this process measures. */
  pings?: { host: string; servers: number };
  /** The containers or pods that have these addresses. */
  nameHosts?(addresses: readonly string[]): Promise<ReadonlyMap<string, string>>;
}

interface FullReading extends Reading {
  infoReply: Reply;
  logs: Record<'slow' | 'large-reply', SlowlogLine[] | undefined>;
  slots: SlotStats[] | undefined;
}

export interface ServerMeasurement extends Omit<ServerTraffic, 'server' | 'role' | 'problem' | 'queues'> {
  notChecked: NotChecked[];
  /** The same window as causes know it. */
  facts: { [Probe in 'info' | 'rates' | 'ping' | 'slowlog' | 'clients' | 'traffic']: FactData<Probe> } & {
    pings?: PingsFact;
  };
}

/** Listing 10,000 clients takes a server about 30 ms. That stays under 1 % of its time. */
const listPauseMsPerClient = 0.3;
/** At most 500 PINGs a second, to all servers together. */
const pingPauseMsPerServer = 2;
const stallsKeptMs = 15_000;

/** Measures the traffic of one server, window after window. It changes no setting and keeps no value. */
export class ServerMeter implements Disposable {
  /** INFO of the last reading. */
  info: ReadonlyMap<string, string> | null = null;
  readonly #options: MeterOptions;
  readonly #session: Session;
  #last: FullReading | null = null;
  /** The windows of late that had stalls. */
  #stalled: { fromMs: number; untilMs: number; stallsMs: number[] }[] = [];

  constructor(options: MeterOptions) {
    this.#options = options;
    this.#session = new Session(options);
  }

  /** Commands that were sent so far. */
  get sent(): number {
    return this.#session.sent;
  }

  /** Throws `server/unusable`, `top/no-info` and ConnectionLost. The next call connects again. */
  async measure(windowMs: number): Promise<ServerMeasurement> {
    try {
      return await this.#measure(windowMs);
    } catch (error) {
      this[Symbol.dispose]();
      throw error;
    }
  }

  [Symbol.dispose](): void {
    this.#session[Symbol.dispose]();
    this.#last = null;
  }

  async #measure(windowMs: number): Promise<ServerMeasurement> {
    const { signal, nameHosts } = this.#options;
    const session = this.#session;
    await session.connect();
    this.info ??= await this.#session.firstInfo();
    const notChecked: NotChecked[] = [];
    const { ownAddresses } = session;
    // The sample comes before the window, so that the window doesn't measure what MONITOR costs.
    const sample = this.#options.sample
      ? await sampleTraffic(session, this.info, (windowMs * 2) / 3, notChecked)
      : null;
    const clients = infoNumber(this.info, 'connected_clients');
    const listPauseMs = clients === undefined ? 0 : clients * listPauseMsPerClient;
    const earlier = this.#last;
    if (earlier !== null)
      await sleep(Math.max(0, earlier.atMs + listPauseMs - windowMs - performance.now()), undefined, { signal });
    const before = await this.#read(2 * listPauseMs <= windowMs);
    this.#session.takeOwn();
    const windowEnd = performance.now() + windowMs;
    const window = sleep(windowMs, undefined, { signal }).catch(() => undefined);
    const hasHotKeys =
      this.#options.hotKeys &&
      this.#isAtLeast('redis', '8.6') &&
      (await startHotKeys(session, before.info, windowMs, notChecked));
    const rttMs = await this.#ping();
    const pings = await this.#pingUntil(windowEnd);
    await window;
    signal.throwIfAborted();
    const after = await this.#read(true);
    const own = this.#session.takeOwn();
    this.#last = after;
    const sightings: Sightings = { sample, logged: loggedBetween(before, after) };
    const addresses = [...(after.clients ?? before.clients ?? []), ...(sample?.sightings ?? [])].map(
      (each) => each.address,
    );
    const hostNames = (await nameHosts?.(addresses)) ?? new Map();
    const traffic = trafficBetween(before, after, { ...own, ownAddresses, hostNames, sightings });
    const hotKeys = hasHotKeys ? await readHotKeys(session, windowMs) : null;
    if (traffic?.commands === null) notChecked.push({ what: 'the time of commands', why: 'INFO has no commandstats' });
    notChecked.push(...session.notChecked());
    const groups = clientGroups((after.clients ?? []).filter(({ address }) => !ownAddresses.has(address)));
    const commands = own.ownCalls.values().reduce((all, calls) => all + calls, 0);
    const spent = { commands, errors: 0, sentBytes: own.ownBytes.sent, receivedBytes: own.ownBytes.received };
    const slow = addedTo('slow', earlier ?? before, after).filter(
      ({ client, clientName }) => client !== '?:0' && !isOwnName(clientName),
    );
    return {
      pingMs: rttMs[1] ?? null,
      worstPingMs: pings && Math.max(pings.worstMs, rttMs[1] ?? 0),
      traffic,
      hotKeys,
      slots: slotsBetween(before, after),
      notChecked,
      facts: {
        info: { state: 'ok', value: Object.fromEntries(after.info) },
        rates: readRates(after.infoReply, before, spent, after.atMs - before.atMs),
        ping: { rttMs, lost: 0 },
        ...(pings && { pings: this.#withEarlierStalls(pings, slow) }),
        traffic:
          traffic === null ? { state: 'failed', why: 'the counters were reset' } : { state: 'ok', value: traffic },
        clients: {
          state: 'ok',
          value: { total: after.clients?.length ?? 0, entries: [], byAddress: [], byUser: [], groups },
        },
        slowlog: {
          state: 'ok',
          value: { entries: slow.map(({ at: _, ...entry }) => ({ ...entry, ageSeconds: 0 })), thresholdMicros: null },
        },
      },
    };
  }

  #isAtLeast(flavour: 'redis' | 'valkey', least: string): boolean {
    const version = parseVersion(this.info ?? new Map());
    return version?.flavour === flavour && isAtLeast(version.version, least);
  }

  async #read(mayList: boolean): Promise<FullReading> {
    const hasSlots =
      this.info?.get('cluster_enabled') === '1' &&
      (this.#isAtLeast('valkey', '8.0') || this.#isAtLeast('redis', '8.2'));
    const slotsBy = (metric: string) => ['CLUSTER', 'SLOT-STATS', 'ORDERBY', metric, 'LIMIT', '16'];
    // INFO is last, so that it counts the others.
    const [clients, slow, large, fullest, all] = await this.#session.ask([
      mayList ? ['CLIENT', 'LIST'] : null,
      ['SLOWLOG', 'GET', '32'],
      this.#isAtLeast('valkey', '8.1') ? ['COMMANDLOG', 'GET', '32', 'large-reply'] : null,
      hasSlots ? slotsBy('key-count') : null,
      ['INFO', 'all'],
    ]);
    const atMs = performance.now();
    const info = parseInfo(all ?? null);
    if (info === undefined) throw this.#session.noInfo();
    this.info = info;
    const slots = parseSlotStats(fullest ?? null);
    const [busiest] = await this.#session.ask([slots?.[0]?.micros === undefined ? null : slotsBy('cpu-usec')]);
    return {
      atMs,
      info,
      infoReply: all ?? null,
      clients: parseClientList(clients ?? null, 20_000) ?? null,
      logs: { slow: parseSlowlog(slow ?? null), 'large-reply': parseSlowlog(large ?? null) },
      slots: slots && [...slots, ...(parseSlotStats(busiest ?? null) ?? [])],
    };
  }

  async #pingUntil(endMs: number): Promise<PingsFact | null> {
    const { pings, signal } = this.#options;
    if (pings === undefined) return null;
    const isBilled = serverKind({ host: pings.host, info: this.info ?? undefined })?.service?.countsCommands === true;
    // `top` runs for long, and the three PINGs of a window cost enough.
    if (isBilled) return null;
    const ping = async () => (await this.#session.ask([['PING']]))[0] !== undefined;
    const pauseMs = Math.max(pingPauseMs(false), pings.servers * pingPauseMsPerServer);
    return pingThroughout(ping, { windowMs: endMs - performance.now(), pauseMs, signal });
  }

  /** A window may be too short for two stalls. Those that its slow log explains are reported as slow commands. */
  #withEarlierStalls(pings: PingsFact, slow: readonly SlowlogLine[]): PingsFact {
    const untilMs = performance.now();
    const own = { fromMs: untilMs - pings.windowMs, untilMs, stallsMs: pings.stallsMs };
    const earlier = this.#stalled.filter((each) => each.untilMs > untilMs - stallsKeptMs);
    const isUnexplained = own.stallsMs.length > 0 && sum(slow, ({ micros }) => micros / 1000) < pings.worstMs / 2;
    this.#stalled = isUnexplained ? [...earlier, own] : earlier;
    const stallsMs = [...earlier, own].flatMap((each) => each.stallsMs).sort((a, b) => b - a);
    return { ...pings, windowMs: Math.round(untilMs - (earlier[0] ?? own).fromMs), stallsMs };
  }

  /** Three times, the shortest first. */
  async #ping(): Promise<number[]> {
    const times: number[] = [];
    for (let count = 0; count < 3; count++) {
      const began = performance.now();
      const [reply] = await this.#session.ask([['PING']]);
      if (reply === undefined) return [];
      times.push(Math.round((performance.now() - began) * 100) / 100);
    }
    return times.sort((a, b) => a - b);
  }
}

function addedTo(log: keyof FullReading['logs'], before: FullReading, after: FullReading): SlowlogLine[] {
  const earlier = before.logs[log];
  const added = earlier === undefined ? [] : (after.logs[log] ?? []).filter(({ id }) => id > (earlier[0]?.id ?? -1));
  const isInScript = (entry: SlowlogLine) =>
    added.some((script) => script.client === entry.client && mayBeRunBy(entry, script));
  return added.filter((entry) => !isInScript(entry));
}

const loggedBetween = (before: FullReading, after: FullReading): Sighting[] =>
  (['slow', 'large-reply'] as const).flatMap((log) =>
    addedTo(log, before, after).map((entry) => loggedSighting(entry, log)),
  );

/** The three busiest slots, or the fullest where the server doesn't measure their time. */
function slotsBetween(before: FullReading, after: FullReading): ServerTraffic['slots'] {
  if (after.slots === undefined) return null;
  const earlier = new Map(before.slots?.map(({ slot, micros }) => [slot, micros]));
  return [...new Map(after.slots.map((each) => [each.slot, each])).values()]
    .map(({ slot, keys, micros }) => {
      const first = earlier.get(slot);
      return { slot, keys, micros: micros === undefined || first === undefined ? null : Math.max(0, micros - first) };
    })
    .filter(({ keys, micros }) => keys > 0 || micros)
    .sort((a, b) => (b.micros ?? 0) - (a.micros ?? 0) || b.keys - a.keys)
    .slice(0, 3);
}
