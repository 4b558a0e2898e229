import { randomUUID } from 'node:crypto';
import { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

/**
 * Small JSON files in a folder of the agent. People write them on the command line, also while it is stopped, and the
 * agent reads them.
 */

/** Unreadable files are left out. */
export async function readObjects(folder: string): Promise<object[]> {
  const names = await readdir(folder).catch(() => []);
  const read = names
    .filter((name) => name.endsWith('.json'))
    .map((name) => readFile(join(folder, name), 'utf8').then(parsed, () => null));
  return (await Promise.all(read)).filter((object) => object !== null);
}

/** Takes the place of an older one of the same name, as a whole. */
export async function writeObject(folder: string, name: string, object: object): Promise<void> {
  // Root may write what another user's agent reads. The folder around it keeps everybody else out.
  await mkdir(folder, { recursive: true, mode: 0o755 });
  const whole = join(folder, randomUUID());
  await writeFile(whole, JSON.stringify(object), { mode: 0o644 });
  await rename(whole, join(folder, `${name}.json`));
}

/** A file that belongs to another user stays. That does no harm, because expired objects don't count. */
export const removeObject = (folder: string, name: string): Promise<void> =>
  rm(join(folder, `${name}.json`), { force: true }).catch(() => undefined);

function parsed(text: string): object | null {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' ? value : null;
  } catch {
    return null;
  }
}
