import { rm } from 'node:fs/promises';
import { dirname, join, posix, relative } from 'node:path';
import { until } from '../../common/time/wait.ts';
import { defaultNames } from '../../data/backup/restore/data-folder.ts';
import { infoNumber } from '../../facts/servers/info.ts';
import { runErrors } from '../contract/errors.ts';
import { sizeOf } from '../files/leftovers.ts';
import { isPlanned, type PlannedStart } from '../plan/start.ts';
import { dataPlaceIn } from '../runners/containers/carry-data.ts';
import { EngineClient } from '../runners/containers/engine-client.ts';
import { copyLog, copySnapshot, type DataPlace, logBytesIn, roomIn } from '../runners/data-files.ts';
import { giveFirstLog } from '../runners/first-log.ts';
import { type Held, keepData } from '../runners/processes/held.ts';
import type { Live } from '../runners/processes/live-settings.ts';
import { isListening } from '../servers/answers.ts';
import { isOfServer } from '../servers/reading.ts';
import type { RunServer } from '../servers/server.ts';
import { saveSnapshot } from '../servers/snapshot.ts';
import type { Tools } from '../servers/tools.ts';
import { WritePause } from '../servers/write-pause.ts';
import type { Before } from './before.ts';
import { letExpire, newCopyFolder } from './copies.ts';
import { allInfo, drawSample } from './keys.ts';

/** Writes continue after this time, also if the server ignores its stop. */
const pauseMs = 10_000;
/** A server of this size saves in a fraction of a second, so its writes can wait for one more snapshot. */
const smallBytes = 32 * 1024 ** 2;

/** A snapshot without keys is smaller. */
const emptyBytes = 100;
/** A disk copies this in about a second, and a server needs far longer to load it. */
const quickBytes = 256 * 1024 ** 2;

/** Lets a server write the files that its start will read. Throws `run/not-possible` if it can't. */
export async function saveForStart(start: PlannedStart, at: RunServer, tools: Tools): Promise<Held> {
  const loadsLog = start.running?.loadsLog;
  const isPrecaution =
    loadsLog === false && !isPlanned(start, 'appendonly') && (await at.info()).get('aof_enabled') === '1';
  return keepData(at, tools, loadsLog).catch((error: unknown) => {
    if (!isPrecaution || tools.signal.aborted || !isOfServer(error)) throw error;
    return keepData(at, tools);
  });
}

/** Where a server with these settings has its files. */
export function filesOf({ settings }: Live): Pick<DataPlace, 'folder' | 'names'> & { snapshot: string; log: string } {
  const { dir: folder = '', dbfilename: snapshot = defaultNames.snapshot, appendonly } = settings;
  const { appendfilename: log = defaultNames.log, appenddirname: logFolder = defaultNames.logFolder } = settings;
  const names = { snapshot, log, logFolder, usesLog: appendonly === 'yes' };
  return { folder, names, snapshot: posix.join(folder, snapshot), log: posix.join(folder, logFolder, log) };
}

/** Of a server that can't be asked. Null: nothing says where its files are. */
export async function placeOf({ files, container }: PlannedStart, { signal }: Tools): Promise<DataPlace | null> {
  if (container === undefined) return files ? { ...files, container: null, neededBytes: 0, signal } : null;
  const engine = await EngineClient.open(container.engine, signal);
  const found = await dataPlaceIn(engine, container.id, signal);
  return found && { ...found, container: engine.container(container.id), neededBytes: 0, signal };
}

/** While its disk syncs, a server acknowledges writes, and keeps them out of the file for about two seconds. */
const untilLogIsWritten = (at: RunServer, tools: Tools): Promise<boolean> =>
  until(async () => !infoNumber(await at.info(), 'aof_buffer_length'), pauseMs / 2, tools);

/** Makes the copies for one start, as far as that is possible. */
export class Keeper implements AsyncDisposable {
  /** Why there is no copy of the data. Null: there is one, or none is needed. */
  whyNotCopied: string | null = null;
  readonly #start: PlannedStart;
  readonly #before: Before;
  readonly #tools: Tools;
  #writePause: WritePause | null = null;
  #isOver = false;
  #stop: Promise<unknown> = Promise.resolve();

