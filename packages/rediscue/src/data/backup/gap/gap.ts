import { detailOf, isRediscueError } from '../../../common/errors/errors.ts';
import { type Answer, answerBy, firstKnown, unknown } from '../../../common/values/answer.ts';
import { infoNumber } from '../../../facts/servers/info.ts';
import { type Command, type Connection, parseConfig, parseInfo, type Reply, text } from '../../../redis/index.ts';
import type { Position } from '../../../redis/replication/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { onlyIfUnusable } from '../../group/unusable.ts';
import type { Follow } from '../create/shard.ts';
import type { Manifest } from '../format/manifest.ts';
import type { ReadableStore } from '../format/shard-content.ts';
import { countWrites } from '../restore/other-writers.ts';
import type { TriedServer } from '../restore/trial.ts';
import { askPrimaries } from '../sources/ask-primaries.ts';
import { readInfo } from '../sources/attach.ts';
import { sourceErrors, userOf } from '../sources/errors.ts';
import { guardSpace, type SpaceGuard } from '../sources/server-disk.ts';
import { gapErrors } from './errors.ts';
import { GapFiles, type GapState } from './files.ts';
import { Recorder } from './recorder.ts';
import { differsFromCopy } from './same-as-copy.ts';

const answerMs = 60_000;
/**
 * Writers wait while the last of their writes reach our disk, so that even a kill of Rediscue loses none. The pause
 * also holds up the Sentinels, so it ends by itself long before they would fail over.
 */
const pauseMs = 250;

interface GapRequest {
  target: Target;
  /** The run's own. */
  folder: string;
  replaces: GapState['replaces'];
  isForUndo: boolean;
  acceptsDataLoss: boolean;
  signal: AbortSignal;
}

/** The writes between a safety copy and the change that it is for. They are recorded from the replication stream. */
export class Gap implements AsyncDisposable {
  /** Why the copy lacks writes that the change has deleted. Null: it doesn't. */
  lack: string | null = null;
  readonly #request: GapRequest;
  readonly #files: GapFiles;
  readonly #assertSpace: SpaceGuard | null;
  readonly #writesBefore: number | null;
  readonly #recorders = new Map<number, Recorder>();
  #whyUnrecorded = 'a recording would count for `min-replicas-to-write`';
  #copy: { manifest: Manifest; readable: ReadableStore; state: GapState } | null = null;

  private constructor(request: GapRequest, files: GapFiles, assertSpace: SpaceGuard | null, writes: number | null) {
    this.#request = request;
    this.#files = files;
    this.#assertSpace = assertSpace;
    this.#writesBefore = writes;
  }

  /** Call it before the copy is made. */
  static async open(request: GapRequest): Promise<Gap> {
    const { target, folder, signal } = request;
    const assertSpace = await guardSpace(folder, target, signal, { keepsGrowing: true });
    return new Gap(request, await GapFiles.next(folder), assertSpace, await countWrites(target, signal, 'additions'));
  }

  /** For the backup of one shard. */
  follow(shard: number): Follow {
    return {
      isWanted: (connection) => isHarmlessToFollow(connection, this.#request.signal),
      noteScan: (why) => {
        this.#whyUnrecorded = why;
      },
      keep: (replica, endpoint) => {
        const { target, signal } = this.#request;
        const recorder = new Recorder(replica, this.#files.streamOf(shard), this.#assertSpace);
        const isStopping = async () =>
          (await readInfo(endpoint, target, signal))?.has('shutdown_in_milliseconds') === true;
        void recorder.allowShutdownIf(isStopping);
        this.#recorders.set(shard, recorder);
      },
    };
  }

  async noteCopy(manifest: Manifest, readable: ReadableStore): Promise<void> {
    const { replaces, isForUndo } = this.#request;
    const shards = manifest.shards.map((_, shard) => ({
      from: this.#recorders.get(shard)?.start.offset ?? null,
      changesFrom: null,
    }));
    this.#copy = {
      manifest,
      readable,
      state: { id: manifest.id, replaces, staysAsItIs: isForUndo && replaces === 'some', shards },
    };
    await this.#files.write(this.#copy.state);
  }

  /** Before the first of some keys is replaced. Returns whether programs write, and nothing records that. */
  async beginSome(): Promise<boolean> {
    for (const shard of this.#copy?.state.shards ?? []) shard.changesFrom = shard.from;
    if (this.#copy !== null) await this.#files.write(this.#copy.state);
    return !this.#isRecorded && !this.#request.acceptsDataLoss && (await this.#wasWrittenTo()).is !== 'no';
  }

  /** Before any server is emptied. Throws `backup/writes-unsaved` unless all their data is in the copy, or recorded. */
  async assertSaved(servers: readonly TriedServer[]): Promise<void> {
    await this.#checkSaved(servers).catch((error: unknown) => this.#accept(error));
  }

  #accept(error: unknown): null {
    const { acceptsDataLoss, signal } = this.#request;
    if (!acceptsDataLoss || signal.aborted || !isRediscueError(error)) throw error;
    this.lack ??= detailOf(error, gapErrors.table.unsaved)?.why ?? error.message;
    return null;
  }

  async #checkSaved(servers: readonly TriedServer[]): Promise<void> {
    const { target } = this.#request;
    if (this.#isRecorded) {
      for (const server of servers) await this.#catchUp(server);
      return;
    }
    const written = await this.#wasWrittenTo();
    if (written.is === 'no') return;
    const why = written.is === 'yes' ? 'programs write to it' : written.why;
    throw gapErrors.unsaved({
      server: target.fact.name,
      why: `${why}, and ${this.#whyUnrecorded}`,
      wasRecorded: false,
    });
  }

  #wasWrittenTo(): Promise<Answer> {
    const { target, signal } = this.#request;
    return firstKnown(
      async () => {
        const now = await countWrites(target, signal, 'additions');
        if (now === null || this.#writesBefore === null) return unknown("it doesn't count writes");
        return answerBy(now !== this.#writesBefore);
      },
      () => this.#copy && differsFromCopy(target, { ...this.#copy, signal }),
    );
  }

  /** Lets `empty` delete the data of a server, once all of it is on our disk. `first` is sent with the deletion. */
  async close(server: TriedServer, index: number, empty: (first: readonly Command[]) => Promise<void>): Promise<void> {
    const { signal } = this.#request;
    const pause = ['CLIENT', 'PAUSE', String(pauseMs), 'WRITE'];
    const isPaused =
      this.#isRecorded && text(await server.connection.call(pause, { timeoutMs: answerMs, signal })) === 'OK';
    const reached = await this.#catchUp(server).catch((error: unknown) => this.#accept(error));
    const state = this.#copy?.state;
    const shard = state?.shards[reached?.shard ?? index];
    if (state && shard) {
      shard.changesFrom = reached?.offset ?? shard.changesFrom ?? Number.MAX_SAFE_INTEGER;
      await this.#files.write(state);
    }
    await empty(isPaused ? [['CLIENT', 'UNPAUSE']] : []);
    // Key by key, that has taken a while.
    await this.#catchUp(server).catch((error: unknown) => {
      signal.throwIfAborted();
      const why = detailOf(error, gapErrors.table.unsaved)?.why ?? (error as Error).message;
      this.lack ??= `its recording broke off (${why})`;
    });
    if (reached !== null) await this.#recorders.get(reached.shard)?.[Symbol.asyncDispose]();
  }

