import { closeSync, existsSync, fsyncSync, mkdirSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { hideFolder } from '../../common/files/keep-private.ts';
import { giveBackAll, keepOwner } from '../../common/os/file-owner.ts';
import { isRoot } from '../../common/os/root.ts';
import {
  apply,
  doingFileOf,
  type Entry,
  emptyRecord,
  fileOf,
  type Neglect,
  type RunRecord,
  type RunStart,
  readRun,
  stopFileOf,
} from './records.ts';

/** Nobody reads faster. */
const doingEveryMs = 300;

/** The journal of one run: each line is on the disk before the next step begins. */
export class Journal implements Disposable {
  readonly folder: string;
  readonly record: RunRecord;
  readonly #runs: string;
  readonly #file: number;
  #saidAt = Number.NEGATIVE_INFINITY;

  private constructor(runs: string, file: number, record: RunRecord) {
    this.folder = join(runs, record.id);
    this.#runs = runs;
    this.#file = file;
    this.record = record;
  }

  /** Gives the run the next free ID of its runbook: `raise-memory-limit-2`. */
  static begin(runs: string, start: Omit<RunStart, 'schema' | 'id'> & Required<Pick<RunStart, 'described'>>): Journal {
    mkdirSync(runs, { recursive: true, mode: 0o700 });
    hideFolder(runs);
    const id = freeId(runs, start.runbook);
    const folder = join(runs, id);
    const first = { event: 'begun', schema: 1, id, ...start, asRoot: isRoot() } as const;
    const file = openSync(fileOf(runs, id), 'ax', 0o600);
    // After a run as root, the next one may be that of the project's own user.
    for (const each of [dirname(runs), runs, join(runs, '.gitignore'), folder, fileOf(runs, id)]) keepOwner(each);
    const journal = new Journal(runs, file, emptyRecord(first, new Date().toISOString()));
    journal.#append(first);
    // The new names have to last, too.
    for (const each of [folder, runs]) syncFolder(each);
    return journal;
  }

  /** To do what is left, or to undo what is done. Throws `run/unknown-run`. */
  static resume(runs: string, id: string, purpose: 'continue' | 'undo' | Neglect = 'continue'): Journal {
    const record = readRun(runs, id);
    const journal = new Journal(runs, openSync(fileOf(runs, id), 'a', 0o600), record);
    // A line that was cut off in the middle stays a line of its own.
    const entry = { event: 'resumed', ...(purpose !== 'continue' && { for: purpose }) } as const;
    journal.#append(entry, '\n');
    apply(record, { at: '', ...entry });
    rmSync(stopFileOf(runs, id), { force: true });
    return journal;
  }

  /** Records that a run is confirmed. The caller holds the project's lock. Throws `run/unknown-run`. */
  static confirm(runs: string, id: string): RunRecord {
    const record = readRun(runs, id);
    using journal = new Journal(runs, openSync(fileOf(runs, id), 'a', 0o600), record);
    journal.write({ event: 'confirmed' });
    return record;
  }

  write(entry: Exclude<Entry, { event: 'begun' | 'resumed' }>): void {
    this.#append(entry);
    apply(this.record, { at: new Date().toISOString(), ...entry });
  }

  /** Somebody asked for it, in another process: see `askToStop`. */
  get isStopAsked(): boolean {
    return existsSync(stopFileOf(this.#runs, this.record.id));
  }

  /** What the present step is doing, for those who watch the run. It may be lost. */
  say(text: string): void {
    const now = performance.now();
    if (now - this.#saidAt < doingEveryMs) return;
    this.#saidAt = now;
    try {
      writeFileSync(doingFileOf(this.#runs, this.record.id), text, { mode: 0o600 });
    } catch {
      // The run matters more.
    }
  }

  #append(entry: Entry, before = ''): void {
    // On a full disk, `writeSync` writes a part of the line, and doesn't throw.
    writeFileSync(this.#file, `${before}${JSON.stringify({ at: new Date().toISOString(), ...entry })}\n`);
    fsyncSync(this.#file);
    // At each step, because the run may be killed.
    giveBackAll(join(this.#runs, this.record.id));
  }

  [Symbol.dispose](): void {
    closeSync(this.#file);
    rmSync(doingFileOf(this.#runs, this.record.id), { force: true });
  }
}

function freeId(runs: string, runbook: string): string {
  for (let number = 1; ; number += 1) {
    const id = `${runbook}-${number}`;
    try {
      mkdirSync(join(runs, id), { mode: 0o700 });
      return id;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
  }
}

function syncFolder(folder: string): void {
  // Windows refuses it.
  if (process.platform === 'win32') return;
  const descriptor = openSync(folder, 'r');
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}
