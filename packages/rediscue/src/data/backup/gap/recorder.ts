import { closeSync, fdatasyncSync, openSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../../../common/time/wait.ts';
import type { Position, Replica } from '../../../redis/replication/index.ts';
import type { SpaceGuard } from '../sources/server-disk.ts';

/** A server that sends nothing for so long, although it has more, isn't followed any more. */
const stalledMs = 10_000;
/** What a server has sent before it closed the connection arrives within this time. */
const drainMs = 1000;
const askMs = 200;

/** Writes all that a server does after its snapshot into a file, as commands. It counts for no client's WAIT. */
export class Recorder implements AsyncDisposable {
  readonly start: Position;
  readonly #replica: Replica;
  readonly #file: number;
  readonly #recording: Promise<void>;
  #offset: number;
  #failure: Error | null = null;
  #hasDroppedBytes = false;
  #isEnded = false;
  #isAcknowledging = false;

  /** The snapshot must have been read. With `a`, the commands follow what the file has. */
  constructor(replica: Replica, file: string, assertSpace: SpaceGuard | null, flags: 'wx' | 'a' = 'wx') {
    this.start = replica.start;
    this.#offset = replica.start.offset;
    this.#replica = replica;
    this.#file = openSync(file, flags, 0o600);
    this.#recording = this.#record(assertSpace).catch((error: Error) => {
      this.#failure = error;
    });
  }

  async #record(assertSpace: SpaceGuard | null): Promise<void> {
    for await (const { bytes, offset } of this.#replica.stream()) {
      try {
        await assertSpace?.(bytes.length);
        writeFileSync(this.#file, bytes);
      } catch (error) {
        this.#hasDroppedBytes = true;
        throw error;
      }
      this.#offset = offset;
      if (this.#isAcknowledging) this.#replica.acknowledge(offset);
    }
  }

  /** Resolves when the disk has all up to this offset of the server's history. Throws why it never will. */
  async reach(offset: number, signal: AbortSignal): Promise<void> {
    while (this.#offset < offset) {
      if (this.#failure !== null) throw this.#failure;
      const before = this.#offset;
      const hasMoved = () => this.#offset > before || this.#failure !== null;
      if (!(await until(hasMoved, stalledMs, { signal, everyMs: 2 }))) throw new Error('the server stopped sending');
    }
    fdatasyncSync(this.#file);
  }

  /** A server that shuts down waits for its replicas. From now on, all that is in the file is acknowledged. */
  allowShutdown(): void {
    this.#isAcknowledging = true;
    this.#replica.acknowledge(this.#offset);
    this.#replica.setServerStopping(true);
  }

  /**
   * Does that when somebody else stops the server, which would otherwise refuse writes for ten seconds. A client's WAIT
   * looks the same in the stream, so `isStopping` has to ask the server.
   */
  async allowShutdownIf(isStopping: () => Promise<boolean>): Promise<void> {
    while (!this.#isEnded && this.#failure === null && !this.#isAcknowledging) {
      if (this.#replica.isServerStopping && (await isStopping().catch(() => false))) this.allowShutdown();
      await sleep(askMs, undefined, { ref: false });
    }
  }

  /**
   * For a server that has stopped or become a replica: resolves when the disk has the rest of its stream. False if the
   * recording has failed before the stream ended, such as on a full disk.
   */
  async drain(): Promise<boolean> {
    await until(() => this.#failure !== null, drainMs, { everyMs: 2 });
    fdatasyncSync(this.#file);
    return !this.#hasDroppedBytes;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#isEnded) return;
    this.#isEnded = true;
    this.#replica[Symbol.dispose]();
    await this.#recording;
    closeSync(this.#file);
  }
}
