import type { StackEvent } from '../../stack/contract.ts';

/**
 * Events that a person wants to know of. The start of a stack is none, and neither is the end of a server where the
 * next event says what came of it.
 */
export function newsOf(events: readonly StackEvent[]): StackEvent[] {
  /** Members that have started since the supervisor did; null while its start isn't in view. */
  let started: Set<string | null> | null = null;
  const ended = new Set<string | null>();
  return events.filter(({ event, member }, index) => {
    const next = events[index + 1];
    switch (event) {
      case 'supervisor-started':
        started = new Set();
        return false;
      case 'started':
        started?.add(member);
        return ended.has(member);
      case 'primary-changed':
        // The first primary is chosen before it starts.
        return started === null || started.has(member);
      case 'ended':
        ended.add(member);
        return next?.event !== 'primary-changed' && !(next?.event === 'started' && next.member === member);
      default:
        return true;
    }
  });
}
