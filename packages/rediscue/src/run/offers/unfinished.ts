import { join } from 'node:path';
import { usesSudo } from '../../common/os/root.ts';
import type { Report, RootCause } from '../../diagnose/report/contract.ts';
import { projectView } from '../../diagnose/view.ts';
import type { Facts } from '../../facts/index.ts';
import { holderOf } from '../lock.ts';
import { readRuns, runsOf } from '../records.ts';

type ReportedFix = RootCause['remedies'][number];

/**
 * A run that was cut off while it had an append-only file on another disk leaves writes paused, or a server that can't
 * start. No other fix is safe before that file is back, and only the journal knows of it.
 */
export async function withUnfinishedRun(report: Report, facts: Facts, project: string): Promise<Report> {
  const runs = runsOf(project);
  for (const { id, operations, steps } of readRuns(runs)) {
    const step = operations[steps.findIndex(({ state }) => state === 'begun' || state === 'failed')];
    if (step?.kind !== 'shrink-log' || holderOf(runs) === id) continue;
    const { server, pausedId, hasMoved } = await (await import('../operations/shrink-log.ts')).leftBy(
      step,
      join(runs, id),
    );
    const views = projectView(facts).targets.flatMap((target) => target.endpoint(server) ?? []);
    // The write of a diagnosis waits in a pause, and may hold up its INFO.
    const isPaused =
      pausedId !== null && views.some((at) => at.get('connect')?.used && (at.info('run_id') ?? pausedId) === pausedId);
    if (views.length === 0 || !(hasMoved || isPaused)) continue;
    const fix = finishing(
      id,
      views.some((at) => at.get('connect')?.used),
    );
    const rootCauses = report.rootCauses.map((root) =>
      root.severity !== 'warning' && views.some(({ target }) => target.name === root.target)
        ? { ...root, remedies: [fix, ...root.remedies] }
        : root,
    );
    return { ...report, rootCauses };
  }
  return report;
}

const finishing = (id: string, isRunning: boolean): ReportedFix => ({
  title: isRunning
    ? `Finish the run ${id}, which pauses writes until the append-only file is rewritten`
    : `Copy back the append-only file, which the run ${id} has moved to another disk`,
  commands: [`${usesSudo() ? 'sudo ' : ''}rediscue run ${isRunning ? 'resume' : 'undo'} ${id}`],
  risk: 'safe',
  runbook: null,
  verify: 'rediscue diagnose',
  changes: true,
  needs: [],
  places: [],
});
