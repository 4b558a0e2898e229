import type { Wake } from '../../diagnose/judge/causes/alerts/index.ts';
import { traitsOf } from '../../diagnose/judge/causes/traits.ts';
import type { RootCause } from '../../diagnose/report/contract.ts';
import type { FactData } from '../../facts/index.ts';
import type { Diagnosis } from './root-cause.ts';
import { isStillSlow } from './slow-log.ts';

/** Diagnoses must agree for this long. A single one may have come at a bad time, and an alert is more reliable. */
const usualConfirmMs = 30_000;

export const isAcute = (code: string | null): boolean => traitsOf(code).acuteConfirmMs !== undefined;
export const confirmMs = (code: string | null): number => traitsOf(code).acuteConfirmMs ?? usualConfirmMs;

/** Whether what a diagnosis has found is still going on. Some findings are about the last minutes. */
export const isCurrent = (root: RootCause, diagnosis: Diagnosis): boolean =>
  root.code !== 'latency/slow-command' || isStillSlow(root, diagnosis);

interface Circumstances {
  /** No probe can ask its target. */
  isUnprobed: boolean;
  /** The probes see that clients of its servers keep getting errors. */
  hasErrors: boolean;
}

/** The urgency of a cause that no alert covers. */
export function wakeFor(root: RootCause, diagnosis: Diagnosis, { isUnprobed, hasErrors }: Circumstances): Wake {
  const { code, severity, target, remedies } = root;
  if (severity === 'warning' || severity === 'info') return traitsOf(code).opensTicket ? 'ticket' : 'log';
  // The failovers are over, and no setting is known to cause them.
  if (code === 'sentinel/repeated-failovers' && !remedies.some(({ changes }) => changes)) return 'log';
  if (hasErrors && refusesWrites(root, diagnosis)) return 'page';
  // Symptoms cause pages, and have alert rules. If no probe is possible, the diagnosis replaces it. A log line doesn't.
  return isUnprobed && severity === 'critical' && target !== null && code !== 'app/logged-error' ? 'page' : 'ticket';
}

const refusesWrites = ({ code, target }: RootCause, { report }: Diagnosis): boolean =>
  report.evidence.some(
    (each) =>
      each.probe === 'write' &&
      each.target === target &&
      traitsOf(code).writeRefusal?.test((each.data as FactData<'write'>).reply ?? ''),
  );
