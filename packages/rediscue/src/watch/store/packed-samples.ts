import type { Sample } from '../metrics/sample.ts';
import type { Subject } from '../subject.ts';
import type { SubjectSamples } from './store.ts';

type SampleName = Omit<Sample, 'value'>;

/** Samples on their way to the thread. From one probe to the next, mostly only the numbers change. */
export interface PackedSamples {
  at: number;
  subject: Subject;
  /** Missing where they are those of the subject's last parcel. */
  named?: readonly SampleName[];
  values: Float64Array;
}

/** Both ends forget the same ones, as they see the same parcels. */
const remembered = 5000;

/** The names and labels of each subject's last parcel, the most recent last. */
class LastNames {
  readonly #all = new Map<string, readonly SampleName[]>();

  of({ kind, instance }: Subject): readonly SampleName[] {
    return this.#all.get(`${kind} ${instance}`) ?? [];
  }

  set({ kind, instance }: Subject, named: readonly SampleName[]): void {
    const key = `${kind} ${instance}`;
    this.#all.delete(key);
    this.#all.set(key, named);
    const [first] = this.#all.keys();
    if (this.#all.size > remembered && first !== undefined) this.#all.delete(first);
  }
}

export class Packer {
  readonly #last = new LastNames();

  pack({ at, subject, samples }: SubjectSamples): PackedSamples {
    const last = this.#last.of(subject);
    const values = Float64Array.from(samples, ({ value }) => value);
    const isSame =
      last.length === samples.length && samples.every((each, index) => isAlike(each, last[index] as SampleName));
    this.#last.set(subject, isSame ? last : samples);
    if (isSame) return { at, subject, values };
    return { at, subject, values, named: samples.map(({ name, labels }) => ({ name, ...(labels && { labels }) })) };
  }
}

export class Unpacker {
  readonly #last = new LastNames();

  unpack({ at, subject, named = this.#last.of(subject), values }: PackedSamples): SubjectSamples {
    this.#last.set(subject, named);
    return { at, subject, samples: named.map((each, index) => ({ ...each, value: values[index] ?? Number.NaN })) };
  }
}

function isAlike(one: SampleName, other: SampleName): boolean {
  if (one.name !== other.name) return false;
  if (one.labels === other.labels) return true;
  const [labels, others] = [one.labels ?? {}, other.labels ?? {}];
  const names = Object.keys(labels);
  return names.length === Object.keys(others).length && names.every((name) => labels[name] === others[name]);
}
