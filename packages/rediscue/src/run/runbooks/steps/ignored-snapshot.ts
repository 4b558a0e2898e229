import { existsSync } from 'node:fs';
import { posix } from 'node:path';
import { inTemporaryFolder } from '../../../common/files/temporary-folder.ts';
import { plural } from '../../../common/text/plural.ts';
import { storeAddress } from '../../../data/backup/stores/project-store.ts';
import { serverContainer } from '../../../diagnose/judge/causes/live/containers.ts';
import { keyCounts } from '../../../diagnose/judge/causes/live/index.ts';
import { isSnapshotIgnored } from '../../../diagnose/judge/causes/persistence/ignored-snapshot.ts';
import type { EndpointView } from '../../../diagnose/judge/causes/view.ts';
import { isClosedToUs } from '../../../diagnose/sources/probes/host/data-fact.ts';
import { loggedData } from '../../../diagnose/sources/probes/runtime/container-data.ts';
import { serverStartMs } from '../../../facts/servers/info.ts';
import { readSnapshot } from '../../../redis/rdb/index.ts';
import { runErrors } from '../../contract/errors.ts';
import { readSnapshotStep } from '../../operations/read-snapshot.ts';
import { restoreKeysStep } from '../../operations/restore-keys.ts';
import type { Plan, Situation } from '../../plan/runbook.ts';
import { EngineClient } from '../../runners/containers/engine-client.ts';
import { engineFailed, type NamedContainer } from '../../runners/containers/volume.ts';
import { dataOf } from './new-container.ts';

/**
 * Brings the keys of a snapshot into a running server that ignored it, because its append-only file is on. What was
 * written since stays. Null if there is no such snapshot.
 */
export async function loadIgnored({ causes, view, target, project, tools }: Situation): Promise<Plan | null> {
  const cause = causes.find(({ code }) => code === 'persistence/restore-shadowed');
  let found: IgnoredSnapshot | null = null;
  for (const each of view.endpoints)
    found ??= await ignoredBy(each, cause?.subjects.includes(each.subject) ?? false, tools.signal);
  if (found === null) return null;
  const {
    contents: { keys, databases },
    ...snapshot
  } = found;
  const source = {
    store: await storeAddress(undefined, project),
    id: 'snapshot',
    isRebuilt: true,
    isEncrypted: false,
    identityFiles: [],
    passphraseFile: null,
    point: null,
  };
  return {
    title: `Load the snapshot that ${snapshot.server} has ignored`,
    operations: [
      readSnapshotStep({ ...snapshot, keys }),
      restoreKeysStep({
        source,
        name: target.fact.name,
        patterns: [],
        databases: [],
        prefix: null,
        into: null,
        overwrite: false,
        keys,
        found: [...databases.keys()],
        safety: null,
      }),
    ],
    notes: [`${plural(keys, 'key')} come back. Keys that were written since the start stay as they are.`],
  };
}

interface IgnoredSnapshot {
  server: string;
  file: string;
  /** The file is a path in this container. */
  container?: NamedContainer;
  contents: Awaited<ReturnType<typeof readSnapshot>>;
}

/** `isDiagnosed`: the diagnosis has seen that it is ignored. It doesn't copy the files of a running container. */
async function ignoredBy(at: EndpointView, isDiagnosed: boolean, signal: AbortSignal): Promise<IgnoredSnapshot | null> {
  const seen = at.get('data');
  if (!isDiagnosed && seen?.snapshot && !isClosedToUs(seen)) return null;
  const inside = await ignoredInContainer(at, isDiagnosed, signal);
  const file = seen?.snapshot?.file;
  if (inside !== null || !isDiagnosed || file === undefined) return inside;
  if (!existsSync(file))
    throw runErrors.notPossible({
      why: `${file} can't be reached from here`,
      instead: 'Run this on the machine of the server.',
    });
  return { server: at.subject, file, contents: await readSnapshot(file, { signal }) };
}

async function ignoredInContainer(
  at: EndpointView,
  isDiagnosed: boolean,
  signal: AbortSignal,
): Promise<IgnoredSnapshot | null> {
  const [container, live] = [serverContainer(at), keyCounts(at)?.keys];
  if (container?.pod !== null || live === undefined || at.info('aof_enabled') !== '1' || at.info('loading') === '1')
    return null;
  const { id, name } = container;
  const engine = await EngineClient.having(id, signal);
  const place = engine && (await dataOf(at, container, engine, signal));
  if (engine === null || place === null) return null;
  const server = {
    startedMs: serverStartMs({ get: at.info }, at.nowMs),
    isSingleLog: Number.parseInt(at.info('redis_version') ?? '7', 10) < 7,
  };
  return inTemporaryFolder(async (root) => {
    const data = await loggedData(engine.container(id), place, server, root, signal).catch(engineFailed);
    if (!isDiagnosed && !isSnapshotIgnored(at, live, data)) return null;
    const file = posix.join(place.folder, place.names.snapshot);
    const contents = await readSnapshot(root + file, { signal });
    return { server: at.subject, file, container: { engine: engine.name, id, name }, contents };
  });
}
