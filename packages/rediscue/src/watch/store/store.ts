import { mkdirSync, statfsSync } from 'node:fs';
import { join } from 'node:path';
import { isSystemError, reason } from '../../common/errors/system-error.ts';
import type { Sample } from '../metrics/sample.ts';
import type { Subject } from '../subject.ts';
import { storeErrors } from './errors.ts';
import { fileName, openFile, replaceFile } from './file.ts';
import { claim } from './owner.ts';
import { Recorder } from './series/recorder.ts';
import { type Database, type Failure, failureOf, transaction, undo } from './sqlite/index.ts';
import { apply, type Change, replaces } from './tables/change.ts';
import { addEvent } from './tables/events.ts';

export interface StoreState {
  /** Why nothing can be written now. New data is kept in memory, and written as soon as possible. */
  problem: Exclude<Failure, 'damaged'> | 'crashed' | null;
  /** Samples and changes that were dropped because there were too many: the oldest, or those of too many series. */
  dropped: number;
}

export interface SubjectSamples {
  at: number;
  subject: Subject;
  samples: readonly Sample[];
}

/** The most that may wait in memory while nothing can be written: hours for a few servers, minutes for a thousand. */
const waitingBytes = 16 * 1024 * 1024;
const waitingChanges = 5000;
/** This much data is written early. It is a few seconds of thousands of servers. */
const flushedBytes = 1024 * 1024;

/** The only writer of the agent's file. It waits for the disk, and therefore runs in a thread of its own. */
export class Store {
  readonly #file: string;
  readonly #release: () => void;
  readonly #recorder: Recorder;
  #database: Database;
  #changes: Change[] = [];
  readonly #refused = new WeakMap<Change, unknown>();
  state: StoreState = { problem: null, dropped: 0 };

  private constructor(file: string, release: () => void) {
    const { database, damaged } = openFile(file);
    this.#file = file;
    this.#release = release;
    this.#database = database;
    this.#recorder = new Recorder(database);
    if (damaged !== null) this.#sayDamaged(damaged);
  }

  static async in(folder: string): Promise<Store> {
    let release = () => {};
    try {
      mkdirSync(folder, { recursive: true, mode: 0o700 });
      release = await claim(folder);
      return new Store(join(folder, fileName), release);
    } catch (error) {
      release();
      if (isSystemError(error)) throw storeErrors.notWritable({ folder, why: reason(error) }, { cause: error });
      const failure = failureOf(error);
      if (failure === null) throw error;
      if (failure === 'locked') throw storeErrors.locked({ file: join(folder, fileName) }, { cause: error });
      const why = isFull(folder) ? 'the disk is full' : (error as Error).message;
      throw storeErrors.notWritable({ folder, why }, { cause: error });
    }
  }

  /** Written with the next `flush` at the latest. */
  record(records: readonly SubjectSamples[]): void {
    for (const { at, subject, samples } of records) this.state.dropped += this.#recorder.add(at, subject, samples);
    this.state.dropped += this.#recorder.dropOldest(waitingBytes);
    if (this.#recorder.waitingBytes > flushedBytes && this.state.problem === null) this.flush();
  }

  /** Written at once, with everything that waits. */
  change(changes: readonly Change[]): void {
    // While nothing can be written, only the newest state of each thing waits.
    this.#changes = this.#changes.filter((waiting) => !changes.some((change) => replaces(change, waiting)));
    this.#changes.push(...changes);
    this.flush();
    const refused = changes.find((change) => this.#refused.has(change));
    if (refused !== undefined) throw this.#refused.get(refused);
    const tooMany = this.#changes.length - waitingChanges;
    if (tooMany > 0) this.state.dropped += this.#changes.splice(0, tooMany).length;
  }

  flush(): void {
    // An attempt with all that waits costs more than this question.
    if (this.state.problem === 'full' && isFull(this.#file)) return;
    if (this.#changes.length > 0 || this.#recorder.waitingBytes > 0) this.#attempt(() => this.#write());
    if (this.state.problem === null) this.#attempt(() => this.#recorder.fold(this.#database));
  }

  /** The answer includes unwritten data, even while nothing can be written. */
  read<T>(query: (database: Database, recorder: Recorder) => T): T {
    try {
      this.flush();
      return this.state.problem === null ? this.#readFile(query) : this.#readWithWaiting(query);
    } catch (error) {
      throw failureOf(error) === 'locked' ? storeErrors.locked({ file: this.#file }, { cause: error }) : error;
    }
  }

  #readWithWaiting<T>(query: (database: Database, recorder: Recorder) => T): T {
    // With its journal in memory, a transaction that is undone needs no disk.
    this.#database.exec('PRAGMA journal_mode = MEMORY; BEGIN');
    try {
      this.#writeAll();
      return query(this.#database, this.#recorder);
    } finally {
      undo(this.#database);
      this.#database.exec('PRAGMA journal_mode = TRUNCATE');
    }
  }

  close(): void {
    this.flush();
    this.#database.close();
    this.#release();
  }

  #readFile<T>(query: (database: Database, recorder: Recorder) => T): T {
    try {
      return query(this.#database, this.#recorder);
    } catch (error) {
      if (failureOf(error) !== 'damaged') throw error;
      this.#replace();
      return query(this.#database, this.#recorder);
    }
  }

  #write(): void {
    transaction(this.#database, () => this.#writeAll());
    this.#recorder.written();
    this.#changes = [];
  }

  #writeAll(): void {
    this.#recorder.write(this.#database);
    for (const change of this.#changes)
      try {
        apply(this.#database, change);
      } catch (error) {
        // Not the file is wrong, but this change: the others must not wait for it.
        if (failureOf(error) !== null) throw error;
        this.#refused.set(change, error);
      }
  }

  /** A failure of the disk or the file becomes the state, until an attempt succeeds. */
  #attempt(work: () => void): void {
    try {
      work();
      this.state.problem = null;
    } catch (error) {
      const failure = failureOf(error);
      if (failure === null) throw error;
      if (failure === 'damaged') this.#replace();
      else this.state.problem = failure === 'input-output' && isFull(this.#file) ? 'full' : failure;
    }
  }

  #replace(): void {
    this.#database.close();
    const { database, damaged } = replaceFile(this.#file);
    this.#database = database;
    this.#recorder.startAgain();
    this.#sayDamaged(damaged);
    this.#write();
  }

  #sayDamaged(file: string): void {
    this.#changes.push(...addEvent({ at: Date.now(), kind: 'store-damaged', details: { file } }));
  }
}

/** WebAssembly only learns that writing failed. */
function isFull(path: string): boolean {
  try {
    return statfsSync(path).bavail === 0;
  } catch {
    return false;
  }
}
