import { mkdir, rm, stat, writeFile } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { isSystemError } from '../../common/errors/system-error.ts';
import { sudoUser } from '../../common/os/file-owner.ts';
import { bytes } from '../../common/text/bytes.ts';
import { weekMs } from '../../common/time/duration.ts';
import { sumOfReported } from '../../facts/servers/info.ts';
import { RedisError } from '../../redis/index.ts';
import { runErrors } from '../contract/errors.ts';
import { cutOffRewrites, sizeOf, sizeOfAll } from '../files/leftovers.ts';
import {
  copyBack,
  copyOf,
  entryAt,
  folderOf,
  freeBytesAt,
  moveAndLink,
  movedParts,
  type Ownership,
  pauseFileIn,
  ShrinkInput,
} from '../files/moved-log.ts';
import { defineOperation, losesNothing } from '../plan/operation.ts';
import { isListening } from '../servers/answers.ts';
import { redisCli } from '../servers/by-hand.ts';
import { isOfServer } from '../servers/reading.ts';
import type { RunServer } from '../servers/server.ts';
import type { Tools } from '../servers/tools.ts';
import { trySaving } from './save-data.ts';

/** No `WritePause`: it has to outlast us if we are killed, or the server acknowledges writes into a deleted file. */
const pauseMs = 52 * weekMs;
const unpauseWithinMs = 10_000;

/** Rewrites an append-only file that leaves no room for its own rewrite. */
export const shrinkLog = defineOperation('shrink-log', ShrinkInput, {
  describe: ({ server, items, to, seconds }) => ({
    title: `Write a smaller append-only file from the memory of ${server}`,
    changes: [{ what: 'append-only file', from: bytes(sizeOfAll(items)), to: 'only the current data' }],
    effect: 'disruptive',
    saves: `the old file in ${to ?? "this run's folder"}, if the new one needs its room`,
    undo: 'Nothing: the new file has the same data. If Redis crashes first, it copies the old one back',
    commands: [redisCli(server, 'BGREWRITEAOF')],
    seconds,
  }),
  loses: losesNothing,
  save: ({ items }) => Promise.all(items.map(({ path }) => ownershipOf(path))),
  do: async (input, tools) => {
    try {
      return await shrink(input, tools);
    } catch (error) {
      if (tools.signal.aborted || !isOfServer(error) || (await movedParts(input, tools)).length === 0) throw error;
      if (await isListening(input.server, tools)) throw stillMoved(input, tools, (error as Error).message);
      throw runErrors.notPossible({
        why: `${input.server} has stopped, and its append-only file is in ${folderOf(input, tools)}`,
        instead: `Copy it back before you start Redis: ${commandFor('undo', tools)}`,
      });
    }
  },
  undo: async (input, tools, owners) => {
    // A refusal would count as final, but root can still undo this.
    const moved = await movedParts(input, tools).catch((error: unknown) => {
      throw runErrors.failed({ program: 'The undo', why: `${(error as Error).message}. Undo this again with sudo` });
    });
    if (moved.length === 0) {
      if (await isListening(input.server, tools)) await unpauseIfSafe(await tools.server(input.server), input, tools);
      return 'The append-only file has the same data';
    }
    const folder = folderOf(input, tools);
    const notBack = (why: string, todo: string) =>
      runErrors.failed({ program: 'The undo', why: `${why}. Keep ${folder}, ${todo}, and undo this again` });
    // A running server has a deleted file open, so only a rewrite helps it.
    if (await isListening(input.server, tools))
      return shrink(input, tools).catch((error: unknown) => {
        throw isOfServer(error) ? notBack((error as Error).message, 'stop Redis') : error;
      });
    const refuseRunning = async () => {
      if (await isListening(input.server, tools)) throw notBack(`${input.server} has started`, 'let it load its data');
    };
    for (const [index, { path }] of input.items.entries()) {
      if (!moved.includes(path)) continue;
      for (const leftover of await cutOffRewrites(path)) await rm(leftover, { force: true });
      const owner = owners?.[index] ?? (await ownershipOf(dirname(path)));
      await copyBack(path, folder, { owner, signal: tools.signal, refuseRunning }).catch(async (error: unknown) => {
        if (!isSystemError(error) || error.code !== 'ENOSPC') throw error;
        const size = bytes(await sizeOf(copyOf(path, folder)));
        throw notBack(`${path} needs ${size}`, 'make room on the disk of Redis');
      });
    }
    return 'The append-only file is back. Start the server: rediscue run restart-redis';
  },
});

async function ownershipOf(path: string): Promise<Ownership> {
  const { uid, gid, mode } = (await entryAt(path)) ?? (await stat(dirname(path)));
  return { uid, gid, mode };
}

