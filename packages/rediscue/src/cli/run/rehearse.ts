import { isRediscueError } from '../../common/errors.ts';
import { jsonText } from '../../common/json-text.ts';
import { findBackup } from '../../data/backup/catalogue.ts';
import { existingStore } from '../../data/backup/chosen-store.ts';
import { backupErrors } from '../../data/backup/errors.ts';
import { explainInterruption } from '../../data/backup/explain-interruption.ts';
import { readableStore } from '../../data/backup/readable-store.ts';
import { scratchOf } from '../../data/backup/scratch.ts';
import { findRunbook, valuesFor } from '../../run/commands/find-runbook.ts';
import type { RehearsalDocument } from '../../run/contract.ts';
import { runErrors } from '../../run/errors.ts';
import { runbooks } from '../../run/library/index.ts';
import { faults } from '../../run/rehearsal/faults.ts';
import { Stage, type StageRequest } from '../../run/rehearsal/stage.ts';
import { timedRun } from '../../run/rehearsal/timed-run.ts';
import type { Call, Outcome, World } from '../command.ts';
import { decryptionKeys } from '../commands/backup/options.ts';
import type { rehearseOptions } from '../commands/run/options.ts';
import { rehearsalText } from './rehearsal-text.ts';

type RehearseCall = Call<typeof rehearseOptions>;

/** Tries a runbook on a server of its own, with the problem that it is for. */
export async function runRehearse(call: RehearseCall, world: World): Promise<Outcome> {
  const { options } = call;
  const [name = '', ...words] = call.arguments;
  // Runbooks of the project run its own programs, which would reach the real servers.
  const runbook = findRunbook(name, runbooks);
  if (runbook.isAboutService)
    throw runErrors.notRehearsed({ runbook: runbook.name, why: 'it would change the service itself' });
  const given = valuesFor(runbook, words, options.set);
  let doing = 'starting a server';
  using _ = world.progress(() => `Rehearsing ${runbook.name}: ${doing}`);
  return explainInterruption(world.signal, 'your servers and files are unchanged', async () => {
    const backup = await newestBackup(options, world);
    const { program, scratch: parent } = await scratchOf(options, world);
    await using stage = await Stage.open({ program, parent, backup, signal: world.signal });
    const keys = await stage.keys();
    doing = 'making the problem';
    await faults[runbook.name]?.(stage, world.signal);
    doing = 'running it';
    const found = { backup: backup?.manifest.id ?? null, keys };
    const document: RehearsalDocument = {
      ...{ schema: 1, runbook: runbook.name, ...found },
      ...(await timedRun(runbook, given, onStage(stage, world))),
    };
    const status = { done: document.left.length === 0 ? 0 : 1, 'not-verified': 1, stopped: 3 } as const;
    return {
      status: status[document.outcome],
      stdout: options.json ? jsonText(document) : rehearsalText(document, world.stdout),
    };
  });
}

/** Null if there is none with data: a rehearsal works without. */
async function newestBackup(options: RehearseCall['options'], world: World): Promise<StageRequest['backup']> {
  try {
    const store = await existingStore(options.store, world);
    const { manifest } = await findBackup(store, 'latest', world.signal);
    if (manifest.shards.every(({ keys }) => keys === 0)) return null;
    return { manifest, readable: await readableStore(store, manifest, decryptionKeys(options)) };
  } catch (error) {
    const none: readonly string[] = ['store/missing', backupErrors.table.unknown.code];
    if (options.store === undefined && isRediscueError(error) && none.includes(error.code)) return null;
    throw error;
  }
}

/** The world as a runbook sees it there: nothing leads to the servers of the person. */
function onStage({ project }: Stage, world: World): World {
  const { PATH, LANG, TMPDIR } = world.environment;
  const silent: Disposable = { [Symbol.dispose]: () => undefined };
  return {
    ...world,
    folder: project,
    environment: { HOME: project, ...{ PATH, LANG, TMPDIR } },
    progress: () => silent,
    print: () => undefined,
  };
}
