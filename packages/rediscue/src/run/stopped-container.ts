import { posix } from 'node:path';
import { serverImageOf } from '../common/server-images.ts';
import { namesOf } from '../data/backup/restore/data-folder.ts';
import { hostPathOf } from '../diagnose/judge/causes/container/host-path.ts';
import type { Container } from '../diagnose/judge/causes/live/containers.ts';
import { dataPlaceOf } from '../diagnose/sources/probes/runtime/data-place.ts';
import { readInspect } from '../diagnose/sources/probes/runtime/inspect.ts';
import { EngineClient } from './engine-client.ts';
import { runErrors } from './errors.ts';
import { engineFailed, namesIn, type Volume } from './operations/containers/volume.ts';

/** Where a container has its data. Throws `run/not-possible` if it can't be replaced there. */
export async function volumeOf(container: Container, signal: AbortSignal): Promise<Volume> {
  const { id, name, mounts } = container;
  const engine = await EngineClient.having(id, signal);
  const inspected = readInspect(await engine?.inspect(id));
  if (engine === null || inspected === null)
    throw runErrors.notPossible({ why: `there is no container ${name} any more`, instead: null });
  const { folder, names } = await dataPlaceOf(engine.container(id), inspected, signal).catch(engineFailed);
  const single = mounts.find(({ destination }) =>
    namesOf(names).some((each) => destination === posix.join(folder, each)),
  );
  if (single !== undefined)
    throw runErrors.notPossible({
      why: `${single.destination} is mounted by itself in ${name}, so it can't be replaced`,
      instead: `Mount the folder that has it at ${folder}, and run this again.`,
    });
  const volume = { container: { engine: engine.name, id, name }, folder, names };
  const hasOnlySnapshot = async (): Promise<boolean> =>
    names.usesLog === false && String(await namesIn(volume, namesOf(names), signal)) === names.snapshot;
  if (hostPathOf(container, folder, ['bind', 'volume']) === null && !(await hasOnlySnapshot()))
    throw runErrors.notPossible({
      why: `${folder} of ${name} is in no volume`,
      instead: `Mount a copy at ${folder}, and run this again. To copy it: docker cp ${name}:${folder} redis-data`,
    });
  const isGuess = names.usesLog === null && !serverImageOf(container.image)?.flags;
  if (isGuess && (await namesIn(volume, namesOf(names), signal)).length === 0)
    throw runErrors.notPossible({
      why: `a script starts Redis in ${name}, and ${folder} has no data files, so it may load others`,
      instead: 'Start the container, and run this again. Redis then says where its data is.',
    });
  return volume;
}