  /** It writes what it has kept into `before`. */
  constructor(start: PlannedStart, before: Before, tools: Tools) {
    this.#start = start;
    this.#before = before;
    this.#tools = tools;
  }

  /** For a server that is down, or that nobody can log in to. */
  async keepFiles(): Promise<void> {
    await this.#attempt('its files', async () => {
      const place = await placeOf(this.#start, this.#tools);
      if (place === null) throw runErrors.notPossible({ why: "they can't be seen from here", instead: null });
      const tools = this.#tools;
      const to = newCopyFolder(tools.folder, 'snapshot');
      const copied = await this.#attempt('its snapshot', async () => ({ file: await copySnapshot(place, to) }));
      const snapshot = copied?.file ?? null;
      if (snapshot === null) letExpire(to);
      const wasRunning = await isListening(this.#start.server, tools);
      const files: Before['files'] = {
        lackedLog: false,
        snapshot: snapshot && relative(tools.folder, snapshot),
        wasRunning,
      };
      this.#before.files = files;
      this.#note(snapshot, !wasRunning);
      const { server, replacesLog } = this.#start;
      const log = await copyLog(place, replacesLog ? newCopyFolder(tools.folder, 'log') : this.#spareFolder('log'));
      files.lackedLog = log === null && !replacesLog;
      if (log !== null && !replacesLog) files.logBytes = await logBytesIn(dirname(log));
      files.areKept = copied !== null;
      const startsEmpty = files.lackedLog && place.names.usesLog && !wasRunning;
      if (startsEmpty && (await this.#attempt(null, () => giveFirstLog(place, snapshot)))) {
        files.lackedLog = false;
        this.#before.notes.push(`${server} has \`appendonly\` turned on, so its snapshot became its append-only file.`);
      }
      if (place.names.usesLog !== false || snapshot === null) this.#note(log, !wasRunning);
    });
  }

  /** Lets a primary save its data, and copies it. Throws `run/not-possible` if the server can't save. */
  async keepPrimary(at: RunServer, live: Live): Promise<void> {
    const [tools, { running, container, mayDelete }] = [this.#tools, this.#start];
    const { loadsLog = null, stopsAtOnce = false } = running ?? {};
    const { signal } = tools;
    const neededBytes = infoNumber(await at.info(), 'used_memory') ?? smallBytes;
    const inside = container ? (await EngineClient.open(container.engine, signal)).container(container.id) : null;
    const place = { ...filesOf(live), container: inside, neededBytes, signal };

    // Saving replaces these, and they may have other data than the server.
    const older = newCopyFolder(tools.folder, 'older-files');
    const unusedLog = await this.#attempt('its older files', async () => {
      await copySnapshot(place, older);
      return loadsLog && !place.names.usesLog ? copyLog(place, older) : null;
    });
    const { keys } = await saveForStart(this.#start, at, tools);
    const hasLog = (await at.info()).get('aof_enabled') === '1';
    const to = this.#spareFolder('data');
    if (keys !== 0) await this.#attempt('its data', () => this.#copyData(at, place, to, hasLog));
    const olderBytes = await sizeOf(older);
    const mayBeOnlyCopy = olderBytes > emptyBytes && (mayDelete || unusedLog || olderBytes > 2 * (await sizeOf(to)));
    if (!mayBeOnlyCopy) this.#before.spare.push(relative(tools.folder, older));

    if (stopsAtOnce) await this.#pause(at);
    const pause = this.#writePause;
    const info = await allInfo(at);
    const last = {
      info: Object.fromEntries(info),
      sample: await drawSample(at, info, tools.target.fact.database ?? 0),
      wholeFiles: [...(hasLog ? [place.log] : []), ...((await at.setting('save')) ? [place.snapshot] : [])],
      isExact: false,
    };
    this.#before.last = last;
    this.#stop = this.#attempt(null, async () => {
      await until(() => at.connection.lost || this.#isOver, Number.POSITIVE_INFINITY, { everyMs: 5 });
      last.isExact = pause?.hasHeld ?? false;
      const { copy } = this.#before;
      if (copy !== null) copy.isLatest &&= last.isExact;
      if (copy === null || copy.isLatest || hasLog || !at.connection.lost) return;
      // It has saved once more, and the next process needs a while before it can replace that file.
      const file = await copySnapshot(place, this.#spareFolder('at-stop'));
      if (file !== null) copy.atStop = relative(tools.folder, file);
    }).catch(() => undefined);
  }

  /** For a primary that doesn't say where its files are. */
  async keepMemory(at: RunServer): Promise<void> {
    const { keys } = await saveForStart(this.#start, at, this.#tools);
    if (keys !== 0) await this.#attempt('its data', () => this.#copyMemory(at));
  }

  /** Most of it is copied while the app still writes. */
  async #copyData(at: RunServer, place: DataPlace, to: string, hasLog: boolean): Promise<void> {
    const tools = this.#tools;
    tools.progress(`Keeping a copy of the data of ${at.name}`);
    const file = await this.#attempt(null, async () => {
      if (hasLog) await copyLog(place, to, 'base');
      const logBytes = infoNumber(await at.info(), 'aof_current_size') ?? Number.POSITIVE_INFINITY;
      const isQuick = hasLog ? logBytes - (await sizeOf(to)) < quickBytes : place.neededBytes < smallBytes;
      const isPaused = isQuick && this.#start.running?.stopsAtOnce === true && (await this.#pause(at));
      if (isPaused && !hasLog && (await at.info()).get('rdb_changes_since_last_save') !== '0')
        await keepData(at, tools);
      const isLatest = isPaused && (!hasLog || (await untilLogIsWritten(at, tools)));
      return this.#note(await (hasLog ? copyLog(place, to) : copySnapshot(place, to)), isLatest);
    });
    if (file !== null) return;
    // Its files belong to another user, or are in a tmpfs.
    await this.#unpause();
    if (place.neededBytes > (await roomIn(to, place.neededBytes)))
      throw runErrors.notPossible({ why: "this folder's disk is too full", instead: null });
    await this.#copyMemory(at);
  }

