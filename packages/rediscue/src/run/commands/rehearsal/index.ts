import { isRediscueError } from '../../../common/errors/errors.ts';
import { findBackup } from '../../../data/backup/catalogue/index.ts';
import type { DecryptionKeys } from '../../../data/backup/encryption/index.ts';
import { backupErrors } from '../../../data/backup/errors.ts';
import { explainInterruption } from '../../../data/backup/explain-interruption.ts';
import { readableStore } from '../../../data/backup/format/readable-store.ts';
import { type ScratchChoice, scratchOf } from '../../../data/backup/scratch/index.ts';
import { existingStore } from '../../../data/backup/stores/chosen-store.ts';
import { type Check, type CheckReport, fail, judge } from '../../../redis/checks/check.ts';
import type { RehearsalDocument } from '../../contract/documents.ts';
import { runErrors } from '../../contract/errors.ts';
import { runbooks } from '../../runbooks/index.ts';
import type { RunContext } from '../contract.ts';
import { findRunbook, valuesFor } from '../find-runbook.ts';
import { faults } from './faults.ts';
import { Stage, type StageRequest } from './stage.ts';
import { timedRun } from './timed-run.ts';

interface RehearsalRequest extends DecryptionKeys, ScratchChoice {
  runbook: string;
  /** What the runbook asks for: in its order, and as `NAME=VALUE`. */
  words?: readonly string[];
  settings?: readonly string[];
  /** The store whose newest backup has the data. Default: the project's, if it has one. */
  store?: string | undefined;
}

const checks: readonly Check<RehearsalDocument>[] = [
  {
    name: 'steps',
    what: 'Every step is done.',
    run: async ({ outcome, why }) => (outcome === 'stopped' ? fail(why ?? 'it was interrupted') : ''),
  },
  {
    name: 'fixed',
    what: 'The problem is gone.',
    run: async ({ remaining }) =>
      remaining.length === 0 ? '' : fail(remaining.map(({ summary }) => summary).join(' ')),
  },
  {
    name: 'undo',
    what: 'All of it can be undone.',
    run: async ({ left }) => (left.length === 0 ? '' : fail(left.join('; '))),
  },
];

/** `rediscue run rehearse`: tries a runbook on a server of its own, with the problem that it is for. */
export async function rehearse(
  request: RehearsalRequest,
  context: RunContext,
): Promise<CheckReport<RehearsalDocument>> {
  // Runbooks of the project run its own programs, which would reach the real servers.
  const runbook = findRunbook(request.runbook, runbooks);
  if (runbook.isAboutService)
    throw runErrors.notRehearsed({ runbook: runbook.name, why: 'it would change the service itself' });
  const given = valuesFor(runbook, request.words ?? [], request.settings ?? []);
  let doing = 'starting a server';
  using _ = context.progress?.(() => `Rehearsing ${runbook.name}: ${doing}`);
  return await explainInterruption(context.signal, 'your servers and files are unchanged', async () => {
    const backup = await newestBackup(request, context);
    const { program, scratch: parent } = await scratchOf(request, context);
    await using stage = await Stage.open({ program, parent, backup, signal: context.signal });
    const keys = await stage.keys();
    doing = 'making the problem';
    await faults[runbook.name]?.(stage, context.signal);
    doing = 'running it';
    const found = { backup: backup?.manifest.id ?? null, keys };
    const document: RehearsalDocument = {
      schema: 1,
      runbook: runbook.name,
      ...found,
      ...(await timedRun(runbook, given, onStage(stage, context))),
    };
    return { document, results: await judge(checks, document) };
  });
}

/** Null if there is none with data: a rehearsal works without. */
async function newestBackup(request: RehearsalRequest, context: RunContext): Promise<StageRequest['backup']> {
  try {
    const store = await existingStore(request.store, context);
    const { manifest } = await findBackup(store, 'latest', context.signal);
    if (manifest.shards.every(({ keys }) => keys === 0)) return null;
    return { manifest, readable: await readableStore(store, manifest, request) };
  } catch (error) {
    const none: readonly string[] = ['store/missing', backupErrors.table.unknown.code];
    if (request.store === undefined && isRediscueError(error) && none.includes(error.code)) return null;
    throw error;
  }
}

/** The context of a runbook there: nothing leads to the person's servers, and it shows no progress. */
function onStage({ project }: Stage, { progress: _, ...context }: RunContext): RunContext {
  const { PATH, LANG, TMPDIR } = context.environment;
  return { ...context, folder: project, environment: { HOME: project, PATH, LANG, TMPDIR } };
}
