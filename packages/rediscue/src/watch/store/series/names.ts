import type { Sample } from '../../metrics/sample.ts';
import type { Subject } from '../../subject.ts';
import type { Database } from '../sqlite/index.ts';

type Labels = Readonly<Record<string, string>>;
const none: Labels = {};

export interface NamedSeries {
  id: number;
  name: string;
  labels: Labels;
  /** When a block of it was last written. */
  seen: number;
}

export interface KnownSubject extends Subject {
  id: number;
  /** By name and labels. */
  series: Map<string, NamedSeries>;
}

/** Without a limit, a label with a new value each time would fill any disk. */
const seriesOfSubject = 500;

/**
 * The numbers by which rows of samples and blocks refer to series. All are in memory; new ones are written with the
 * next samples.
 */
export class Names {
  readonly #subjects = new Map<string, KnownSubject>();
  readonly #texts = new Map<string, string>();
  #nextSubject = 1;
  #nextSeries = 1;
  #unwritten: ((database: Database) => void)[] = [];

  constructor(database: Database) {
    const byId = new Map<number, KnownSubject>();
    const subjects = database.all<Subject & { id: number }>(
      'SELECT id, kind, grp AS "group", host, instance FROM subjects ORDER BY id',
    );
    for (const subject of subjects) {
      const known = { ...subject, series: new Map() };
      byId.set(subject.id, known);
      this.#subjects.set(keyOf(subject), known);
      this.#nextSubject = subject.id + 1;
    }
    const series = database.all<{ id: number; subject: number; name: string; labels: string; seen: number }>(
      'SELECT id, subject, name, labels, seen FROM series',
    );
    for (const { id, subject, name, labels, seen } of series)
      byId.get(subject)?.series.set(...this.#named(id, name, JSON.parse(labels), seen));
    const [last] = database.all<{ seq: number }>("SELECT seq FROM sqlite_sequence WHERE name = 'series'");
    this.#nextSeries = (last?.seq ?? 0) + 1;
  }

  subject(subject: Subject): KnownSubject {
    const key = keyOf(subject);
    const known = this.#subjects.get(key);
    if (known !== undefined && known.group === subject.group && known.host === subject.host) return known;
    const { kind, group, host, instance } = subject;
    // After a failover a group may have another name: its members keep their series.
    const named = Object.assign(known ?? { id: this.#nextSubject++, series: new Map() }, {
      kind,
      group,
      host,
      instance,
    });
    this.#subjects.set(key, named);
    this.#unwritten.push((database) => writeSubject(database, named));
    return named;
  }

  /** Null when the subject has too many already. */
  series(subject: KnownSubject, { name, labels = none }: Sample, at: number): number | null {
    const known = subject.series.get(keyOfSeries(name, labels));
    if (known !== undefined) return known.id;
    if (subject.series.size >= seriesOfSubject) return null;
    const [key, series] = this.#named(this.#nextSeries++, name, labels, at);
    subject.series.set(key, series);
    this.#unwritten.push((database) => writeSeries(database, subject, series));
    return series.id;
  }

  /** Tens of thousands of series have the same few names: each text is in memory once. */
  #named(id: number, name: string, labels: Labels, seen: number): [string, NamedSeries] {
    const shared = this.#texts.get(name) ?? name;
    this.#texts.set(shared, shared);
    const own = Object.keys(labels).length === 0 ? none : labels;
    return [own === none ? shared : keyOfSeries(shared, own), { id, name: shared, labels: own, seen }];
  }

  *matching(selector: Partial<Subject>): Generator<KnownSubject> {
    const wanted = Object.entries(selector) as [keyof Subject, string][];
    for (const subject of this.#subjects.values())
      if (wanted.every(([key, value]) => subject[key] === value)) yield subject;
  }

  /** Inside the transaction of the samples that refer to them. */
  write(database: Database): void {
    for (const write of this.#unwritten) write(database);
  }

  written(): void {
    this.#unwritten = [];
  }

  /** For a new file. */
  writeAll(): void {
    this.#unwritten = [...this.#subjects.values()].flatMap((subject) => [
      (database: Database) => writeSubject(database, subject),
      ...[...subject.series.values()].map((series) => (database: Database) => writeSeries(database, subject, series)),
    ]);
  }
}

function writeSubject(database: Database, { id, kind, group, host, instance }: KnownSubject): void {
  database.run(
    `INSERT INTO subjects (id, kind, grp, host, instance) VALUES (?, ?, ?, ?, ?)
      ON CONFLICT (id) DO UPDATE SET grp = excluded.grp, host = excluded.host`,
    ...[id, kind, group, host, instance],
  );
}

function writeSeries(database: Database, subject: KnownSubject, { id, name, labels, seen }: NamedSeries): void {
  const values = [id, subject.id, name, written(labels), seen];
  database.run('INSERT INTO series (id, subject, name, labels, seen) VALUES (?, ?, ?, ?, ?)', ...values);
}

const keyOf = ({ kind, instance }: Subject): string => `${kind} ${instance}`;

const texts = new WeakMap<Labels, string>();

/** The same for the same labels in any order. */
function written(labels: Labels): string {
  const known = texts.get(labels);
  if (known !== undefined) return known;
  const text = JSON.stringify(labels, Object.keys(labels).sort());
  texts.set(labels, text);
  return text;
}

const keyOfSeries = (name: string, labels: Labels): string =>
  labels === none || written(labels) === '{}' ? name : name + written(labels);
