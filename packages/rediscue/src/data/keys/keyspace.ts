import { attackNames, suspectNames } from '../../diagnose/sources/probes/server/keys/attack-names.ts';
import type { KeyFacts } from './key-facts.ts';
import { Largest } from './largest.ts';
import { PrefixTree } from './prefixes/prefix-tree.ts';
import { TtlClasses } from './ttl-classes.ts';

interface Tally {
  keys: number;
  bytes: number;
}

interface TypeTally extends Tally {
  elements: number;
  /** Its bit in the sets of types that prefixes keep. */
  bit: number;
  /** By `OBJECT ENCODING`, where that was asked. */
  encodings: Map<string, Tally>;
}

/** The biggest keys that are kept, by memory and by elements. */
const maxLargestKeys = 20;
/** Modules may bring any number of types: after the thirtieth they are counted together. */
const maxTypes = 30;
/**
 * Tables with at most so many elements may also be packed: `hash-max-listpack-entries` and its like are usually set so.
 */
const packableElements = 512;

const knownNames = new Set<string>([...attackNames, ...suspectNames]);
const maxKnownNameLength = Math.max(...[...knownNames].map((name) => name.length));

/**
 * Statistics of a keyspace. Keys are added one by one, and memory use stays small. `at` is the time from which TTLs
 * count, in Unix milliseconds.
 */
export class Keyspace {
  readonly at: number;
  keys = 0;
  bytes = 0;
  squares = 0;
  withoutExpiry: Tally = { keys: 0, bytes: 0 };
  readonly types = new Map<string, TypeTally>();
  readonly ttls = new TtlClasses();
  readonly prefixes = new PrefixTree();
  readonly biggest = new Largest(maxLargestKeys);
  readonly longest = new Largest(maxLargestKeys);
  /** Small collections in the form for big ones: hash tables and skip lists of few elements. */
  readonly unpacked = { keys: 0, elements: 0 };

  /** Names that attacks leave, as far as they are there. */
  readonly suspects = new Set<string>();

  constructor(at: number) {
    this.at = at;
  }

  add(key: KeyFacts): void {
    const { memoryBytes: bytes, expiresAt, elements, encoding } = key;
    this.keys++;
    this.bytes += bytes;
    this.squares += bytes * bytes;
    if (expiresAt === null) {
      this.withoutExpiry.keys++;
      this.withoutExpiry.bytes += bytes;
    } else if (!Number.isNaN(expiresAt)) this.ttls.add(expiresAt - this.at, bytes);
    const type = this.types.get(key.type) ?? this.#newType(key.type);
    type.keys++;
    type.bytes += bytes;
    if (encoding !== null) {
      const tally = type.encodings.get(encoding);
      if (tally === undefined) type.encodings.set(encoding, { keys: 1, bytes });
      else {
        tally.keys++;
        tally.bytes += bytes;
      }
    }
    if (elements !== null) {
      type.elements += elements;
      if (elements > 1) this.longest.offer(key, elements);
      // Sets of texts can be packed since Redis 7.2 only.
      if (elements <= packableElements && key.type !== 'set' && (encoding === 'hashtable' || encoding === 'skiplist')) {
        this.unpacked.keys++;
        this.unpacked.elements += elements;
      }
    }
    if (key.keyEnd - key.keyStart <= maxKnownNameLength) {
      const name = key.keyBuffer.toString('latin1', key.keyStart, key.keyEnd);
      if (knownNames.has(name)) this.suspects.add(name);
    }
    this.biggest.offer(key, bytes);
    this.prefixes.add(key, type.bit);
  }

  #newType(name: string): TypeTally {
    const shown = this.types.size < maxTypes ? name : 'other';
    const type = this.types.get(shown) ?? {
      keys: 0,
      bytes: 0,
      elements: 0,
      bit: 2 ** Math.min(this.types.size, maxTypes),
      encodings: new Map(),
    };
    this.types.set(shown, type);
    return type;
  }
}
