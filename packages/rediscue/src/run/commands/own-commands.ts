import type { RunRecord } from '../records.ts';

/** What a person types to undo or to confirm a run. */
export const commandsFor = ({ runbook, id }: { runbook: RunRecord['runbook']; id: string | null }) => ({
  undo: `rediscue undo ${id}`,
  confirm: `rediscue ${runbook === 'config' ? 'config' : 'run'} confirm ${id}`,
});
