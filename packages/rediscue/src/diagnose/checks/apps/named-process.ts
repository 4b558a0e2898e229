// Loaded only when a process is named: see decision 5.

import { ProbeContext } from '../../sources/probes/context.ts';
import { Candidates } from '../../sources/probes/running/find.ts';
import { processApps } from '../../survey/apps/processes.ts';
import type { Plan } from '../../targets/plan.ts';
import { type Followed, followApp } from './time-outs.ts';

interface FollowedProcess extends Followed {
  /** The process, with those that started it and its workers. */
  family: Candidates;
}

/** Follows its connections and its waits. The servers are checked afterwards, so that their logs have that time. */
export async function followProcess(found: Candidates, ms: number, plan: Plan): Promise<FollowedProcess | undefined> {
  const { request, budget, targets } = plan;
  const family = await familyOf(found);
  const [app] = await processApps(family, [], []);
  const context = new ProbeContext({ ...request, budgetMs: budget.totalMs }, budget.signal);
  const [followed] = await Promise.all([
    app && followApp(app, targets, { ms }, context),
    found.follow(ms, budget.signal),
  ]);
  return followed && { ...followed, family };
}

/** What started a process may write its log, and its workers may hold its connections. */
async function familyOf(found: Candidates): Promise<Candidates> {
  const [named] = found.processes;
  if (named === undefined) return found;
  const family = new Candidates(found.project, found.system);
  await family.find();
  const isBelow = (pid: number | undefined, top: number): boolean =>
    pid !== undefined && (pid === top || isBelow(family.parents.get(pid), top));
  const others = family.processes.filter(
    ({ pid, parent }) => pid !== named.pid && (isBelow(named.parent, pid) || isBelow(parent, named.pid)),
  );
  family.processes.splice(0, family.processes.length, named, ...others);
  return family;
}
