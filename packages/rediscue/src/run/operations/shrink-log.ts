import { constants, createReadStream } from 'node:fs';
import { lstat, mkdir, open, readlink, rm, symlink, unlink, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { z } from 'zod';
import { bytes } from '../../common/bytes.ts';
import { RedisError } from '../../redis/index.ts';
import { redisCli } from '../by-hand.ts';
import { runErrors } from '../errors.ts';
import { DiskItems, sizeOfAll } from '../leftovers.ts';
import { defineOperation, losesNothing } from '../operation.ts';
import type { Tools } from '../tools.ts';
import { trySaving } from './save-data.ts';

const Input = z.object({
  server: z.string(),
  /** The parts of its append-only file. */
  items: DiskItems,
  /** A folder on another disk. Null: that of the run. */
  to: z.string().nullable(),
  seconds: z.number(),
  runId: z.string().nullable(),
});
type Input = z.infer<typeof Input>;

const folderOf = ({ to }: Input, { folder }: Tools): string =>
  join(to === null ? folder : join(to, basename(folder)), 'old-log');

/** Rewrites an append-only file that leaves no room for its own rewrite. */
export const shrinkLog = defineOperation('shrink-log', Input, {
  describe: ({ server, items, to, seconds }) => ({
    title: `Write a smaller append-only file from the memory of ${server}`,
    changes: [{ what: 'append-only file', from: bytes(sizeOfAll(items)), to: 'only the current data' }],
    effect: 'disruptive',
    saves: `the old file in ${to ?? "this run's folder"}, if the new one needs its room`,
    undo: 'Nothing: the new file has the same data',
    commands: [redisCli(server, 'BGREWRITEAOF')],
    seconds,
  }),
  loses: losesNothing,
  do: async (input, tools) => {
    const folder = folderOf(input, tools);
    if (await rewrite(input, tools)) return 'it is rewritten';
    await mkdir(folder, { recursive: true, mode: 0o700 });
    for (const { path } of input.items) {
      tools.progress(`moving ${path}`);
      await moveAndLink(path, folder);
    }
    if (await rewrite(input, tools)) return `it is rewritten, and the old file is in ${folder}`;
    throw stillMoved(input, tools);
  },
  undo: async (input, tools) => {
    for (const { path } of input.items)
      if ((await readlink(path).catch(() => '')).startsWith(folderOf(input, tools))) throw stillMoved(input, tools);
    return 'The append-only file has the same data';
  },
});

const stillMoved = (input: Input, tools: Tools) =>
  runErrors.notPossible({
    why: `${input.server} hasn't written a new append-only file, and the old one is in ${folderOf(input, tools)}`,
    instead: "Keep that folder, and don't restart Redis. Fix what its log says, then continue: rediscue run resume",
  });

/** On a full disk, the command itself may fail: it begins with a new part and a new manifest. */
const rewrite = ({ server, runId }: Input, tools: Tools): Promise<boolean> =>
  trySaving({ server, runId, what: 'log' }, tools, async (running, command) => {
    const [reply] = await running.all([[command]]);
    if (!(reply instanceof RedisError)) return true;
    if (/Can't execute an AOF background rewriting/.test(reply.text)) return false;
    throw runErrors.failed({ program: command, why: reply.text });
  });

/** The link is for a server that crashes before its rewrite ends. A rewrite removes the link, and not the copy. */
async function moveAndLink(path: string, folder: string): Promise<void> {
  // It was moved before an interruption.
  if (!(await lstat(path).catch(() => null))?.isFile()) return;
  const kept = join(folder, basename(path));
  await using source = await open(path, constants.O_RDWR | constants.O_NOFOLLOW);
  await rm(kept, { force: true });
  await using copy = await open(kept, 'wx', 0o600);
  await writeFile(copy, createReadStream('', { fd: source.fd, autoClose: false }));
  await copy.sync();
  await using entries = await open(folder);
  await entries.sync();
  await unlink(path);
  // The server has the file open, so it would keep its space. A hard link may be somebody's backup.
  if ((await source.stat()).nlink === 0) await source.truncate(0);
  await symlink(kept, path);
}
