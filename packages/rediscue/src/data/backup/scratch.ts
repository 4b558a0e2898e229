import { tmpdir } from 'node:os';
import { resolve } from 'node:path';
import type { Context } from '../../common/context.ts';
import { loadConfig } from '../../config/load.ts';
import { findServerProgram } from '../../stack/files/server-program.ts';

/** The choice of a server into which backups are loaded for a test. */
export interface ScratchChoice {
  /** The redis-server or valkey-server. Default: that of the stack in rediscue.yaml, or what is installed. */
  server?: string | undefined;
  /** A folder with enough space for the unpacked data. Default: the system's temporary folder. */
  scratch?: string | undefined;
}

/** The program of scratch servers, and the folder that they get theirs in. */
export async function scratchOf(
  { server, scratch }: ScratchChoice,
  { folder, signal }: Context,
): Promise<{ program: string; scratch: string }> {
  const { path } = await findServerProgram(server ?? (await loadConfig(folder))?.settings.stack?.server, signal);
  return { program: path, scratch: resolve(folder, scratch ?? tmpdir()) };
}
