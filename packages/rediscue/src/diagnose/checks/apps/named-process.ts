// Loaded only when a process is named: see decision 5.

import { ProbeContext } from '../../sources/probes/context.ts';
import type { Candidates } from '../../sources/probes/running/find.ts';
import { processApps } from '../../survey/apps/processes.ts';
import type { Plan } from '../../targets/plan.ts';
import { type Followed, followApp } from './time-outs.ts';

/** Follows its connections and its waits. The servers are checked afterwards, so that their logs have that time. */
export async function followProcess(found: Candidates, ms: number, plan: Plan): Promise<Followed | undefined> {
  const { request, budget, targets } = plan;
  const [app] = await processApps(found, [], []);
  const context = new ProbeContext({ ...request, budgetMs: budget.totalMs }, budget.signal);
  const [followed] = await Promise.all([
    app && followApp(app, targets, { ms }, context),
    found.follow(ms, budget.signal),
  ]);
  return followed;
}
