import { listed } from '../../common/text/listed.ts';
import { remindedNext } from '../incidents/index.ts';
import type { ChannelStatus } from '../notices/queue.ts';
import { acknowledgedWords, acknowledgerOf } from '../on-call/acknowledged.ts';
import { nextWords } from '../on-call/words.ts';
import type { TimelineEvent } from '../store/tables/events.ts';
import type { Incident } from '../store/tables/incidents.ts';

const iso = (at: number): string => new Date(at).toISOString();

/** Which channels were notified of an incident, and when the reminder follows. */
export function notifiedOf(
  incident: Incident,
  channels: readonly ChannelStatus[],
  events: readonly TimelineEvent[],
): string {
  const { acknowledged, wake } = incident;
  const { says } = acknowledgedWords(acknowledgerOf(incident));
  if (acknowledged !== null)
    return `${says} at ${iso(acknowledged)}. The incident closes by itself when the problem is over.`;
  if (channels.length === 0) return 'Nobody was notified: `watch.notify` in rediscue.yaml names no channel.';
  const sent = events.flatMap((event) => notifiedBy(event, incident.id) ?? []);
  const notified = new Set(sent.map(({ channel, person }) => person ?? channel));
  const failing = channels.find(
    ({ name, problem }) => problem !== null && !sent.some(({ channel }) => channel === name),
  );
  if (notified.size === 0)
    return failing ? `Nobody was notified: ${failing.name} fails (${failing.problem}).` : 'Nobody was notified yet.';
  const known = `${listed([...notified])} ${notified.size === 1 ? 'was' : 'were'} notified.`;
  const follower = nextWords(incident);
  if (follower !== null) return `${known} ${follower}`;
  const next = remindedNext(incident);
  if (next === null || wake !== 'page') return `${known} No reminder follows.`;
  return `${known} The reminder at ${iso(next)} goes out unless somebody acknowledges.`;
}

function notifiedBy({ kind, details }: TimelineEvent, id: string): { channel: string; person?: string } | null {
  const { incident, channel, person } = (details ?? {}) as Record<string, string | undefined>;
  if (kind !== 'notified' || incident !== id || channel === undefined) return null;
  return { channel, ...(person !== undefined && { person }) };
}
