import { open, readdir, readFile, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { isSnapshot, liveParts, readManifest, readSnapshot } from '../../../redis/rdb/index.ts';

/** Files of a server that a person has: a snapshot, or the parts of an append-only file in their order. */
export type DataFiles =
  | { kind: 'snapshot'; file: string }
  | { kind: 'log'; files: string[] /** The snapshot in the same data folder. */; beside?: string };

const manifestEnding = '.manifest';
const headBytes = 8;
/** A snapshot ends with a mark and a checksum. */
const [endMark, footerBytes] = [0xff, 9];

/**
 * Finds the data files at a path: `dump.rdb`, `appendonly.aof`, `appendonlydir`, or a data folder. Null if it is none
 * of these.
 */
export async function dataFilesAt(path: string): Promise<DataFiles | null> {
  const found = await stat(path).catch(() => null);
  if (found === null) return null;
  if (!found.isDirectory()) {
    // An append-only file may begin with a snapshot.
    if (path.endsWith('.aof')) return { kind: 'log', files: [path] };
    if (path.endsWith(manifestEnding)) return logOf(path);
    return byContent(path, found.size);
  }
  const names = await readdir(path);
  const snapshot = snapshotAmong(names);
  const log = await logIn(path, names);
  if (snapshot === undefined) return log;
  // The server loads the append-only file, and ignores its snapshot.
  return log?.kind === 'log' ? { ...log, beside: join(path, snapshot) } : dataFilesAt(join(path, snapshot));
}

/** `dbfilename` may be any name. A server writes `temp-PID.rdb` while it saves. */
function snapshotAmong(names: readonly string[]): string | undefined {
  const all = names.filter((name) => name.endsWith('.rdb') && !/^temp-|\.base\.rdb$/.test(name));
  return all.length === 1 ? all[0] : all.find((name) => name === 'dump.rdb');
}

async function logIn(path: string, names: readonly string[]): Promise<DataFiles | null> {
  const manifest = names.find((name) => name.endsWith(`.aof${manifestEnding}`));
  if (manifest !== undefined) return logOf(join(path, manifest));
  for (const name of names.includes('appendonlydir') ? ['appendonlydir'] : []) {
    const below = await dataFilesAt(join(path, name));
    if (below !== null) return below;
  }
  return names.includes('appendonly.aof') ? dataFilesAt(join(path, 'appendonly.aof')) : null;
}

async function logOf(manifest: string): Promise<DataFiles | null> {
  const read = readManifest(await readFile(manifest, 'utf8'));
  return read.problem === null
    ? { kind: 'log', files: liveParts(read).map(({ name }) => join(dirname(manifest), basename(name))) }
    : null;
}

/** The path that names an append-only file alone, without the snapshot in its folder. */
export const logPathOf = ([first = '']: readonly string[]): string =>
  first.replace(/\.\d+\.(base|incr)\.(rdb|aof)$/, manifestEnding);

/** A copy such as `appendonly.aof.bak` begins like a snapshot, but commands follow. */
async function byContent(file: string, size: number): Promise<DataFiles | null> {
  await using handle = await open(file);
  const at = async (offset: number) => (await handle.read(Buffer.alloc(headBytes), 0, headBytes, offset)).buffer;
  const head = await at(0);
  // Without a snapshot, it begins with SELECT. An incremental part alone lacks the older data.
  if (!isSnapshot(head))
    return String(head) === '*2\r\n$6\r\n' && !basename(file).includes('.incr.')
      ? { kind: 'log', files: [file] }
      : null;
  const tail = await at(Math.max(0, size - footerBytes));
  // A command may have the mark in that place too, but ends with a line break.
  const end = tail[0] === endMark && tail.at(-1) !== 0x0d ? null : (await readSnapshot(file)).end;
  const hasCommands = end !== null && /^[*#]/.test(String(await at(end + footerBytes)));
  return hasCommands ? { kind: 'log', files: [file] } : { kind: 'snapshot', file };
}

/** The other append-only files in a folder. Only the server's configuration says which one it uses. */
export async function otherLogs(folder: string, chosen: DataFiles): Promise<string[]> {
  const below = async (path: string) => (await readdir(path).catch(() => [])).map((name) => join(path, name));
  const own = await below(folder);
  const manifests = [own, ...(await Promise.all(own.map(below)))]
    .flat()
    .filter((path) => path.endsWith(manifestEnding));
  const others: string[] = [];
  for (const path of [...own.filter((each) => /(?<!\.base|\.incr)\.aof$/.test(each)), ...manifests]) {
    const log = await dataFilesAt(path).catch(() => null);
    const isChosen = log?.kind === 'log' && chosen.kind === 'log' && log.files[0] === chosen.files[0];
    if (!isChosen && /^(?!temp-).*\.aof/.test(basename(path))) others.push(path);
  }
  return others;
}
