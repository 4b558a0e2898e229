/**
 * A snapshot that is on no volume. No other container can reach it, and the engine can only read and overwrite files.
 * So this works for that one file, and not for append-only files, which have to be deleted too.
 */
import { chmod, mkdir, writeFile } from 'node:fs/promises';
import { join, posix } from 'node:path';
import { inTemporaryFolder } from '../../../common/temporary-folder.ts';
import { copyIn, copyOut, statIn } from '../../../diagnose/sources/probes/runtime/container-files.ts';
import type { ContainerAt } from '../../../diagnose/sources/probes/runtime/engine.ts';

/** Everything that takes one rejects with EngineUnavailable. */
export interface InnerSnapshot {
  at: ContainerAt;
  folder: string;
  name: string;
  signal: AbortSignal;
}

/** A copy can be interrupted, so this file is added to its subfolder afterwards. */
export const completeMark = 'complete';

/** Adds the file that `write` puts into an empty folder. `subfolder` may be `.`. */
const add = (
  { at, folder, name, signal }: InnerSnapshot,
  subfolder: string,
  write: (here: string) => Promise<unknown>,
): Promise<void> =>
  inTemporaryFolder(async (here) => {
    await mkdir(join(here, subfolder), { recursive: true });
    await write(join(here, subfolder));
    // Podman doesn't report the owner, and the server has to read it.
    await chmod(join(here, subfolder, name), 0o644);
    await copyIn(at, here, folder, (await statIn(at, folder, signal)) ?? { uid: 0, gid: 0 }, signal);
  });

/** Copies the snapshot to the subfolder `keptIn`, once, and overwrites it with the one that `write` makes. */
export async function replaceInner(
  snapshot: InnerSnapshot,
  keptIn: string,
  write: (here: string) => Promise<unknown>,
): Promise<void> {
  const { at, folder, name, signal } = snapshot;
  if ((await statIn(at, posix.join(folder, keptIn, completeMark), signal)) === null) {
    await add(snapshot, keptIn, (here) => copyOut(at, posix.join(folder, name), here, signal));
    await add({ ...snapshot, name: completeMark }, keptIn, (here) => writeFile(join(here, completeMark), ''));
  }
  await add(snapshot, '.', write);
}
