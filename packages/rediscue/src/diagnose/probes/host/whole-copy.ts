import { lstat, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { checkRdb, type FileCheck } from '../../../redis/rdb/index.ts';

/**
 * The newest copy beside a snapshot that has keys and no damage, such as `dump.rdb.bak`. Other names, such as
 * `dump-6380.rdb` and `dump.rdb.6380`, may belong to another server.
 */
export async function wholeCopyIn(
  folder: string,
  snapshot: string,
  options: () => Parameters<typeof checkRdb>[1],
): Promise<FileCheck | null> {
  const names = (await readdir(folder).catch(() => [])).filter(
    (name) => name.startsWith(snapshot) && !/^(.?\d{4,5})?$/.test(name.slice(snapshot.length)),
  );
  const copies = await Promise.all(
    names.map(async (name) => {
      const info = await lstat(join(folder, name)).catch(() => null);
      return info?.isFile() ? [{ name, writtenMs: info.mtimeMs }] : [];
    }),
  );
  for (const { name } of copies.flat().sort((a, b) => b.writtenMs - a.writtenMs)) {
    const check = await checkRdb(join(folder, name), options());
    if (check.state === 'ok' && check.keys) return check;
  }
  return null;
}
