import { lstat, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { checkRdb, type FileCheck } from '../../../../redis/rdb/index.ts';

/** A word for a copy, a date, or a small number. Other names, such as `dump.rdb.6380.bak`, may be another server's. */
const copySuffix =
  /^(?:~|\.\d{1,2}|(?:[._-](?:bak|backup|old|orig|copy))?(?:[._-]20\d\d-?\d\d-?\d\d[\dTZ:_-]*(?:\.bak)?)?)$/i;

/** The files that are named like copies of a snapshot, such as `dump.rdb.bak`. The newest comes first. */
async function copiesIn(folder: string, snapshot: string): Promise<string[]> {
  const names = (await readdir(folder).catch(() => [])).filter(
    (name) => name !== snapshot && name.startsWith(snapshot) && copySuffix.test(name.slice(snapshot.length)),
  );
  const copies = await Promise.all(
    names.map(async (name) => {
      const info = await lstat(join(folder, name)).catch(() => null);
      return info?.isFile() ? [{ name, writtenMs: info.mtimeMs }] : [];
    }),
  );
  return copies
    .flat()
    .sort((a, b) => b.writtenMs - a.writtenMs)
    .map(({ name }) => join(folder, name));
}

/** The newest of them that has keys and no damage. */
export async function wholeCopyIn(
  folder: string,
  snapshot: string,
  options: () => Parameters<typeof checkRdb>[1],
): Promise<FileCheck | null> {
  for (const file of await copiesIn(folder, snapshot)) {
    const check = await checkRdb(file, options());
    if (check.state === 'ok' && check.keys) return check;
  }
  return null;
}
