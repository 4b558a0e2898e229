import { setTimeout as sleep } from 'node:timers/promises';
import type { ListDocument } from '../../data/commands/backup-list.ts';
import { type CallOptions, callInProcess } from '../calls/call.ts';
import { runTask } from '../schedule/run-task.ts';
import type { Task } from '../schedule/tasks.ts';

/** The fields of a backup in `rediscue backup list` that the agent reads. */
export type StoredBackup = Omit<ListDocument['backups'][number], 'server' | 'sourceBytes' | 'encryption'>;

export interface BackupList extends Pick<ListDocument, 'store' | 'damaged' | 'archived'> {
  backups: StoredBackup[];
}

interface BackupOutcome {
  at: number;
  ok: boolean;
  says: string;
  next: string | null;
}

export interface Listing {
  /** Null: the store could not be read. */
  listed: BackupList | null;
  why: string | null;
  makingSince: number | null;
  /** The newest first. */
  made: readonly BackupOutcome[];
}

interface Options extends Pick<CallOptions, 'folder' | 'environment'> {
  /** The tasks that back up each server. */
  tasks: readonly Task[];
  log?: (text: string) => void;
  now?: () => number;
  run?: typeof callInProcess<'backup list'>;
  make?: typeof runTask;
}

/** A process of its own reads the store: its clients would take the agent's memory for as long as it runs. */
const keptMs = 60_000;
const limitMs = 120_000;
/** A request is answered after this time at the latest. */
const patienceMs = 2_000;
const remembered = 5;

/** Lists the store and makes backups, both on request. */
export class BackupDesk {
  readonly #options: Required<Options>;
  readonly #stopping = new AbortController();
  #listed: { at: number; answer: Promise<Pick<Listing, 'listed' | 'why'>> } | null = null;
  #lastListed: BackupList | null = null;
  #makingSince: number | null = null;
  #making: Promise<void> = Promise.resolve();
  #made: readonly BackupOutcome[] = [];

  constructor(options: Options) {
    this.#options = { log: () => undefined, now: Date.now, run: callInProcess, make: runTask, ...options };
  }

  async listing(): Promise<Listing> {
    const now = this.#options.now();
    if (this.#listed === null || now - this.#listed.at > keptMs) this.#listed = { at: now, answer: this.#list() };
    const reading = sleep(patienceMs, { listed: null, why: 'The store is still being read.' }, { ref: false });
    return {
      ...(await Promise.race([this.#listed.answer, reading])),
      makingSince: this.#makingSince,
      made: this.#made,
    };
  }

  /** For a page that can't wait: the last list that was read. It asks for a newer one. */
  lastListed(): BackupList | null {
    this.listing().then(
      ({ listed }) => {
        this.#lastListed = listed ?? this.#lastListed;
      },
      () => undefined,
    );
    return this.#lastListed;
  }

  /** Begins a backup of each server, unless one is being made. */
  start(): void {
    if (this.#makingSince !== null) return;
    this.#makingSince = this.#options.now();
    this.#making = this.#make().finally(() => {
      this.#makingSince = null;
    });
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#making;
  }

  async #make(): Promise<void> {
    const { tasks, make, folder, environment, log, now } = this.#options;
    for (const task of tasks) {
      const { ok, summary, next = null } = await make(task, { folder, environment, signal: this.#stopping.signal });
      const says = `${task.what}: ${summary}`;
      this.#made = [{ at: now(), ok, says, next }, ...this.#made].slice(0, remembered);
      this.#listed = null;
      log(`${ok ? 'Done' : 'Failed'}: ${says}`);
    }
  }

  async #list(): Promise<Pick<Listing, 'listed' | 'why'>> {
    const { run, folder, environment } = this.#options;
    const { signal } = this.#stopping;
    const reply = await run('backup list', {}, { folder, environment, timeoutMs: limitMs, signal, isUrgent: true });
    if (reply.kind === 'done') return { listed: reply.document, why: null };
    if (reply.kind === 'lost') return { listed: null, why: reply.why };
    const { code, message } = reply.error;
    // A store is made with its first backup.
    const listed = code === 'store/missing' ? { store: '', backups: [], damaged: [], archived: [] } : null;
    return { listed, why: message };
  }
}
