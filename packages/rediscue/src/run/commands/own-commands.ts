import type { RunRecord } from '../records.ts';

/** Runbooks with commands of their own, which people have just used. */
const own: Readonly<Record<string, { undo: string; confirm: string }>> = {
  config: { undo: 'config rollback', confirm: 'config confirm' },
  'change-rights': { undo: 'acl rollback', confirm: 'run confirm' },
};
const usual = { undo: 'run undo', confirm: 'run confirm' };

/** What a person types to undo or to confirm a run. */
export function commandsFor({ runbook, id }: { runbook: RunRecord['runbook']; id: string | null }) {
  const { undo, confirm } = (Object.hasOwn(own, runbook) ? own[runbook] : undefined) ?? usual;
  return { undo: `rediscue ${undo} ${id}`, confirm: `rediscue ${confirm} ${id}` };
}
