import { setTimeout as sleep } from 'node:timers/promises';
import { withoutTokens } from '../../common/key-tokens.ts';
import { shownName } from '../../common/shown-name.ts';
import { clean } from '../../common/text/layout.ts';
import type { FactData, NotChecked } from '../../facts/index.ts';
import { dataSizeIn, infoNumber } from '../../facts/info.ts';
import type { ServerTraffic } from '../../facts/traffic.ts';
import { withoutArguments } from '../../redis/errors/reply.ts';
import {
  type Command,
  type Connection,
  ConnectionLost,
  isAtLeast,
  nameCommand,
  parseClientList,
  parseHotKeys,
  parseInfo,
  parseSlotStats,
  parseSlowlog,
  parseVersion,
  RedisError,
  type Reply,
  type SlotStats,
  type SlowlogLine,
} from '../../redis/index.ts';
import { takeSample } from '../../redis/monitor.ts';
import { isOwnName } from '../probes/server/own-traces.ts';
import { readRates } from '../probes/server/rates.ts';
import { trafficBetween } from './between.ts';
import { trafficErrors } from './errors.ts';
import type { Reading } from './reading.ts';
import { loggedSighting, type Sighting, type Sightings, sightingsOf } from './sightings.ts';

export interface MeterOptions {
  server: string;
  /** A new connection that is logged in. */
  open(): Promise<Connection>;
  /** Whether MONITOR may be used. */
  sample: boolean;
  /** Whether a run of HOTKEYS may be started. */
  hotKeys: boolean;
  /** The containers or pods that have these addresses. */
  nameHosts?(addresses: readonly string[]): Promise<ReadonlyMap<string, string>>;
  signal: AbortSignal;
}

interface FullReading extends Reading {
  infoReply: Reply;
  logs: Record<'slow' | 'large-reply', SlowlogLine[] | undefined>;
  slots: SlotStats[] | undefined;
}

export interface Measured extends Omit<ServerTraffic, 'server' | 'role' | 'problem' | 'queues'> {
  notChecked: NotChecked[];
  /** The same window as causes know it. */
  facts: { [Probe in 'info' | 'rates' | 'ping' | 'slowlog']: FactData<Probe> };
}

const answerMs = 15_000;
const sampleLimits = { ms: 2000, bytes: 1024 * 1024 };
/** MONITOR escapes every byte of every value, in the main thread. */
const maxSampledBytesPerSecond = 64 * 1024 * 1024;
/** The buffer of MONITOR counts as used memory. */
const sampleRoomBytes = 8 * 1024 * 1024;
const maxSizedKeys = 30;
/** One command in 97 costs the server nothing that can be measured, and an odd ratio tells our runs from others. */
const hotKeysRatio = 97;
/** Somebody may still want to read the results of their run of HOTKEYS. */
const othersResultsMs = 10 * 60_000;
/** Listing 10,000 clients takes a server about 30 ms. That stays under 1 % of its time. */
const listPauseMsPerClient = 0.3;

/** Measures the traffic of one server, window after window. It changes no setting and keeps no value. */
export class ServerMeter implements Disposable {
  /** Commands that were sent so far. */
  sent = 0;
  /** INFO of the last reading. */
  info: ReadonlyMap<string, string> | null = null;
  readonly #options: MeterOptions;
  #connection: Connection | null = null;
  #last: FullReading | null = null;
  /** What the server refused, with its reply. It is not sent again: each refusal is logged as an error. */
  readonly #refused = new Map<string, string>();
  #ownCalls = new Map<string, number>();
  #ownBytes = { sent: 0, received: 0 };

  constructor(options: MeterOptions) {
    this.#options = options;
  }

  /** Throws `server/unusable`, `top/no-info` and ConnectionLost. The next call connects again. */
  async measure(windowMs: number): Promise<Measured> {
    try {
      return await this.#measure(windowMs);
    } catch (error) {
      this[Symbol.dispose]();
      throw error;
    }
  }

  [Symbol.dispose](): void {
    this.#connection?.close();
    this.#connection = null;
    this.#last = null;
  }

