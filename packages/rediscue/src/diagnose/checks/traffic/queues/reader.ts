import type { Queues } from '../../../../facts/queues/queues.ts';
import { dataSizeIn, infoNumber } from '../../../../facts/servers/info.ts';
import { isAtLeast, parseKeyspace, parseVersion, text } from '../../../../redis/index.ts';
import { type Candidate, libraries, QueueFinder, type ScannedType, type SeenKey } from './finder.ts';
import type { Client, Source, State } from './library.ts';
import { Lookup, type QueueServer, texts } from './lookup.ts';
import { hasMoved, queueBetween, withOtherWork } from './rates.ts';

type Info = ReadonlyMap<string, string>;

/** A queue takes up to about 20 look-ups. */
const maxRead = 100;

export interface Search {
  /** A recent INFO. Its `commandstats` show whether lists or streams are used at all. */
  info: Info;
  /** Keys and connections that were seen anyway. */
  keys?: readonly SeenKey[];
  clients?: readonly Client[] | null;
  /** `keys` are all keys of the database. */
  hasAllKeys?: boolean;
  /** How many SCANs of 1,000 keys may be sent, for lists, and again for streams and for sets. */
  steps: number;
}

/** The commands that show that a type is used for queues. BullMQ writes its events to a stream. */
const usedBy: Readonly<Record<ScannedType, readonly string[]>> = {
  list: ['lpush', 'rpush'],
  stream: ['xadd', 'xreadgroup', 'xgroup', 'xgroup|create'],
};

/**
 * Reads the queues of one primary. Call `find` now and then, and `read` for each reading: rates are measured from one
 * `read` to the next. Neither throws, and what a server refuses is unknown.
 */
export class QueueReader {
  readonly #finder = new QueueFinder();
  readonly #lookup: Lookup;
  readonly #database: number;
  #isComplete = false;
  #earlier: { atMs: number; dataBytes: number | undefined; states: Map<string, State> } | null = null;

  /** `database` is the one that is read. */
  constructor(server: QueueServer, info: Info, database = 0) {
    this.#database = database;
    const { version = '0', flavour } = parseVersion(info) ?? {};
    this.#lookup = new Lookup(server, flavour === 'valkey' || isAtLeast(version, '7.0') ? 'EVAL_RO' : 'EVAL');
  }

  /** Limits the commands that are sent from now on to a server that refuses scripts. */
  limitSingleCommands(count: number): void {
    this.#lookup.singlesLeft = count;
  }

  /** Look-ups may have been left out because of that limit. */
  get isCutShort(): boolean {
    return this.#lookup.singlesLeft <= 0;
  }

  /** Some keys of a database that no other probe has sampled. Null: it can't be read. */
  async sample(): Promise<Pick<Search, 'keys' | 'hasAllKeys'> | null> {
    const reply = await this.#lookup.send(['SCAN', '0', 'COUNT', '100']);
    if (!Array.isArray(reply)) return null;
    return { keys: texts(reply[1]).map((key) => ({ key })), hasAllKeys: text(reply[0]) === '0' };
  }

  /** Searches for more queues. Returns whether there may be any. */
  async find({ info, keys = [], clients, hasAllKeys = false, steps }: Search): Promise<boolean> {
    const finder = this.#finder;
    finder.addKeys(keys);
    finder.addClients(clients ?? []);
    const hasStats = info.keys().some((field) => field.startsWith('cmdstat_'));
    const isEmpty = hasAllKeys && keys.length === 0;
    const types = (['list', 'stream'] as const).filter(
      (type) => !isEmpty && (!hasStats || usedBy[type].some((command) => info.has(`cmdstat_${command}`))),
    );
    if (types.includes('list') && !hasAllKeys) finder.addUsualRegistries();
    await finder.search(this.#lookup, types, steps, !hasAllKeys && (!hasStats || info.has('cmdstat_sadd')));
    this.#isComplete = hasAllKeys || types.every((type) => finder.hasSearchedAll(type));
    return finder.candidates.length > 0;
  }

  /** `info` must be fresh. `clients` lists all connections, and is only called if a library needs them. */
  async read(info: Info, clients: Source['clients']): Promise<Queues> {
    const atMs = performance.now();
    const earlier = this.#earlier;
    const computed = new Map<string, Promise<unknown>>();
    const once = <T>(id: string, compute: () => Promise<T>): Promise<T> => {
      if (!computed.has(id)) computed.set(id, compute());
      return computed.get(id) as Promise<T>;
    };
    // A worker in another database takes none of these jobs.
    const isHere = ({ database = this.#database }: Client) => database === this.#database;
    const source: Source = {
      lookup: this.#lookup,
      nowMs: (infoNumber(info, 'server_time_usec') ?? Date.now() * 1000) / 1000,
      clients: () => once('clients', async () => (await clients())?.filter(isHere) ?? null),
      earlier: (key) => earlier?.states.get(idOf({ key })),
      once,
    };
    const candidates = this.#finder.candidates.sort((a, b) => rankOf(a) - rankOf(b));
    const states = await this.#readAll(candidates.slice(0, maxRead), source);
    const windowMs = earlier === null ? null : Math.round(atMs - earlier.atMs);
    const dataBytes = infoNumber(info, 'used_memory_dataset');
    this.#earlier = { atMs, dataBytes, states };
    const { usedBytes = null, limitBytes = null } = dataSizeIn(info);
    const grown = dataBytes === undefined || earlier?.dataBytes === undefined ? null : dataBytes - earlier.dataBytes;
    const databases = parseKeyspace(info);
    const moved = [...states].flatMap(([id, state]) =>
      hasMoved(earlier?.states.get(id) ?? state, state) ? state : [],
    );
    return {
      queues: [...states]
        .map(([id, state]) => queueBetween(earlier?.states.get(id), withOtherWork(state, moved), windowMs))
        .sort((a, b) => (b.waiting ?? 0) - (a.waiting ?? 0) || a.key.localeCompare(b.key))
        .slice(0, maxRead),
      leftOut: Math.max(0, candidates.length - maxRead) + Math.max(0, states.size - maxRead),
      isComplete: this.#isComplete,
      windowMs,
      memory: {
        usedBytes,
        limitBytes,
        bytesPerSecond: grown === null || !windowMs ? null : Math.round((grown / windowMs) * 1000),
        keys: databases?.length ? databases.reduce((all, { keys }) => all + keys, 0) : null,
      },
    };
  }

  async #readAll(candidates: readonly Candidate[], source: Source): Promise<Map<string, State>> {
    const found = await Promise.all(candidates.map((candidate) => candidate.library.read(candidate, source)));
    const states = new Map<string, State>();
    const counted = new Set(found.flat().flatMap(({ otherKeys = [] }) => otherKeys));
    for (const [index, candidate] of candidates.entries()) {
      const own = (found[index] ?? []).filter((state) => !states.has(idOf(state)) && !counted.has(state.key));
      for (const state of own) states.set(idOf(state), state);
      // Short-lived lists would otherwise use up the room in a reader that stays open.
      const isGone = own.length === 0 || (candidate.library.id === 'list' && own[0]?.waiting === 0);
      if (isGone && !this.isCutShort) this.#finder.forget(candidate);
    }
    return states;
  }
}

const idOf = ({ key, group = null }: Pick<State, 'key' | 'group'>): string => JSON.stringify([key, group]);

const rankOf = ({ library }: Candidate): number => libraries.indexOf(library);
