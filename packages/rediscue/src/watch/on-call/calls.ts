import type { Wake } from '../../diagnose/judge/causes/alerts/index.ts';

/** Whom an incident has called. It is kept with the incident. */
export interface Calls {
  /** How urgent it was for them. */
  wake: Wake;
  /** In the order in which they were called. `at`: when a message arrived; null while none has. */
  people: readonly { person: string; at: number | null }[];
  /** The next person to page, and when, unless the incident is acknowledged. */
  next: { person: string; at: number } | null;
}

/** How a person can be notified of an incident. */
export interface Contact {
  /** One of their channels takes such messages, and one of these works. */
  takes: boolean;
  works: boolean;
  /** A message waits for them, or was sent. */
  isKnown: boolean;
  /** When the first one arrived; null: none has. */
  reachedAt: number | null;
}

export interface Situation {
  at: number;
  wake: Wake;
  /** When it last became worse. */
  worse: number | null;
  isAcknowledged: boolean;
  /** The person on call when a message can go out, and then the escalation order. */
  order: readonly string[];
  /** A silence or the quiet hours hold messages back now. */
  isHeld: boolean;
  /** How long to wait for an answer before the next person is paged. No page goes out before `notBefore`. */
  afterMs: number;
  notBefore: number;
  contact(person: string): Contact;
}

/** The people called so far. A person is called when their name is added, and no longer once it is removed. */
export function callsAfter(before: Calls | null, situation: Situation): Calls {
  const { at, wake, worse, isAcknowledged, order, isHeld, afterMs, notBefore, contact } = situation;
  // If the person on call takes no tickets, the tickets aren't passed on.
  const [first] = order;
  const willing = first !== undefined && contact(first).takes ? order.filter((name) => contact(name).takes) : [];
  const known = before?.wake === wake ? before.people : [];
  const people = known.map((call) => (call.at === null ? { ...call, at: contact(call.person).reachedAt } : call));
  const isReached = people.some((call) => call.at !== null);
  const ofFirst = willing.slice(0, 1).map((person) => ({ person, at: null }));
  if (isHeld && !isAcknowledged) return { wake, people: isReached ? people : ofFirst, next: null };

  const isOlder = people.length > 0 && people.every((call) => call.at !== null && call.at < (worse ?? 0));
  const isNewWeek = isOlder && !people.some(({ person }) => person === first);
  if (isNewWeek || (people.length === 0 && !isAcknowledged)) people.push(...ofFirst);
  if (isAcknowledged) return { wake, people, next: before?.wake === wake ? before.next : null };

  const free = () => willing.find((name) => contact(name).works && !people.some(({ person }) => person === name));
  const due = () => Math.max((people.at(-1)?.at ?? Number.POSITIVE_INFINITY) + afterMs, notBefore);
  const isLost = () => people.at(-1)?.at === null && !contact(people.at(-1)?.person ?? '').works;
  const follower = free();
  if (follower !== undefined && (isLost() || (wake === 'page' && at >= due())))
    people.push({ person: follower, at: null });
  const next = wake === 'page' && Number.isFinite(due()) ? free() : undefined;
  return { wake, people, next: next === undefined ? null : { person: next, at: due() } };
}
