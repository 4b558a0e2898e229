import type { Report, RootCause } from '../../diagnose/report/contract.ts';
import { findingsIn } from '../../diagnose/report/same-cause.ts';
import { statusWith } from '../../diagnose/report/status.ts';
import type { FactData } from '../../facts/index.ts';
import type { PlannedServer } from '../agent/plan.ts';

/** The report of a diagnosis, and when it began. */
export interface Diagnosis {
  at: number;
  report: Report;
  /** It checked these targets alone. */
  only?: ReadonlySet<string>;
}

/** Whether it checked one of these servers. */
export const covers = ({ only }: Diagnosis, servers: readonly PlannedServer[]): boolean =>
  only === undefined || servers.some(({ targets }) => targets.some((target) => only.has(target)));

/**
 * Whether one of these servers, or this one, answered its INFO. On a busy machine, its time may be over before that.
 */
export const hasInfoOf = ({ report }: Diagnosis, servers: readonly PlannedServer[], instance?: string): boolean =>
  report.evidence.some(
    ({ probe, subject, target, data }) =>
      probe === 'info' &&
      subject === (instance ?? subject) &&
      (data as FactData<'info'>).state === 'ok' &&
      servers.some(({ targets }) => target !== null && targets.includes(target)),
  );

const ranks = { critical: 0, error: 1, warning: 2, info: 3 };

/** All targets, after a diagnosis of some of them. */
export function together(before: Diagnosis | null, now: Diagnosis): Diagnosis {
  const { at, report, only } = now;
  if (before === null || only === undefined) return now;
  const old = partOf(before, (target) => target !== null && !only.has(target)).report;
  const rootCauses = joined(report.rootCauses, old.rootCauses);
  const findings = joined(report.findings, old.findings);
  const targets = [...report.targets, ...old.targets];
  // Several targets may use one server.
  const checked = new Set(report.harm?.map(({ server }) => server));
  const harm = [...(report.harm ?? []), ...(old.harm ?? []).filter(({ server }) => !checked.has(server))];
  const isUnknown = report.status === 'unknown' && before.report.status === 'unknown';
  const status = isUnknown ? 'unknown' : statusWith(rootCauses);
  const all = before.only && new Set([...before.only, ...only]);
  return { at, report: { ...report, targets, rootCauses, findings, harm, status }, ...(all && { only: all }) };
}

/** A fault of one server may be found through several targets. */
function joined<T extends { key: string }>(now: readonly T[], before: readonly T[]): T[] {
  const known = new Set(now.map(({ key }) => key));
  return [...now, ...before.filter(({ key }) => !known.has(key))];
}

/** The part of a diagnosis that is about some targets. */
export function partOf(diagnosis: Diagnosis, isMeant: (target: string | null) => boolean): Diagnosis {
  const { report } = diagnosis;
  const isOfTarget = ({ target }: { target: string | null }) => isMeant(target);
  const rootCauses = report.rootCauses.filter(isOfTarget);
  const part: Report = {
    ...report,
    rootCauses,
    status: report.status === 'unknown' ? 'unknown' : statusWith(rootCauses),
    findings: report.findings.filter(isOfTarget),
    ...(report.harm && { harm: report.harm.filter(isOfTarget) }),
    evidence: report.evidence.filter(isOfTarget),
    targets: report.targets.filter(({ name }) => isMeant(name)),
  };
  return { ...diagnosis, report: part };
}

/** The root causes that a diagnosis found for these servers, the worst first. */
export function rootCausesOf({ report }: Diagnosis, servers: readonly PlannedServer[]): RootCause[] {
  const targets = new Set(servers.flatMap((each) => each.targets));
  return report.rootCauses
    .filter((root) => findingsIn(root).some(({ target }) => target !== null && targets.has(target)))
    .toSorted((one, other) => ranks[one.severity] - ranks[other.severity]);
}