  async #measure(windowMs: number): Promise<Measured> {
    const { signal, nameHosts } = this.#options;
    this.#connection ??= await this.#open();
    this.info ??= await this.#firstInfo();
    const notChecked: NotChecked[] = [];
    const ownAddresses = new Set([this.#connection.ownAddress ?? '']);
    // The sample comes before the window, so that the window doesn't measure what MONITOR costs.
    const sample = await this.#sample(this.info, (windowMs * 2) / 3, ownAddresses, notChecked);
    await this.#addSizes(sample?.sightings ?? []);
    const listPauseMs = (infoNumber(this.info, 'connected_clients') ?? 0) * listPauseMsPerClient;
    const earlier = this.#last;
    if (earlier !== null)
      await sleep(Math.max(0, earlier.atMs + listPauseMs - windowMs - performance.now()), undefined, { signal });
    const before = await this.#read(2 * listPauseMs <= windowMs);
    this.#takeOwn();
    const window = sleep(windowMs, undefined, { signal }).catch(() => undefined);
    const hasHotKeys = await this.#startHotKeys(windowMs, notChecked);
    const rttMs = await this.#ping();
    await window;
    signal.throwIfAborted();
    const after = await this.#read(true);
    const own = this.#takeOwn();
    this.#last = after;
    const sightings: Sightings = { sample, logged: loggedBetween(before, after) };
    const addresses = [...(after.clients ?? before.clients ?? []), ...(sample?.sightings ?? [])].map(
      (each) => each.address,
    );
    const hostNames = (await nameHosts?.(addresses)) ?? new Map();
    const traffic = trafficBetween(before, after, { ...own, ownAddresses, hostNames, sightings });
    const hotKeys = hasHotKeys ? await this.#hotKeys(windowMs) : null;
    if (traffic?.commands === null) notChecked.push({ what: 'the time of commands', why: 'INFO has no commandstats' });
    for (const [command, what] of Object.entries(sources)) {
      const reply = this.#refused.get(command);
      if (reply !== undefined) notChecked.push({ what, why: `${command} is refused: ${reply}` });
    }
    const commands = [...own.ownCalls.values()].reduce((all, calls) => all + calls, 0);
    const spent = { commands, errors: 0, sentBytes: own.ownBytes.sent, receivedBytes: own.ownBytes.received };
    const slow = addedTo('slow', earlier ?? before, after).filter(
      ({ client, clientName }) => client !== '?:0' && !isOwnName(clientName),
    );
    return {
      ...{ pingMs: rttMs[1] ?? null, traffic, hotKeys, slots: slotsBetween(before, after), notChecked },
      facts: {
        info: { state: 'ok', value: Object.fromEntries(after.info) },
        rates: readRates(after.infoReply, before, spent, after.atMs - before.atMs),
        ping: { rttMs, lost: 0 },
        slowlog: {
          state: 'ok',
          value: { entries: slow.map(({ at: _, ...entry }) => ({ ...entry, ageSeconds: 0 })), thresholdMicros: null },
        },
      },
    };
  }

  async #open(): Promise<Connection> {
    const connection = await this.#options.open();
    this.sent += connection.commands;
    return connection;
  }

  /** Undefined for a command that the server refuses. */
  async #ask(commands: readonly (Command | null)[]): Promise<(Reply | undefined)[]> {
    const connection = this.#connection;
    if (connection === null) throw new ConnectionLost('closed', 'closed by us');
    const nameOf = (command: Command) => nameCommand(command.map(String)).command;
    const sent = commands.filter((each): each is Command => each !== null && !this.#refused.has(nameOf(each)));
    const { sentBytes, receivedBytes } = connection;
    const replies = await connection.pipeline(sent, { timeoutMs: answerMs, signal: this.#options.signal });
    this.#count(sent.map(nameOf), connection.sentBytes - sentBytes, connection.receivedBytes - receivedBytes);
    return commands.map((command) => {
      const reply = command === null ? undefined : replies[sent.indexOf(command)];
      if (command === null || !(reply instanceof RedisError)) return reply;
      if (isWaiting(reply.text)) throw new ConnectionLost('closed', clean(reply.text));
      if (!/^(?:MOVED|ASK)\b|in progress/.test(reply.text)) this.#refuse(nameOf(command), reply.text);
      return undefined;
    });
  }

  #refuse(command: string, reply: string): void {
    this.#refused.set(command, clean(withoutArguments(reply)).slice(0, 160));
  }

  #count(commands: readonly string[], sent: number, received: number): void {
    this.sent += commands.length;
    for (const command of commands) this.#ownCalls.set(command, (this.#ownCalls.get(command) ?? 0) + 1);
    this.#ownBytes = { sent: this.#ownBytes.sent + sent, received: this.#ownBytes.received + received };
  }

  /** What we sent since the last call. */
  #takeOwn() {
    const own = { ownCalls: this.#ownCalls, ownBytes: this.#ownBytes };
    this.#ownCalls = new Map();
    this.#ownBytes = { sent: 0, received: 0 };
    return own;
  }

