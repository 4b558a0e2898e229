import { type CodeCache, checksum, compile } from './compiled-code.ts';

const { openSync, readSync } = process.getBuiltinModule('node:fs');
const { join } = process.getBuiltinModule('node:path');

/** What `scripts/build/parts.mjs` says about `parts.js`, which is a list of functions: the chunks. */
export interface PartTable {
  /** A checksum of the file. */
  version: number;
  /** Where each chunk starts, and where the last one ends. A chunk only needs chunks before it. */
  offsets: readonly number[];
  /** The chunks that each dynamically imported file needs, such as `0-3 7-7`. The last one is the file itself. */
  parts: Readonly<Record<string, string>>;
}

type Meta = Pick<ImportMeta, 'url' | 'dirname' | 'filename'>;
type Chunk = (exported: unknown[], meta: Meta, load: (name: string) => Promise<unknown>) => unknown;

/** Less is compiled faster than its saved code is found and checked. */
const minCachedBytes = 8_000;

/** Runs the published program. It reads and compiles only the chunks that are imported, and runs each once. */
export class PartLoader {
  readonly #table: PartTable;
  readonly #meta: Meta;
  /** Stays open, so that an agent keeps reading its own version after an upgrade has replaced the file. */
  readonly #descriptor: number;
  readonly #chunks: (Chunk | undefined)[];
  readonly #exported: unknown[];
  readonly #parts = new Map<string, Promise<unknown>>();
  /** Parts that are imported in the same tick are compiled as one script. */
  readonly #waiting: string[] = [];
  #cacheFolder: string | undefined;

  constructor(dirname: string, table: PartTable) {
    const filename = join(dirname, 'parts.js');
    this.#table = table;
    this.#meta = { dirname, filename, url: process.getBuiltinModule('node:url').pathToFileURL(filename).href };
    this.#descriptor = openSync(filename, 'r');
    this.#chunks = new Array(table.offsets.length).fill(undefined);
    this.#exported = new Array(table.offsets.length).fill(undefined);
  }

  /** Runs the first part. Compiled code is kept in `cacheFolder`, unless the variables of Node.js say otherwise. */
  start(name: string, cacheFolder?: string): Promise<unknown> {
    const { NODE_COMPILE_CACHE, NODE_DISABLE_COMPILE_CACHE } = process.env;
    this.#cacheFolder = NODE_DISABLE_COMPILE_CACHE ? undefined : NODE_COMPILE_CACHE || cacheFolder;
    return this.#load(name);
  }

  readonly #load = (name: string): Promise<unknown> => {
    return this.#parts.getOrInsertComputed(name, () => this.#run(name));
  };

  async #run(name: string): Promise<unknown> {
    const ids = this.#chunksOf(name);
    this.#waiting.push(name);
    await null;
    this.#compileWaiting();
    let exported: unknown;
    for (const id of ids) {
      exported = this.#exported[id] ??= (this.#chunks[id] as Chunk)(this.#exported, this.#meta, this.#load);
      // The chunk has an `await` at its top level.
      if (exported instanceof Promise) exported = this.#exported[id] = await exported;
    }
    return exported;
  }

  #chunksOf(name: string): number[] {
    const ranges = this.#table.parts[name];
    if (ranges === undefined) throw new Error(`The program has no part ${name}`);
    const ids: number[] = [];
    for (const range of ranges.split(' ')) {
      const dash = range.indexOf('-');
      for (let id = Number(range.slice(0, dash)), last = Number(range.slice(dash + 1)); id <= last; id++) ids.push(id);
    }
    return ids;
  }

  #compileWaiting(): void {
    const names = this.#waiting.splice(0);
    const missing = new Set<number>();
    for (const name of names) for (const id of this.#chunksOf(name)) if (!this.#chunks[id]) missing.add(id);
    if (missing.size === 0) return;
    const ids = [...missing];
    const name = names[0] as string;
    const text = `"use strict";[${this.#read(ids)}]`;
    const cache = text.length < minCachedBytes ? null : this.#cacheFor(name, ids);
    const chunks = compile(`rediscue:${name}`, text, cache).runInThisContext() as Chunk[];
    for (let at = 0; at < ids.length; at++) this.#chunks[ids[at] as number] = chunks[at];
  }

  /** Neighbours are read together. */
  #read(ids: readonly number[]): string {
    const offset = (id: number) => this.#table.offsets[id] as number;
    const text = Buffer.allocUnsafeSlow(ids.reduce((bytes, id) => bytes + offset(id + 1) - offset(id), 0));
    for (let at = 0, filled = 0; at < ids.length; at++) {
      const from = offset(ids[at] as number);
      while (ids[at + 1] === (ids[at] as number) + 1) at++;
      const bytes = offset((ids[at] as number) + 1) - from;
      if (readSync(this.#descriptor, text, filled, bytes, from) !== bytes)
        throw new Error(`${this.#meta.filename} is incomplete. Install Rediscue again.`);
      filled += bytes;
    }
    return text.toString('latin1');
  }

  /**
   * Which chunks are missing depends on the parts that were loaded before. The file is named after those, and not after
   * the chunks, so that a new version overwrites the files of the old one.
   */
  #cacheFor(name: string, ids: readonly number[]): CodeCache | null {
    if (this.#cacheFolder === undefined) return null;
    // V8 rejects code that was compiled with other options, so such processes would overwrite each other's files.
    const node = [process.version, ...process.execArgv];
    const key = checksum([this.#meta.dirname, ...node, ...[...this.#parts.keys()].sort()].join());
    return {
      file: join(this.#cacheFolder, `${name.replace(/\W+/g, '-')}-${key.toString(16)}`),
      version: checksum(ids.join(), this.#table.version),
    };
  }
}
