import { text } from '../../../../redis/index.ts';
import { asynq } from './asynq.ts';
import { bull } from './bull.ts';
import { anyBindings, celery } from './celery.ts';
import { laravel } from './laravel.ts';
import type { Address, Client, Library } from './library.ts';
import { list } from './list.ts';
import { type Lookup, texts } from './lookup.ts';
import { rq } from './rq.ts';
import { sidekiq } from './sidekiq.ts';
import { stream } from './stream.ts';

/** If two libraries read the same key, the earlier one is right. */
export const libraries: readonly Library[] = [bull, rq, asynq, sidekiq, celery, laravel, stream, list];

/** One SCAN takes the server about a millisecond. */
const stepKeys = 1000;
const maxCandidates = 500;
const maxRegistries = 100;
const maxNameLength = 256;

export interface Candidate extends Address {
  library: Library;
}

/** A key that another probe has already seen. */
export interface SeenKey {
  key: string;
  type?: string;
}

export type ScannedType = 'list' | 'stream';

/** Collects what may be queues: from names of keys and connections, the libraries' own sets, and a few SCANs. */
export class QueueFinder {
  readonly #candidates = new Map<string, Candidate>();
  /** Sets that were seen or guessed, and not read since. */
  readonly #registries = new Map<string, { library: Library; prefix: string }>();
  /** Sets that have named queues. They are read in each search. */
  readonly #knownRegistries = new Set<string>();
  readonly #readNow = new Set<string>();
  /** Lists of this search that no library has named yet. */
  readonly #unnamedLists = new Set<string>();
  readonly #cursors = { list: '0', stream: '0', set: '0' };
  readonly #searched = new Set<ScannedType | 'set'>();

  get candidates(): Candidate[] {
    return [...this.#candidates.values()];
  }

  hasSearchedAll(type: ScannedType): boolean {
    return this.#searched.has(type);
  }

  addKeys(keys: readonly SeenKey[]): void {
    for (const { key, type } of keys) {
      // A name that isn't text can't be sent back.
      if (key.length > maxNameLength || key.includes('\uFFFD')) continue;
      let isNamed = false;
      for (const library of libraries) {
        for (const address of [library.queueOf(key, type)].flat()) {
          this.#add(library, address);
          isNamed ||= address !== null && library !== list;
        }
        for (const set of type === 'list' ? (library.registriesOf?.(key) ?? []) : [key]) {
          const prefix = library.registry?.pattern.exec(set)?.[1];
          if (prefix === undefined || this.#readNow.has(set)) continue;
          if (this.#registries.size < maxRegistries) this.#registries.set(set, { library, prefix });
        }
      }
      if (type === 'list' && !isNamed && this.#unnamedLists.size < maxCandidates) this.#unnamedLists.add(key);
    }
  }

  addClients(clients: readonly Client[]): void {
    for (const name of new Set(clients.map((client) => client.name)))
      for (const library of libraries) this.#add(library, library.queueOfClient?.(name) ?? null);
  }

  /** The sets in which libraries list their queues, unless the app has given them a prefix. */
  addUsualRegistries(): void {
    this.addKeys(libraries.flatMap(({ registry }) => (registry ? [{ key: registry.key }] : [])));
  }

  /**
   * Takes as few batches as it can: the first SCANs go with the sets that are known already. `mayHaveSets`: there may
   * be sets that haven't been seen.
   */
  async search(lookup: Lookup, types: readonly ScannedType[], steps: number, mayHaveSets: boolean): Promise<void> {
    this.addKeys([...this.#knownRegistries].map((key) => ({ key })));
    await Promise.all([this.#readRegistries(lookup), ...types.map((type) => this.#scan(lookup, type, steps))]);
    await this.#readRegistries(lookup);
    // A list's name doesn't show where the app's prefix ends, so the set that names it can't be guessed.
    if (mayHaveSets && this.#hasUnnamedList()) {
      await this.#scan(lookup, 'set', steps, anyBindings);
      await this.#readRegistries(lookup);
    }
    this.#readNow.clear();
    this.#unnamedLists.clear();
  }

  #hasUnnamedList(): boolean {
    const named = this.candidates.flatMap(({ library, prefix, name }) => (library === celery ? prefix + name : []));
    return [...this.#unnamedLists].some((key) => !named.some((queue) => key.startsWith(queue)));
  }

  async #readRegistries(lookup: Lookup): Promise<void> {
    const sets = [...this.#registries];
    this.#registries.clear();
    await Promise.all(
      sets.map(async ([key, { library, prefix }]) => {
        this.#readNow.add(key);
        const members = (await lookup.members(key))?.members ?? [];
        const separators = library.registry?.separatorsIn?.(members);
        for (const member of members) {
          const name = library.registry?.nameOf(member);
          if (!name || name.length > maxNameLength) continue;
          this.#add(library, { prefix, name, separators });
          if (this.#knownRegistries.size < maxRegistries / 2) this.#knownRegistries.add(key);
        }
      }),
    );
  }

  /** Goes on where the last search ended, so that a reader that stays open gets through all keys in time. */
  async #scan(lookup: Lookup, type: ScannedType | 'set', steps: number, pattern?: string): Promise<void> {
    const filter = ['TYPE', type, ...(pattern === undefined ? [] : ['MATCH', pattern])];
    for (let step = 0; step < steps; step += 1) {
      const reply = await lookup.send(['SCAN', this.#cursors[type], 'COUNT', `${stepKeys}`, ...filter]);
      const cursor = Array.isArray(reply) ? text(reply[0]) : undefined;
      if (!Array.isArray(reply) || cursor === undefined) return;
      this.addKeys(texts(reply[1]).map((key) => ({ key, type })));
      this.#cursors[type] = cursor;
      if (cursor !== '0') continue;
      this.#searched.add(type);
      return;
    }
  }

  /** Makes room for others. It is added again whenever it is seen again. */
  forget(candidate: Candidate): void {
    this.#candidates.delete(idOf(candidate));
  }

  #add(library: Library, address: Address | null): void {
    if (address === null) return;
    const candidate = { library, ...address };
    // Thousands of plain lists or streams must leave room for the queues of libraries.
    const room = library === list || library === stream ? maxCandidates / 2 : maxCandidates;
    if (this.#candidates.size < room || this.#candidates.has(idOf(candidate)))
      this.#candidates.set(idOf(candidate), candidate);
  }
}

const idOf = ({ library, prefix, name }: Candidate): string => JSON.stringify([library.id, prefix, name]);
