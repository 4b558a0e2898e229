import { join, posix } from 'node:path';
import { inTemporaryFolder } from '../../common/temporary-folder.ts';
import { outputIn } from '../../diagnose/probes/runtime/container-exec.ts';
import { copyOut } from '../../diagnose/probes/runtime/container-files.ts';
import type { ContainerAt } from '../../diagnose/probes/runtime/engine.ts';
import { EngineUnavailable } from '../../diagnose/probes/runtime/engine-api.ts';
import { foreignSnapshot } from '../operations/processes/held.ts';
import { refusedLine } from '../operations/processes/start-again.ts';
import type { RunServer } from '../server.ts';

const maxConfBytes = 1024 * 1024;

/** `foreignSnapshot` in a running container. The engine itself doesn't say when a file was put there. */
export const foreignSnapshotIn = (
  container: ContainerAt,
  server: RunServer,
  signal: AbortSignal,
): Promise<string | null> =>
  foreignSnapshot(server, async (path) => {
    const times = /^(\d+) (\d+)\s*$/.exec((await outputIn(container, ['stat', '-c', '%Y %Z', path], signal)) ?? '');
    // `docker cp` keeps the old time.
    return times && { mtimeMs: Number(times[1]) * 1000, ctimeMs: Number(times[2]) * 1000, mayBeOlder: true };
  });

/** `refusedLine` for the configuration file of a container. Null also if the engine can't read it. */
export const refusedLineIn = (
  container: ContainerAt,
  server: RunServer,
  file: string,
  startedAt: string,
  signal: AbortSignal,
): Promise<string | null> =>
  inTemporaryFolder(async (folder) => {
    try {
      if ((await copyOut(container, file, folder, signal, maxConfBytes)).length === 0) return null;
    } catch (error) {
      if (error instanceof EngineUnavailable) return null;
      throw error;
    }
    const copy = join(folder, posix.basename(file));
    const line = await refusedLine(server, copy, startedAt);
    return line?.startsWith(copy) ? file + line.slice(copy.length) : null;
  });
