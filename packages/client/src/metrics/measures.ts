export interface Sample {
  /** After the name of the metric: `_count`. */
  suffix?: string;
  labels: Readonly<Record<string, string>>;
  value: number;
}

export interface Measure {
  readonly name: string;
  readonly help: string;
  readonly type: 'counter' | 'gauge' | 'histogram';
  readonly samples: readonly Sample[];
}

/** Each value of a label is a series that others have to store. */
const maxLabelValues = 100;

/** Keeps something for each value of a label. Values beyond the limit count as `other`. */
class BoundedMap<Kept> extends Map<string, Kept> {
  keyOf(value: string): string {
    return this.has(value) || this.size < maxLabelValues ? value : 'other';
  }
}

export class Counter implements Measure {
  readonly type = 'counter';
  readonly name: string;
  readonly help: string;
  readonly #label: string | undefined;
  readonly #values = new BoundedMap<number>();

  constructor(name: string, help: string, label?: string) {
    this.name = name;
    this.help = help;
    this.#label = label;
  }

  add(value = ''): void {
    const key = this.#values.keyOf(value);
    this.#values.set(key, (this.#values.get(key) ?? 0) + 1);
  }

  get samples(): Sample[] {
    return [...this.#values].map(([key, value]) => ({ labels: labelled(this.#label, key), value }));
  }
}

const labelled = (label: string | undefined, value: string): Readonly<Record<string, string>> =>
  label === undefined ? {} : { [label]: value };

/** Seconds, as OpenTelemetry recommends for operations of databases, and finer ones for fast answers. */
export const bounds = [0.000_25, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.05, 0.1, 0.5, 1, 5, 10];

interface Distribution {
  readonly counts: number[];
  sum: number;
}

export class Histogram implements Measure {
  readonly type = 'histogram';
  readonly name: string;
  readonly help: string;
  readonly #label: string | undefined;
  readonly #distributions = new BoundedMap<Distribution>();
  /** Gets each value, too. */
  forward: ((label: Readonly<Record<string, string>>, seconds: number) => void) | null = null;

  constructor(name: string, help: string, label?: string) {
    this.name = name;
    this.help = help;
    this.#label = label;
  }

  record(seconds: number, value = ''): void {
    const distribution = this.#distributions.get(value) ?? this.#begin(value);
    let index = 0;
    while (index < bounds.length && seconds > (bounds[index] as number)) index += 1;
    distribution.counts[index] = (distribution.counts[index] as number) + 1;
    distribution.sum += seconds;
    this.forward?.(labelled(this.#label, value), seconds);
  }

  #begin(value: string): Distribution {
    const key = this.#distributions.keyOf(value);
    const begun = this.#distributions.get(key) ?? { counts: Array(bounds.length + 1).fill(0), sum: 0 };
    this.#distributions.set(key, begun);
    return begun;
  }

  get samples(): Sample[] {
    return [...this.#distributions].flatMap(([key, { counts, sum }]) => {
      const labels = labelled(this.#label, key);
      let total = 0;
      const buckets = counts.map((count, index) => {
        total += count;
        return { suffix: '_bucket', labels: { ...labels, le: String(bounds[index] ?? '+Inf') }, value: total };
      });
      return [...buckets, { suffix: '_sum', labels, value: sum }, { suffix: '_count', labels, value: total }];
    });
  }
}

const escaped = (text: string): string => text.replace(/[\\"]/g, '\\$&').replaceAll('\n', '\\n');

/** The text format of Prometheus. */
export function textOf(measures: readonly Measure[]): string {
  const lines = measures.flatMap(({ name, help, type, samples }) => [
    `# HELP ${name} ${help}`,
    `# TYPE ${name} ${type}`,
    ...samples.map(({ suffix = '', labels, value }) => {
      const pairs = Object.entries(labels).map(([label, text]) => `${label}="${escaped(text)}"`);
      return `${name}${suffix}${pairs.length > 0 ? `{${pairs.join(',')}}` : ''} ${value}`;
    }),
  ]);
  return `${lines.join('\n')}\n`;
}