/** Writes wait until the rewrite ends. In a new part, they would take the room that an undo needs for the old ones. */
async function shrink(input: ShrinkInput, tools: Tools): Promise<string> {
  const folder = folderOf(input, tools);
  const running = await tools.server(input.server);
  const info = await running.info();
  const links = await Promise.all((await movedParts(input, tools)).map(entryAt));
  // A server that has restarted with these links has loaded all data through them.
  const hasAllData = links.length > 0 && !links.includes(null) && info.get('aof_enabled') === '1';
  const { server } = input;
  const runId = hasAllData ? (info.get('run_id') ?? null) : input.runId;
  const freeBytes = () => freeBytesAt(input.items[0]?.path ?? '');
  const begin = async () => {
    // Don't just try it: Redis 7.0 would open a new part, and damage that with its next write to the full disk.
    const missingBytes = sumOfReported(info, 'used_memory') - (await freeBytes());
    if (missingBytes > 0) await makeRoom(missingBytes, running, input, tools);
    return beginRewrite(running);
  };
  try {
    if (await trySaving({ server, runId, what: 'log' }, tools, begin))
      return (await sizeOf(folder)) > 0 ? `it is rewritten, and the old file is in ${folder}` : 'it is rewritten';
    throw runErrors.notPossible({
      why: `${server} can't rewrite its append-only file, although its disk has ${bytes(await freeBytes())} free`,
      instead: 'Fix what its log says, then continue: rediscue run resume',
    });
  } finally {
    await unpauseIfSafe(running, input, tools);
  }
}

async function makeRoom(missingBytes: number, running: RunServer, input: ShrinkInput, tools: Tools): Promise<void> {
  const { server, items } = input;
  const entries = await Promise.all(items.map(({ path }) => entryAt(path)));
  const freed = entries.reduce((sum, entry) => sum + (entry?.isFile() && entry.nlink === 1 ? entry.size : 0), 0);
  if (freed < missingBytes)
    throw runErrors.notPossible({
      why: `moving the append-only file of ${server} would free only ${bytes(freed)}`,
      instead: `Free ${bytes(missingBytes)} on its disk, then continue: rediscue run resume`,
    });
  const folder = folderOf(input, tools);
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const runId = (await running.info()).get('run_id') ?? '';
  await pause(running);
  await writeFile(pauseFileIn(tools.folder), runId);
  // The open part goes first: once there is room, Redis 7.0 may append to it after a gap of zeros.
  for (const { path } of items.toReversed()) {
    tools.progress(`moving ${path}`);
    await moveAndLink(path, folder, tools.signal);
  }
}

async function pause(running: RunServer): Promise<void> {
  const [reply] = await running.all([['CLIENT', 'PAUSE', String(pauseMs), 'WRITE']]);
  if (reply instanceof RedisError)
    throw runErrors.notPossible({
      why: `${running.name} refuses CLIENT PAUSE, so moving its append-only file could lose writes`,
      instead:
        'Set REDIS_ADMIN_URL to the URL of an administrator, or make room on its disk. Then: rediscue run resume',
    });
}

/** Also ends the pause of a killed run. Without the signal, because an interruption must end it, too. */
async function unpauseIfSafe({ connection }: RunServer, input: ShrinkInput, tools: Tools): Promise<void> {
  const mayBePaused = (await entryAt(folderOf(input, tools))) !== null;
  if (!mayBePaused || (await movedParts(input, tools)).length > 0) return;
  await connection.ask([['CLIENT', 'UNPAUSE']], { timeoutMs: unpauseWithinMs });
  if (!connection.lost) await rm(pauseFileIn(tools.folder), { force: true });
}

const commandFor = (verb: 'undo' | 'resume', { folder }: Tools): string =>
  `${sudoUser() === null ? '' : 'sudo '}rediscue run ${verb} ${basename(folder)}`;

const stillMoved = (input: ShrinkInput, tools: Tools, why: string) =>
  runErrors.notPossible({
    why: `the append-only file is still in ${folderOf(input, tools)} (${why.replace(/\.$/, '')})`,
    instead:
      'Keep that folder. Writes are paused until Redis has a new file. Fix what its log says, then continue: ' +
      commandFor('resume', tools),
  });

/** The command itself may fail: it begins with a new part and a new manifest. */
async function beginRewrite(running: RunServer): Promise<boolean> {
  const [reply] = await running.all([['BGREWRITEAOF']]);
  if (!(reply instanceof RedisError) || /already in progress/.test(reply.text)) return true;
  if (/Can't execute an AOF background rewriting/.test(reply.text)) return false;
  throw runErrors.failed({ program: 'BGREWRITEAOF', why: reply.text });
}
