// Opens the copies that a run names, with a real server and no code of the product.
import { cpSync, existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { zstdDecompressSync } from 'node:zlib';
import { eventually, freePort, Server, World } from '../../../../testbed/index.ts';
import { infoOf, withServer } from './connect.ts';
import { type Items, itemsOf } from './items.ts';
import { dataFolderOf } from './runners/installed.ts';
import type { Stage } from './stage.ts';

/** How a run says where the data is that it has taken away. */
const mentions = [
  /is in backup (\w+)/g,
  /backup restore '?([^\s']+\.rdb)\b/g,
  /([^\s']+\.resp)\b/g,
  /newer writes, (?:is|are) in (\S*\w)\.?(?= |$)(?! of the container)/g,
];

export function copiesNamedIn(printed: string): string[] {
  const text = printed.replaceAll(/\s+/g, ' ');
  return [...new Set(mentions.flatMap((mention) => [...text.matchAll(mention)].map(([, name = '']) => name)))];
}

/** The names of the project's backups that begin with `prefix`. */
export const backupsIn = ({ folder }: Stage, prefix: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((path) => basename(path))
    .filter((name) => name.startsWith(prefix) && /^\w+$/.test(name));

/** A plan promises a backup before that has a name. Throws if there is none. */
export function backupsPromisedIn(printed: string, stage: Stage): string[] {
  if (!/verified\s+(backup|copy)\s+of\s+the\s+current\s+data/.test(printed)) return [];
  const names = backupsIn(stage, 'redis_incident_backup_');
  if (names.length === 0) throw new Error('the backup that the plan has promised is missing');
  return names;
}

/** The safety copy of a restore that was killed, with the writes that it had recorded until its FLUSHALL. */
export function copiesLeftByKill(stage: Stage): string[] {
  const files = readdirSync(stage.folder, { recursive: true, encoding: 'utf8' }).map((path) =>
    join(stage.folder, path),
  );
  const [name] = backupsIn(stage, 'redis_incident_backup_');
  const snapshot = files.find((path) => path.endsWith(`/${name}/data.rdb.zst`));
  const recording = files.find((path) => path.endsWith('/gap-1-shard-1.resp'));
  if (name === undefined || snapshot === undefined || !existsSync(join(snapshot, '../manifest.json'))) return [];
  if (recording === undefined) return [name];
  const stream = readFileSync(recording);
  const end = stream.indexOf('*2\r\n$8\r\nflushALL\r\n');
  const whole = join(stage.world.folder, 'killed.resp');
  writeFileSync(
    whole,
    Buffer.concat([zstdDecompressSync(readFileSync(snapshot)), end < 0 ? stream : stream.subarray(0, end)]),
  );
  return [name, whole];
}

/** No file has the bytes of the snapshot that a person has copied in. */
export function isCopiedInGone({ copiedIn, world, first }: Stage): boolean {
  if (copiedIn === null) return false;
  const files = [world.folder, dataFolderOf(first)]
    .flatMap((folder) => readdirSync(folder, { recursive: true, withFileTypes: true }))
    .filter((each) => each.isFile());
  return !files.some(({ parentPath, name }) => readFileSync(join(parentPath, name)).equals(copiedIn));
}

/** A project, and how to start a server that reads its copies. */
interface Place {
  folder: string;
  options: { binary: string };
  startAgain(server: Server): Promise<unknown>;
}

/** The data in a backup, a snapshot, a file of commands or a data folder. Throws if it is missing or damaged. */
export async function openCopy(stage: Place, name: string): Promise<Items> {
  const cwd = stage.folder;
  // The backup of a cluster has a snapshot for each shard.
  const isSnapshot = (path: string) => path.includes(`/${name}/`) && /\.rdb(\.zst)?$/.test(path);
  const paths = /^\w+$/.test(name)
    ? readdirSync(cwd, { recursive: true, encoding: 'utf8' }).filter(isSnapshot)
    : [name];
  if (paths.length === 0) throw new Error('it has no snapshot');
  const parts = await Promise.all(paths.map((path) => load(stage, resolve(cwd, path))));
  return new Map(parts.flatMap((items) => [...items]));
}

async function load(stage: Place, path: string): Promise<Items> {
  // The copy of a step is a snapshot, which the server's last writes may follow.
  const isCommands = /\.resp$|\/before-(run|undo)-[^/]*\.rdb$/.test(path);
  const config = { appendonly: isCommands || existsSync(join(path, 'appendonlydir')) ? 'yes' : 'no' };
  // Outside the project, where Rediscue would find its files.
  await using world = new World();
  const server = new Server(world, await freePort(), { binary: stage.options.binary, config });
  const data = join(server.folder, 'data');
  if (statSync(path).isDirectory()) cpSync(path, data, { recursive: true });
  else if (path.endsWith('.zst')) writeFileSync(join(data, 'dump.rdb'), zstdDecompressSync(readFileSync(path)));
  else cpSync(path, join(data, isCommands ? 'appendonly.aof' : 'dump.rdb'));
  await stage.startAgain(server);
  return await withServer(server.port, { logins: [] }, async (redis) => {
    await eventually('it is loaded', async () => (await infoOf(redis)).loading === '0', { withinMs: 10_000 });
    return await itemsOf(redis);
  });
}
