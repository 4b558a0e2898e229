import type { SubjectSamples } from './exposition.ts';
import { familyOf } from './kind.ts';
import type { Sample } from './sample.ts';

/** Numbers of one subject, with the times that OpenTelemetry wants. */
export interface TimedSamples extends SubjectSamples {
  /** When they were measured, in ms since 1970. */
  at: number;
  /** The start time of its counters; null if it is unknown. */
  countersSince: number | null;
}

type Attributes = { key: string; value: { stringValue: string } }[];

interface Point {
  attributes: Attributes;
  timeUnixNano: string;
  startTimeUnixNano?: string;
  asDouble: number;
}

type Metric = { name: string; description: string } & (
  | { gauge: { dataPoints: Point[] } }
  | { sum: { dataPoints: Point[]; aggregationTemporality: 2; isMonotonic: true } }
);

const attributesOf = (labels: Readonly<Record<string, string>>): Attributes =>
  Object.entries(labels).map(([key, value]) => ({ key, value: { stringValue: value.toWellFormed() } }));

/** Milliseconds have six digits fewer; as a number it would lose some. */
const nanoseconds = (ms: number): string => `${Math.round(ms)}000000`;

const isCounter = (name: string): boolean => {
  const { kind } = familyOf(name);
  return kind === 'counter' || (kind === 'summary' && /_(sum|count)$/.test(name));
};

function metricsOf({ samples, at, countersSince, labels = {} }: TimedSamples): Metric[] {
  const { instance: _, ...common } = labels;
  const own = attributesOf(common);
  const time = { timeUnixNano: nanoseconds(at) };
  const start = countersSince === null ? {} : { startTimeUnixNano: nanoseconds(Math.min(countersSince, at)) };
  const byName = Map.groupBy(
    [...samples].filter(({ value }) => Number.isFinite(value)),
    ({ name }) => name,
  );
  return [...byName].map(([name, each]): Metric => {
    const description = familyOf(name).help;
    const points = (times: Partial<Point>) =>
      each.map((sample) => ({
        attributes: [...own, ...ownAttributes(sample)],
        ...time,
        ...times,
        asDouble: sample.value,
      }));
    if (!isCounter(name)) return { name, description, gauge: { dataPoints: points({}) } };
    return { name, description, sum: { dataPoints: points(start), aggregationTemporality: 2, isMonotonic: true } };
  });
}

const ownAttributes = ({ labels }: Sample): Attributes => (labels === undefined ? [] : attributesOf(labels));

/**
 * An ExportMetricsServiceRequest in its JSON form. A subject is a resource: receivers make `service.instance.id` the
 * label `instance`, as Prometheus has it.
 */
export function otlpRequest(
  observed: readonly TimedSamples[],
  resource: Readonly<Record<string, string>>,
  version: string,
) {
  return {
    resourceMetrics: observed.map((each) => ({
      resource: {
        attributes: attributesOf({
          'service.name': 'redis',
          ...resource,
          ...(each.labels?.instance === undefined ? {} : { 'service.instance.id': each.labels.instance }),
        }),
      },
      scopeMetrics: [{ scope: { name: 'rediscue', version }, metrics: metricsOf(each) }],
    })),
  };
}
