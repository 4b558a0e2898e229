import { open, readdir, readFile, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { isSnapshot, liveParts, readManifest } from '../../../redis/rdb/index.ts';

/** Files of a server that a person has: a snapshot, or the parts of an append-only file in their order. */
export type DataFiles =
  | { kind: 'snapshot'; file: string }
  | { kind: 'log'; files: string[] /** The snapshot in the same data folder. */; beside?: string };

const manifestEnding = '.manifest';
const headBytes = 8;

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
    return (await beginsWithSnapshot(path)) ? { kind: 'snapshot', file: path } : null;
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

async function beginsWithSnapshot(file: string): Promise<boolean> {
  await using handle = await open(file);
  const { buffer, bytesRead } = await handle.read(Buffer.alloc(headBytes), 0, headBytes, 0);
  return isSnapshot(buffer.subarray(0, bytesRead));
}
