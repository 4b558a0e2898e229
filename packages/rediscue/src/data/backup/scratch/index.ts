import { tmpdir } from 'node:os';
import { resolve } from 'node:path';
import type { Context } from '../../../common/command/context.ts';
import { isRediscueError } from '../../../common/errors/errors.ts';
import { loadConfig } from '../../../config/load.ts';
import type { Target } from '../../../redis/target/index.ts';
import { stackErrors } from '../../../stack/errors.ts';
import { findServerProgram } from '../../../stack/files/server-program.ts';
import { programOf, programServing } from './image-program.ts';

/** The choice of a server into which backups are loaded for a test. */
export interface ScratchChoice {
  /** The redis-server or valkey-server. Default: that of the stack in rediscue.yaml, or what is installed. */
  server?: string | undefined;
  /** A folder with enough space for the unpacked data. Default: the system's temporary folder. */
  scratch?: string | undefined;
}

const notInstalled: readonly string[] = [stackErrors.table.noServer.code, stackErrors.table.oldServer.code];

/**
 * The program of scratch servers, and the folder that they get theirs in. If none is named or installed, it is that of
 * the target's container. `container`: its name, if that is known.
 */
export async function scratchOf(
  { server, scratch }: ScratchChoice,
  { folder, signal }: Pick<Context, 'folder' | 'signal'>,
  target: Target | null = null,
  container?: string,
): Promise<{ program: string; scratch: string }> {
  const named = server ?? (await loadConfig(folder))?.settings.stack?.server;
  const ofImage = async (error: unknown) => {
    if (named !== undefined || target === null || !isRediscueError(error) || !notInstalled.includes(error.code))
      throw error;
    const found = container === undefined ? await programServing(target, signal) : programOf(container);
    if (found === null) throw error;
    return found;
  };
  const program = await findServerProgram(named, signal).then(({ path }) => path, ofImage);
  return { program, scratch: resolve(folder, scratch ?? tmpdir()) };
}