  #isAtLeast(flavour: 'redis' | 'valkey', least: string): boolean {
    const version = parseVersion(this.info ?? new Map());
    return version?.flavour === flavour && isAtLeast(version.version, least);
  }

  #noInfo(): Error {
    return trafficErrors.noInfo({
      server: this.#options.server,
      why: this.#refused.get('INFO') ?? 'there was no answer',
    });
  }

  /** It comes alone: a proxy closes the connection, and the version says what else there is. */
  async #firstInfo(): Promise<ReadonlyMap<string, string>> {
    const [reply] = await this.#ask([['INFO']]).catch((error: unknown) => {
      if (error instanceof ConnectionLost && ['closed', 'reset'].includes(error.kind) && !isWaiting(error.message))
        return [];
      throw error;
    });
    const info = parseInfo(reply ?? null);
    if (info === undefined) throw this.#noInfo();
    return info;
  }

  async #read(mayList: boolean): Promise<FullReading> {
    const hasSlots =
      this.info?.get('cluster_enabled') === '1' &&
      (this.#isAtLeast('valkey', '8.0') || this.#isAtLeast('redis', '8.2'));
    const slotsBy = (metric: string) => ['CLUSTER', 'SLOT-STATS', 'ORDERBY', metric, 'LIMIT', '16'];
    // INFO is last, so that it counts the others.
    const [clients, slow, large, fullest, all] = await this.#ask([
      mayList ? ['CLIENT', 'LIST'] : null,
      ['SLOWLOG', 'GET', '32'],
      this.#isAtLeast('valkey', '8.1') ? ['COMMANDLOG', 'GET', '32', 'large-reply'] : null,
      hasSlots ? slotsBy('key-count') : null,
      ['INFO', 'all'],
    ]);
    const atMs = performance.now();
    const info = parseInfo(all ?? null);
    if (info === undefined) throw this.#noInfo();
    this.info = info;
    const slots = parseSlotStats(fullest ?? null);
    const [busiest] = await this.#ask([slots?.[0]?.micros === undefined ? null : slotsBy('cpu-usec')]);
    return {
      atMs,
      info,
      infoReply: all ?? null,
      clients: parseClientList(clients ?? null) ?? null,
      logs: { slow: parseSlowlog(slow ?? null), 'large-reply': parseSlowlog(large ?? null) },
      slots: slots && [...slots, ...(parseSlotStats(busiest ?? null) ?? [])],
    };
  }

  /** Three times, the shortest first. */
  async #ping(): Promise<number[]> {
    const times: number[] = [];
    for (let count = 0; count < 3; count++) {
      const began = performance.now();
      const [reply] = await this.#ask([['PING']]);
      if (reply === undefined) return [];
      times.push(Math.round((performance.now() - began) * 100) / 100);
    }
    return times.sort((a, b) => a - b);
  }

  async #sample(
    info: ReadonlyMap<string, string>,
    ms: number,
    ownAddresses: Set<string>,
    notChecked: NotChecked[],
  ): Promise<Sightings['sample']> {
    const { sample: isWanted, signal } = this.#options;
    if (!isWanted || this.#refused.has('MONITOR')) return null;
    const skip = (why: string) => {
      notChecked.push({ what: sources.MONITOR, why });
      return null;
    };
    const risk = riskOfSample(info);
    if (risk !== null) return skip(`no sample was taken, because ${risk}`);
    const connection = await this.#open().catch(() => null);
    signal.throwIfAborted();
    if (connection === null || connection.lost) return skip('a second connection, for MONITOR, failed');
    ownAddresses.add(connection.ownAddress ?? '');
    this.sent += 1;
    const limits = { ...sampleLimits, ms: Math.min(sampleLimits.ms, ms) };
    const { commands, refusal, stoppedBy, ...taken } = await takeSample(connection, limits, signal);
    if (refusal !== null) this.#refuse('MONITOR', refusal);
    else if (stoppedBy === 'closed' && taken.receivedBytes === 0) this.#refuse('MONITOR', 'the connection was closed');
    else return { commands: commands.length, ms: Math.round(taken.ms), stoppedBy, sightings: sightingsOf(commands) };
    return null;
  }

  /** MONITOR shows no replies. MEMORY USAGE says how big they are, and doesn't count as a use of the key. */
  async #addSizes(sightings: readonly Sighting[]): Promise<void> {
    const byKey = Map.groupBy(
      sightings.filter(({ reads }) => reads !== null),
      ({ reads, key }) => `${reads?.database} ${key}`,
    );
    const groups = [...byKey.values()].sort((a, b) => b.length - a.length);
    // Each form of name has its share of the questions: it may be one rare key that is huge.
    const ranks = new Map<string, number>();
    const ranked = groups.map((group) => {
      const form = `${group[0]?.command} ${group[0]?.key?.replace(/\d+/g, '')}`;
      ranks.set(form, (ranks.get(form) ?? 0) + 1);
      return { group, rank: ranks.get(form) ?? 0 };
    });
    const chosen = ranked
      .filter(({ rank }) => rank <= 5)
      .sort((a, b) => a.rank - b.rank)
      .slice(0, maxSizedKeys);
    const isCluster = this.info?.get('cluster_enabled') === '1';
    for (const [database, some] of Map.groupBy(chosen, ({ group }) => group[0]?.reads?.database ?? 0)) {
      if (this.#refused.has('MEMORY USAGE')) return;
      const [selected] = isCluster ? ['OK'] : await this.#ask([['SELECT', String(database)]]);
      if (selected === undefined && database !== 0) continue;
      const sizes = await this.#ask(some.map(({ group }) => ['MEMORY', 'USAGE', group[0]?.reads?.key ?? '']));
      for (const [at, size] of sizes.entries())
        if (size !== undefined)
          for (const each of some[at]?.group ?? []) each.bytesOut = typeof size === 'number' ? size : 0;
    }
  }

  /** A run always ends by itself, so there is nothing to stop: neither ours nor anybody else's. */
  async #startHotKeys(windowMs: number, notChecked: NotChecked[]): Promise<boolean> {
    if (!this.#options.hotKeys || !this.#isAtLeast('redis', '8.6')) return false;
    const [reply] = await this.#ask([['HOTKEYS', 'GET']]);
    const run = reply === undefined ? undefined : parseHotKeys(reply);
    if (run === undefined) return false;
    const now = (infoNumber(this.info ?? undefined, 'server_time_usec') ?? 0) / 1000;
    if (
      run !== null &&
      run.ratio !== hotKeysRatio &&
      (run.isActive || now < run.startedAt + run.durationMs + othersResultsMs)
    ) {
      notChecked.push({ what: 'hot keys', why: 'somebody else uses HOTKEYS' });
      return false;
    }
    if (run?.isActive) return true;
    const seconds = String(Math.max(1, Math.floor(windowMs / 1000)));
    const [started] = await this.#ask([
      ['HOTKEYS', 'START', 'METRICS', '2', 'CPU', 'NET', 'DURATION', seconds, 'SAMPLE', String(hotKeysRatio)],
    ]);
    return started !== undefined;
  }

  async #hotKeys(windowMs: number): Promise<ServerTraffic['hotKeys']> {
    const run = parseHotKeys((await this.#ask([['HOTKEYS', 'GET']]))[0] ?? null);
    if (!run || run.ratio !== hotKeysRatio) return null;
    const scale = (run.ratio * windowMs) / Math.max(1, run.durationMs);
    const keys = new Map<string, { key: string; micros: number | null; bytes: number | null }>();
    for (const [field, pairs] of [
      ['micros', run.byMicros],
      ['bytes', run.byBytes],
    ] as const)
      for (const [name, value] of pairs.slice(0, 5)) {
        const key = withoutTokens(shownName(name.subarray(0, 200)));
        const known = keys.get(key) ?? { key, micros: null, bytes: null };
        keys.set(key, { ...known, [field]: (known[field] ?? 0) + Math.round(value * scale) });
      }
    return [...keys.values()];
  }
}