  /** After keys were replaced one by one: whether all writes until now are recorded. */
  async drain(): Promise<boolean> {
    const { target, signal } = this.#request;
    const drainAll = async () => {
      for await (const { endpoint, replies } of askPrimaries(target, [['INFO', 'replication']], signal))
        await this.#reach(endpoint.subject, replies[0] ?? null);
      return true;
    };
    return this.#isRecorded && ((await drainAll().catch(onlyIfUnusable(signal))) ?? false);
  }

  get #isRecorded(): boolean {
    return this.#recorders.size === this.#copy?.manifest.shards.length;
  }

  /** Null if nothing is recorded. */
  async #catchUp({ server, connection }: TriedServer): Promise<{ shard: number; offset: number } | null> {
    if (!this.#isRecorded) return null;
    const { signal } = this.#request;
    return this.#reach(server, await connection.call(['INFO', 'replication'], { timeoutMs: answerMs, signal }));
  }

  /** Waits for the position in a reply to INFO. */
  async #reach(server: string, reply: Reply): Promise<{ shard: number; offset: number }> {
    const { target, signal } = this.#request;
    const position = positionIn(parseInfo(reply));
    if (position === null)
      throw sourceErrors.needsInfo({ server, user: userOf(target), to: 'whether the safety copy has all writes' });
    const [shard, recorder] =
      [...this.#recorders].find(([, { start }]) => start.replicationId === position.replicationId) ?? [];
    if (shard === undefined || recorder === undefined)
      throw gapErrors.unsaved({ server, why: 'it was restarted, or became the primary since', wasRecorded: true });
    await recorder.reach(position.offset, signal).catch((error: Error) => {
      signal.throwIfAborted();
      if (isRediscueError(error) && !error.code.startsWith('replication/')) throw error;
      throw gapErrors.unsaved({ server, why: error.message, wasRecorded: true }, { cause: error });
    });
    return { shard, offset: position.offset };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const recorder of this.#recorders.values()) await recorder[Symbol.asyncDispose]();
    const isUnused = this.#copy?.state.shards.every(({ changesFrom }) => changesFrom === null) ?? true;
    if (isUnused) await this.#files.removeStreams().catch(() => undefined);
  }
}

function positionIn(info: ReadonlyMap<string, string> | undefined): Position | null {
  const [replicationId, offset] = [info?.get('master_replid'), infoNumber(info, 'master_repl_offset')];
  return replicationId === undefined || offset === undefined ? null : { replicationId, offset };
}

/** Every follower counts for `min-replicas-to-write`. A primary that has too few replicas would take writes for us. */
export async function isHarmlessToFollow(connection: Connection, signal: AbortSignal): Promise<boolean> {
  const call = (...command: Command) => connection.call(command, { timeoutMs: answerMs, signal });
  const info = parseInfo(await call('INFO', 'replication'));
  const good = infoNumber(info, 'min_slaves_good_slaves');
  if (good === undefined || info?.get('role') === 'slave') return true;
  const name = 'min-replicas-to-write';
  return good >= Number(parseConfig(await call('CONFIG', 'GET', name))?.get(name) ?? 1);
}
