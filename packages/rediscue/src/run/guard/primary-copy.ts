import { createReadStream } from 'node:fs';
import { stat, truncate } from 'node:fs/promises';
import { AppWrites } from '../../data/backup/gap/app-writes.ts';
import { Recorder } from '../../data/backup/gap/recorder.ts';
import { writeCountsOf } from '../../data/backup/restore/other-writers.ts';
import { guardSpace } from '../../data/backup/sources/server-disk.ts';
import { infoNumber } from '../../facts/servers/info.ts';
import type { Replica } from '../../redis/replication/index.ts';
import { runErrors } from '../contract/errors.ts';
import type { RunServer } from '../servers/server.ts';
import { saveSnapshot } from '../servers/snapshot.ts';
import type { Tools } from '../servers/tools.ts';
import { hasSentinels, WritePause } from '../servers/write-pause.ts';

/** A step that needs longer to stop a server, or to make it a replica, lets the app write meanwhile. */
const closingMs = 5000;

const missesWrites = (why: string) => runErrors.failed({ program: 'Saving its last writes', why });

/**
 * The copy of a primary, with all that it acknowledges until a step has stopped it or made it a replica. Those writes
 * follow the snapshot in the same file. That is an append-only file at any time, so a kill of Rediscue leaves it whole.
 */
export class PrimaryCopy implements AsyncDisposable {
  /** False: the server can acknowledge writes that the file won't have. It is final after the disposal. */
  isWhole = true;
  readonly #at: RunServer;
  readonly #file: string;
  readonly #tools: Tools;
  #recording: { recorder: Recorder; fromByte: number } | null = null;
  #pause: WritePause | null = null;
  #writesBefore: number | null = null;
  #isCopiedInPause = false;

  constructor(at: RunServer, file: string, tools: Tools) {
    this.#at = at;
    this.#file = file;
    this.#tools = tools;
  }

  /** Saves the snapshot while the app writes. Returns how many keys it has. */
  async save(): Promise<number> {
    const [file, tools] = [this.#file, this.#tools];
    this.#writesBefore = await this.#countWrites();
    const keys = await saveSnapshot(this.#at.name, file, tools, (replica) => this.#follow(replica));
    if (this.#recording !== null) return keys;
    // Without the stream, only a pause keeps writes from being lost. With Sentinels, a long one causes a failover.
    this.#pause = await WritePause.hold(this.#at);
    if (this.#pause === null || !(await this.#wasWrittenTo()) || (await hasSentinels(this.#at, tools))) return keys;
    const again = await saveSnapshot(this.#at.name, file, tools);
    this.#isCopiedInPause = true;
    return again;
  }

  /** Call it right before the step. Throws if the file lacks writes. */
  async close({ isStopping }: { isStopping: boolean }): Promise<void> {
    if (this.#recording === null) {
      this.isWhole = this.#pause !== null;
      if (this.#isCopiedInPause ? this.#pause?.hasHeld : !(await this.#wasWrittenTo())) return;
      throw missesWrites("programs write to it, and replication can't be used. Stop them, and try again");
    }
    const { recorder } = this.#recording;
    await this.#catchUp(recorder);
    // If we are killed just as the step takes effect, nothing is still on its way to our disk.
    this.#pause = await WritePause.begin(this.#at, this.#tools, closingMs);
    await this.#catchUp(recorder);
    if (isStopping) recorder.allowShutdown();
  }

  async #follow(replica: Replica): Promise<void> {
    const { folder, target, signal } = this.#tools;
    const assertSpace = await guardSpace(folder, target, signal, { keepsGrowing: true });
    const { size } = await stat(this.#file);
    this.#recording = { recorder: new Recorder(replica, this.#file, assertSpace, 'a'), fromByte: size };
  }

  async #catchUp(recorder: Recorder): Promise<void> {
    const { signal } = this.#tools;
    const info = await this.#at.info();
    const offset = infoNumber(info, 'master_repl_offset');
    if (offset === undefined || info.get('master_replid') !== recorder.start.replicationId)
      throw missesWrites('it was restarted, or its role has changed');
    await recorder.reach(offset, signal).catch((error: Error) => {
      signal.throwIfAborted();
      throw missesWrites(error.message);
    });
  }

  async #countWrites(): Promise<number | null> {
    return (await writeCountsOf(this.#at.connection, this.#tools.signal))?.commands ?? null;
  }

  async #wasWrittenTo(): Promise<boolean> {
    return this.#writesBefore === null || this.#writesBefore !== (await this.#countWrites());
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const wasPaused = this.#pause?.hasHeld === true;
    await this.#pause?.[Symbol.asyncDispose]();
    if (this.#recording === null) return;
    const { recorder, fromByte } = this.#recording;
    this.#recording = null;
    if (!(await recorder.drain()) && !wasPaused) this.isWhole = false;
    await recorder[Symbol.asyncDispose]();
    // A plain snapshot can be restored without a temporary server.
    if (!(await hasWrites(this.#file, fromByte))) await truncate(this.#file, fromByte);
  }
}

async function hasWrites(file: string, start: number): Promise<boolean> {
  const writes = new AppWrites('some', Number.POSITIVE_INFINITY);
  for await (const _ of writes.read(createReadStream(file, { start }))) if (writes.hasWrites) break;
  return writes.hasWrites;
}
