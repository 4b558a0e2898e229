import { realpath } from 'node:fs/promises';
import type { Context } from '../../../common/context.ts';
import { signalWithin } from '../../../common/deadline.ts';
import { hostPathOf } from '../../../diagnose/causes/container/host-path.ts';
import { openEngines } from '../../../diagnose/probes/runtime/engines.ts';
import { looksLikeRedis } from '../../../diagnose/probes/runtime/tie.ts';
import { keepsRestarting } from '../../../facts/app-container-state.ts';
import { EngineClient } from '../../engine-client.ts';
import { dataPlaceIn } from '../../operations/containers/carry-data.ts';

const engineMs = 10_000;

interface RestartingContainer {
  engine: EngineClient;
  /** `docker` or `podman`. */
  runtime: string;
  id: string;
  name: string;
}

/** The containers that keep restarting on one of these data folders. Between two starts, no process shows that. */
export async function restartingIn(
  folders: readonly string[],
  { environment, signal }: Context,
): Promise<RestartingContainer[]> {
  const real = (path: string) => realpath(path).catch(() => path);
  const wanted = await Promise.all(folders.map(real));
  const found: RestartingContainer[] = [];
  for (const { address, runtime, listed, inspect } of (await openEngines(environment, engineMs, signal)).engines) {
    // Another machine has other folders.
    if (address.socketPath === undefined) continue;
    for (const each of await Promise.all(listed.map(({ id }) => inspect(id, signalWithin(engineMs, signal))))) {
      if (each === null || !looksLikeRedis(each) || !keepsRestarting(each.entry, Date.now())) continue;
      const { id, name } = each.entry;
      const engine = await EngineClient.open(`unix://${address.socketPath}`, signal);
      const place = await dataPlaceIn(engine, id, signal);
      const inside = place === null ? each.entry.mounts.map(({ destination }) => destination) : [place.folder];
      const paths = inside.flatMap((path) => hostPathOf(each.entry, path, ['bind', 'volume']) ?? []);
      // Docker Desktop has this machine's folders below /host_mnt.
      const here = await Promise.all(paths.map((path) => real(path.replace(/^\/host_mnt(?=\/)/, ''))));
      if (here.some((path) => wanted.includes(path))) found.push({ engine, runtime, id, name });
    }
  }
  return found;
}