/** The server takes no commands at the moment. */
const isWaiting = (reply: string): boolean => /^(?:BUSY|LOADING)\b/.test(reply);

/** What is missing without each command. */
const sources = {
  'CLIENT LIST': 'the names of clients',
  MONITOR: 'the keys of commands',
  'HOTKEYS GET': 'hot keys',
  'HOTKEYS START': 'hot keys',
} as const;

function riskOfSample(info: ReadonlyMap<string, string>): string | null {
  if ((infoNumber(info, 'instantaneous_input_kbps') ?? 0) * 1024 > maxSampledBytesPerSecond)
    return 'MONITOR would have to copy more than 64 MiB a second';
  const { usedBytes, limitBytes, isQuota } = dataSizeIn(info);
  const isFull = !isQuota && limitBytes && usedBytes !== undefined && limitBytes - usedBytes < sampleRoomBytes;
  return isFull && info.get('maxmemory_policy') === 'noeviction'
    ? "the memory is nearly full, and MONITOR's buffer could make writes fail"
    : null;
}

function addedTo(log: keyof FullReading['logs'], before: FullReading, after: FullReading): SlowlogLine[] {
  const earlier = before.logs[log];
  return earlier === undefined ? [] : (after.logs[log] ?? []).filter(({ id }) => id > (earlier[0]?.id ?? -1));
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
