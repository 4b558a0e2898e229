import { isRediscueError } from '../../../common/errors/errors.ts';
import { plural } from '../../../common/text/plural.ts';
import { printable } from '../../../common/text/printable.ts';
import { until } from '../../../common/time/wait.ts';
import { CommandReader } from '../../../redis/rdb/index.ts';
import type { Manifest, Shard } from '../../backup/format/manifest.ts';
import { extractShard, type ReadableStore } from '../../backup/format/shard-content.ts';
import { moduleLines } from '../../backup/scratch/modules.ts';
import { SnapshotServer } from '../../backup/scratch/snapshot-server.ts';
import { assertScratchTakes } from '../../backup/stores/no-room.ts';
import { readRenamed } from '../commands/renamed-commands.ts';
import { SlotImports } from '../commands/slot-commands.ts';
import { translated } from '../commands/translate.ts';
import { archiveErrors } from '../errors.ts';
import type { Route } from '../format/lineage.ts';
import { streamOf } from '../format/stream.ts';
import { ReplayingPrimary } from './replaying-primary.ts';

/** Finds the usual name of a command that was renamed; null if it isn't known. */
export type UsualName = (name: string) => Promise<string | null>;

export interface ReplayRequest {
  readable: ReadableStore;
  route: Route;
  /** The server program that replays. */
  program: string;
  /** Folder with room for the unpacked snapshot, in which the scratch server gets one of its own. */
  scratch: string;
  usualName: UsualName;
  onStep: (step: string) => void;
  signal: AbortSignal;
}

/** The stream may select any database that the server had, and servers have as many as their configuration says. */
const databases = 10_000;
const pollMs = 20;
/** The format of Redis 7.0. */
const firstWithEffects = 10;

/** Resolves renamed commands from the archive's records first, then with `elsewhere`. */
export async function namesOf(
  readable: ReadableStore,
  { target }: Manifest,
  elsewhere: UsualName,
  signal: AbortSignal,
): Promise<UsualName> {
  const renamed = await readRenamed(readable, target, signal);
  return async (name) => renamed.get(name.toUpperCase()) ?? (await elsewhere(name));
}

/** A module that was first used after the snapshot shows as an unknown command, or as a RESTORE that is refused. */
const withoutModule: readonly string[] = [
  archiveErrors.table.unknownCommand.code,
  archiveErrors.table.notReplayed.code,
];

/** A scratch server that has loaded the snapshot and followed the stream to the end of the route, as a replica does. */
export function replayed({ route, ...request }: ReplayRequest): Promise<SnapshotServer> {
  const { shard, spans } = route;
  const stream = () =>
    spans.at(-1)?.until === shard.offset ? null : streamOf(request.readable, route, request.signal);
  return replayedStream({ ...request, shard, stream });
}

interface StreamRequest extends Omit<ReplayRequest, 'route'> {
  shard: Shard;
  /** What the server wrote after that snapshot, from the start at each call. Null: nothing. */
  stream: () => AsyncIterable<Buffer> | null;
  /** The stream wasn't made on exactly this data, so a command may fail. */
  mayRefuse?: boolean;
}

/** The same for any stream. */
export async function replayedStream(request: StreamRequest): Promise<SnapshotServer> {
  try {
    return await replayedWith('', request);
  } catch (error) {
    const modules =
      isRediscueError(error) && withoutModule.includes(error.code) ? await moduleLines(request.program) : '';
    if (modules === '') throw error;
    return replayedWith(modules, request);
  }
}

async function replayedWith(modules: string, request: StreamRequest): Promise<SnapshotServer> {
  const { readable, shard, program, scratch, onStep, signal } = request;
  await assertScratchTakes(scratch, shard.sourceBytes);
  const server = await SnapshotServer.prepare(program, scratch, signal);
  try {
    onStep('loading the backup');
    await extractShard(readable, shard, server.snapshotFile, signal);
    await server.load(databases, modules);
    onStep('replaying what was written since');
    await replay(server, request);
    return server;
  } catch (error) {
    await server[Symbol.asyncDispose]();
    throw error;
  }
}

async function replay(
  server: SnapshotServer,
  { shard, stream, mayRefuse, program, usualName, signal }: StreamRequest,
): Promise<void> {
  const { offset, replicationId } = shard;
  const written = stream();
  if (written === null) return;
  const failed = (why: string, cause?: unknown) => archiveErrors.notReplayed({ program, why }, { cause });
  await using primary = await ReplayingPrimary.listen({ replicationId, offset });
  // It counts what it answered while it loaded, too.
  const refusedBefore = await server.count('total_error_replies');
  await server.follow(primary.port, primary.password);
  const nameFor = async (name: string) => {
    if (await server.hasCommand(name)) return null;
    const usual = await usualName(name);
    if (usual !== null && (await server.hasCommand(usual))) return usual;
    throw archiveErrors.unknownCommand({ program, command: printable(usual ?? name) });
  };
  const reader = new CommandReader();
  const imports = new SlotImports();
  async function* recorded(all: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    for await (const bytes of all) {
      if (shard.slots !== null) imports.read(bytes);
      yield bytes;
    }
    if (imports.isImporting) throw archiveErrors.slotsMoving({ server: shard.source.server });
  }
  async function* watched(all: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    for await (const bytes of translated(recorded(all), { nameFor })) {
      reader.write(bytes);
      if (reader.damage !== null)
        throw failed(`there is no command at offset ${offset + reader.damage.offset}: ${reader.damage.reason}`);
      yield bytes;
    }
  }
  await primary.send(watched(written), signal).catch((error: unknown) => {
    throw signal.aborted || isRediscueError(error)
      ? error
      : failed(error instanceof Error ? error.message : String(error), error);
  });
  // Bytes after the last complete command or transaction have no effect, and are not counted.
  const isApplied = async () => {
    if ((await server.count('slave_repl_offset')) >= offset + reader.boundary) return true;
    if (!primary.isFollowed) throw failed('it ended the connection');
    return false;
  };
  await until(isApplied, Number.POSITIVE_INFINITY, { signal, everyMs: pollMs });
  const refused = (await server.count('total_error_replies')) - refusedBefore;
  // Servers before 7.0 replicate scripts as they are, with their failures.
  if (refused > 0 && !mayRefuse && shard.rdbVersion >= firstWithEffects)
    throw failed(`it refuses ${plural(refused, 'command')}`);
}
