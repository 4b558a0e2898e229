import type { Subject } from './define.ts';
import type { Measure, Selection } from './measure.ts';
import { type MetricName, metrics } from './metrics.ts';

/** Labels that identify a subject. Every series has those of what it was measured on. */
export const subjectLabels: Readonly<Record<Subject, readonly string[]>> = {
  group: ['group'],
  host: ['host'],
  server: ['group', 'host', 'instance'],
  sentinel: ['group', 'host', 'instance'],
  application: ['instance'],
  target: ['job', 'group', 'host', 'instance'],
};

/** Labels beyond those of the subject, by which a measure is judged one by one. */
export function keptBy(measure: Measure): readonly string[] {
  const kept = selectionsOf(measure).flatMap(({ by = [] }) => by);
  return [...new Set(kept)];
}

/** The labels on which a condition is compared with what it restricts. */
export const joinedOn = (about: Subject, measure: Measure, other: Measure): readonly string[] => [
  ...subjectLabels[about],
  ...keptBy(measure).filter((each) => keptBy(other).includes(each)),
];

/**
 * Whether one subject may have several series of it, which count together. The probe's own metric is one for each
 * group.
 */
export const isAddedUp = (measure: Measure, about: Subject): boolean =>
  selectionsOf(measure).some(({ metric }) => {
    const { source, split } = metrics[metric] as { source: string; split?: readonly string[] };
    const isWhole = about === 'group' || about === 'host';
    return split !== undefined || (isWhole && source !== 'probe' && source !== 'agent' && source !== 'host');
  });

/** A cache for each measure, because the agent judges all rules every second. */
const known = new WeakMap<Measure, readonly Selection[]>();

/** All metrics that a measure reads, and which of their series. */
export function selectionsOf(measure: Measure): readonly Selection[] {
  let selections = known.get(measure);
  if (selections === undefined) {
    selections = readSelections(measure);
    known.set(measure, selections);
  }
  return selections;
}

function readSelections(measure: Measure): readonly Selection[] {
  if (measure.kind === 'ratio') return [measure.part, measure.whole].flatMap(selectionsOf);
  if (measure.kind === 'time-until-full') return [measure.part, measure.whole];
  return 'of' in measure ? measure.of.flatMap(selectionsOf) : [measure];
}

/** Every metric that a measure needs. */
export const metricsOf = (measure: Measure): MetricName[] => selectionsOf(measure).map(({ metric }) => metric);
