import { listed } from '../../common/text/listed.ts';
import { isoTime } from '../notices/words.ts';
import type { Incident } from '../store/tables/incidents.ts';
import type { Calls } from './calls.ts';

/** Null if the project has no rota, or no one was called yet. */
export const callsOf = (incident: Pick<Incident, 'details'> | undefined): Calls | null =>
  (incident?.details as { calls?: Calls } | null | undefined)?.calls ?? null;

const were = (names: readonly string[]): string =>
  `${listed(names, names.length)} ${names.length === 1 ? 'was' : 'were'}`;

/** Sentences for the next person about those who were called before. */
export function calledBefore(people: Calls['people']): string[] {
  const reached = people.filter(({ at }) => at !== null).map(({ person }) => person);
  const lost = people.filter(({ at }) => at === null).map(({ person }) => person);
  return [
    ...(reached.length === 0 ? [] : [`${were(reached)} notified before you. Nobody has acknowledged.`]),
    ...(lost.length === 0 ? [] : [`No message reaches ${listed(lost, lost.length)}.`]),
  ];
}

/** `ben is next, at 03:09.` The time is that of UTC where `when` doesn't write it. */
export function nextWords(incident: Incident, when = (at: number): string => `at ${isoTime(at)}`): string | null {
  const next = callsOf(incident)?.next;
  if (!next) return null;
  const isOver = incident.acknowledged !== null || incident.resolved !== null;
  return isOver
    ? `${next.person} was next, ${when(next.at)}. Nobody there was woken.`
    : `${next.person} is next, ${when(next.at)}.`;
}

/** `ana was notified.` */
export function calledWords(incident: Incident): string | null {
  const reached = (callsOf(incident)?.people ?? []).filter(({ at }) => at !== null);
  return reached.length === 0 ? null : `${were(reached.map(({ person }) => person))} notified.`;
}
