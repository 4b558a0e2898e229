import { subjectLabels } from '../../diagnose/judge/causes/alerts/index.ts';
import type { Subject } from '../subject.ts';
import type { Labels, WatchedSubject } from './family.ts';

type SubjectKind = keyof typeof subjectLabels;

/** By the names of the scrape configuration that `rediscue render` writes. */
const jobs: Readonly<Record<Subject['kind'], string>> = {
  server: 'redis',
  sentinel: 'sentinel',
  host: 'host',
  application: 'application',
  agent: 'agent',
};

export function newWatched(subject: Subject): WatchedSubject {
  const { kind, group, host, instance } = subject;
  const labels: Labels = { job: jobs[kind], group, host, instance };
  const keys = Object.fromEntries(
    Object.entries(subjectLabels).map(([about, names]) => [about, keyOf(names.map((name) => labels[name] ?? ''))]),
  ) as Record<SubjectKind, string>;
  return { subject, labels, keys, families: new Map() };
}

export const keyOf = (values: readonly string[]): string => values.join('\n');
