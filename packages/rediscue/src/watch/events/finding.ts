import type { PlannedServer } from '../agent/plan.ts';
import { nextStep } from '../incidents/next-step.ts';
import { type Diagnosis, rootCausesOf } from '../incidents/root-cause.ts';
import type { Failover, Finding } from './story.ts';

/** Causes that say more than a probe sees, by the way in which the server failed. */
const causes: Partial<Record<Failover['mode'], RegExp>> = {
  died: /^(?:process\/crashed|container\/(?:oom|exited|restart-loop)|memory\/.*killed)/,
  'cannot-save': /^persistence\/(?:disk-full|writes-blocked|fork-failed)/,
  'locked-out': /^auth\/password-/,
  frozen: /^(?:process\/(?:unresponsive|busy-script)|container\/paused|memory\/swapped)/,
};

/** Why the old primary failed, if a diagnosis of that time found it on that server. */
export function findingFor(
  story: Failover,
  diagnosis: Diagnosis | null,
  servers: readonly PlannedServer[],
): Finding | null {
  if (diagnosis === null || diagnosis.at < story.since) return null;
  const own = new Set(diagnosis.report.evidence.filter(({ subject }) => subject === story.server).map(({ id }) => id));
  const found = rootCausesOf(diagnosis, servers).find(
    ({ code, evidence }) => causes[story.mode]?.test(code) && evidence.some((id) => own.has(id)),
  );
  return found === undefined ? null : { code: found.code, summary: found.summary, step: nextStep(found, servers) };
}
