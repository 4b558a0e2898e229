import type { NameParts } from '../../../common/key-name-parts.ts';
import type { PrefixNode } from './prefix-node.ts';

/**
 * The nodes of forms that were met lately: most names are one of a few forms, and need no strings to find their place.
 */
export class NameForms {
  readonly #mask: number;
  readonly #hashes: Int32Array;
  readonly #databases: Int32Array;
  readonly #nodes: (PrefixNode | undefined)[];

  /** `places` is a power of two. */
  constructor(places: number) {
    this.#mask = places - 1;
    this.#hashes = new Int32Array(2 * places);
    this.#databases = new Int32Array(places);
    this.#nodes = Array.from({ length: places });
  }

  get({ hash, secondHash }: NameParts, db: number): PrefixNode | undefined {
    const at = (hash ^ (hash >>> 15)) & this.#mask;
    return this.#hashes[2 * at] === hash && this.#hashes[2 * at + 1] === secondHash && this.#databases[at] === db
      ? this.#nodes[at]
      : undefined;
  }

  set({ hash, secondHash }: NameParts, db: number, node: PrefixNode): void {
    const at = (hash ^ (hash >>> 15)) & this.#mask;
    this.#hashes[2 * at] = hash;
    this.#hashes[2 * at + 1] = secondHash;
    this.#databases[at] = db;
    this.#nodes[at] = node;
  }

  clear(): void {
    this.#nodes.fill(undefined);
  }
}
