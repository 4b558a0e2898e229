import { release, type } from 'node:os';
import { exists } from './marks.ts';

/**
 * Whether a server that answers at an address of this machine also has our files, judged by its INFO. For systems
 * without /proc. A container on a Mac names Linux as its system, and one on Linux usually has process 1. Behind a
 * tunnel, the release and a process ID can match by chance, so this alone never decides where a password goes.
 */
export function sharesOurFiles(info: { os?: string | undefined; process_id?: string | undefined }): boolean {
  const pid = Number(info.process_id);
  return info.os?.startsWith(`${type()} ${release()} `) === true && pid > 1 && exists(pid);
}
