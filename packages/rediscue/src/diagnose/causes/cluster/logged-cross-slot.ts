import type { ObjectOf } from '../../../facts/index.ts';
import { eventPlaces, eventText } from '../app/looks.ts';
import { placeText } from '../declared/places.ts';
import { listed } from '../declared/server.ts';
import type { CauseFinding, EndpointView } from '../define.ts';
import { edit, fix } from '../fixes/index.ts';

/** Keys that begin differently and have no hash tag are in different slots. */
export const spansSlots = ({ data: { keys } }: ObjectOf<'transaction'>): boolean =>
  keys.length > 1 && !keys.some((key) => key.includes('{'));

/** The application's log has the error, and its code still has a transaction that leads to it. */
export function loggedCrossSlot(at: EndpointView): CauseFinding | null {
  const log = at.machine.get('appLog');
  const event = log?.events.find(({ kind, isOver }) => kind === 'cross-slot' && !isOver);
  const transactions = at.target.project.objects('transaction').filter(spansSlots);
  const [first] = transactions;
  if (!at.isEntry || !log || !event || !first) return null;
  const places = transactions.map(({ place }) => place);
  return {
    summary:
      `${at.subject} is a cluster, and refuses transactions with keys in different slots: ${eventText(log, event)}. ` +
      `The keys in ${listed(places.map(placeText))} have no hash tag in common.`,
    why: 'the keys of a transaction are in different slots',
    evidence: ['appLog', 'info', { probe: 'objects', subject: first.place.file }],
    where: [...places, ...eventPlaces(log, event)],
    remedies: fix(
      `Give the keys of a transaction (${first.name}) the same hash tag: a part in braces, such as \`{42}\``,
      places.map((place) => edit(place)),
    ),
  };
}
