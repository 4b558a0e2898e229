import { loadConfig } from '../../config/load.ts';
import { runErrors } from '../contract/errors.ts';
import { awaited } from '../journal/confirmation.ts';
import { holderOf } from '../journal/lock.ts';
import { commandsFor } from '../journal/own-commands.ts';
import { readRuns, runsOf } from '../journal/records.ts';
import type { Runbook } from '../plan/runbook.ts';
import { runbooksOf } from '../runbooks/all.ts';
import { settleAll } from './confirm/settle.ts';
import type { RunContext } from './contract.ts';

/** A rediscue.yaml that was written for 0.6.0 or earlier may have these names in `watch.runbooks`. */
const storedNames = new Map([
  ['restore-snapshot', 'repair-snapshot'],
  ['fix-append-only-file', 'repair-log'],
  ['kill-client', 'kill-clients'],
]);

/** Undoes runs that are due, and returns the project's runbooks. Before a change, no other run may be open. */
export async function prepareRunbooks(
  isPlanOnly: boolean,
  context: RunContext,
): Promise<{ runbooks: Runbook[]; automatic: readonly string[] }> {
  await settleAll(context);
  const config = await loadConfig(context.folder);
  const runbooks = runbooksOf(config);
  if (!isPlanOnly) refuseUnfinished(context.folder);
  const automatic = (config?.settings.watch?.runbooks ?? []).map((name) =>
    runbooks.some((each) => each.name === name) ? name : (storedNames.get(name) ?? name),
  );
  return { runbooks, automatic };
}

/** The same before a change of settings or rights. One that was killed halfway is undone, for a known state. */
export async function prepareChange(isPlanOnly: boolean, context: RunContext): Promise<void> {
  await settleAll(context, { interrupted: !isPlanOnly });
  if (!isPlanOnly) refuseUnfinished(context.folder);
}

/** Throws `run/busy`, `run/unfinished` and `run/unconfirmed`. */
export function refuseUnfinished(project: string): void {
  const runs = runsOf(project);
  const id = holderOf(runs);
  if (id !== null) throw runErrors.busy({ id });
  const records = readRuns(runs);
  const open = records.find(({ outcome }) => outcome === null);
  if (open !== undefined) throw runErrors.unfinished({ id: open.id, ...commandsFor(open) });
  // To undo it later would mix up two changes.
  const unconfirmed = records.find((record) => awaited(record, false).is !== 'nothing');
  if (unconfirmed !== undefined) throw runErrors.unconfirmed({ id: unconfirmed.id, ...commandsFor(unconfirmed) });
}