  async #copyMemory(at: RunServer): Promise<void> {
    const tools = this.#tools;
    const sent = join(this.#spareFolder('memory'), defaultNames.snapshot);
    await saveSnapshot(at.name, sent, tools).catch(async (error: unknown) => {
      await rm(dirname(sent), { recursive: true });
      throw error;
    });
    this.#note(sent, false);
  }

  #note(file: string | null, isLatest: boolean): string | null {
    if (file !== null) this.#before.copy = { file: relative(this.#tools.folder, file), isLatest };
    return file;
  }

  #spareFolder(name: string): string {
    const folder = newCopyFolder(this.#tools.folder, name);
    this.#before.spare.push(relative(this.#tools.folder, folder));
    return folder;
  }

  /** Null if it fails. `what`: for the note that says so; null if there is another copy, or another way. */
  async #attempt<Result>(
    what: 'its data' | 'its files' | 'its snapshot' | 'its older files' | null,
    work: () => Promise<Result>,
  ): Promise<Result | null> {
    try {
      return await work();
    } catch (error) {
      if (this.#tools.signal.aborted || !isOfServer(error)) throw error;
      const why = (error as Error).message.replace(/\.$/, '');
      if (what !== null) this.#before.notes.push(`${this.#start.server} started without a copy of ${what}: ${why}.`);
      if (what !== null && what !== 'its older files') this.whyNotCopied ??= why;
      return null;
    }
  }

  /** There is only one: a second would add to the time for which the Sentinels get no answer. */
  async #pause(at: RunServer): Promise<boolean> {
    this.#writePause ??= await WritePause.begin(at, this.#tools, pauseMs);
    return this.#writePause?.hasHeld ?? false;
  }

  async #unpause(): Promise<void> {
    await this.#writePause?.[Symbol.asyncDispose]();
    this.#writePause = null;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#unpause();
    this.#isOver = true;
    await this.#stop;
  }
}
