import { clean } from '../../common/text/layout.ts';
import { upperFirst } from '../../common/text/letter-case.ts';
import { listed } from '../../common/text/listed.ts';
import { numberText } from '../../common/text/number-text.ts';
import { plural } from '../../common/text/plural.ts';
import { showsValue } from '../../common/text/shown-value.ts';
import { hourMs, minuteMs, weekMs } from '../../common/time/duration.ts';
import { alertRules } from '../../diagnose/judge/causes/alerts/index.ts';
import { isUnnamed } from '../clients/group.ts';
import { partsText } from '../events/lost-parts.ts';
import { lostPartsOf, outageMsOf, storyIn } from '../events/story.ts';
import { isHealed } from '../history/outages.ts';
import type { HistoryEntry } from '../incidents/details.ts';
import { isoTime } from '../notices/words.ts';
import { effectTexts } from '../overview/effects.ts';
import type { TimelineEvent } from '../store/tables/events.ts';
import type { Incident } from '../store/tables/incidents.ts';
import { eventWords } from '../timeline/event-words.ts';
import type { Section } from './contract.ts';
import { earlierAlerts, endOf, isOwn, type ReportInput } from './input.ts';
import { aside } from './markdown.ts';
import { lasted } from './times.ts';

/** The sections of the report, from the recorded data. Unknown things are left out, or called unknown. */
export function sectionsOf(known: ReportInput): Section[] {
  return [
    { title: 'What happened', lines: happened(known) },
    { title: 'Why', lines: isOwn(known.incident) ? [] : why(known) },
    { title: known.incident.resolved === null ? 'What was done' : 'What helped', lines: helped(known) },
    { title: 'What went badly', lines: wentBadly(known) },
  ].filter(({ lines }) => lines.length > 0);
}

/** `web couldn't reach Redis for 3 min 43 s` */
export function titleOf(known: ReportInput): string {
  const { incident, witnessed } = known;
  const who = whoOf(known);
  const best = witnessed?.cause && witnessed.cause !== incident.cause ? witnessed.summary : incident.headline;
  const headline = sentence(storyTextsOf(incident).happened ?? best).replace(/\.$/, '');
  if (who === null) return headline;
  const { opened, resolved } = incident;
  return resolved === null ? who : `${who} for ${lasted(outageMsOf(incident) ?? resolved - opened)}`;
}

/** `web (12 connections) and checkout couldn't write to Redis` */
function whoOf({ incident, witnessed }: ReportInput, hasNumbers = false): string | null {
  // A ticket is about a risk, and a story says itself who waited.
  if (incident.wake !== 'page' || (storyIn(incident)?.kind ?? 'blackout') !== 'blackout') return null;
  const hit = (witnessed?.affected ?? []).flatMap(({ name, effect, connections }) => {
    const past = effect && effectTexts[effect].past;
    const isOwnApp = effect === 'own-settings';
    const count = hasNumbers && connections !== null ? ` (${plural(connections, 'connection')})` : '';
    const text = `${isOwnApp ? 'this application' : nameOf(name)}${count}`;
    return past === null ? [] : [{ isNamed: !isUnnamed(name), isOwnApp, text, past }];
  });
  const alike = hit.filter(({ past }) => past === hit[0]?.past);
  const named = alike.filter(({ isNamed }) => isNamed);
  // A title leaves out clients without a name if others have one.
  const shown = named.length > 0 && !hasNumbers ? named : alike;
  const [first] = shown;
  if (first === undefined) return null;
  const who = listed([...new Set(shown.map(({ text }) => text))]);
  // A client's name keeps its case, also at the beginning of a sentence.
  return `${first.isNamed && !first.isOwnApp ? who : upperFirst(who)} ${first.past}`;
}

const nameOf = (name: string): string => (isUnnamed(name) ? 'a client without a name' : clean(name));

function happened(known: ReportInput): string[] {
  const { incident, numbers } = known;
  const { headline, details } = incident;
  const { symptom = null, history = [] } = (details ?? {}) as { symptom?: string | null; history?: HistoryEntry[] };
  const who = whoOf(known, true);
  // Use the first wording, because later ones may have other numbers.
  const noticed = sentence(storyTextsOf(incident).happened ?? history[0]?.says ?? symptom ?? headline);
  const lines = [...firstLines(who, spanOf(incident), noticed, outageMsOf(incident)), ...storyLines(incident)];
  if (numbers === null) return lines;
  const { probes, failedProbes, refused, rejectedConnections } = numbers;
  // Each diagnosis asks once without a password.
  const isAboutLogins = /^(?:auth|security)\//.test(incident.cause ?? '');
  const often = refused.filter(({ error, count }) => count >= minRefusals && (isAboutLogins || error !== 'NOAUTH'));
  const counts = [
    ...(failedProbes > 0 ? [`${numberText(failedProbes)} of ${plural(probes, 'probe')} failed`] : []),
    ...(often.length > 0
      ? [`Redis refused ${listed(often.map((each) => `${plural(each.count, 'command')} with ${each.error}`))}`]
      : []),
    ...(rejectedConnections > 0 ? [`Redis refused ${plural(rejectedConnections, 'connection')}`] : []),
  ];
  const isOurs = often.some(({ error }) => error === 'NOAUTH' || (error === 'WRONGPASS' && failedProbes > 0));
  if (isOurs) counts.push('Some of them came from `rediscue watch` itself');
  return counts.length === 0 ? lines : [...lines, `${counts.join('. ')}.`];
}

function spanOf({ opened, resolved }: Incident): string {
  if (resolved === null) return `since ${isoTime(opened)}`;
  if (resolved - opened < 1000) return `at ${isoTime(opened)}`;
  return `from ${isoTime(opened)} to ${isoTime(resolved)} (${lasted(resolved - opened)})`;
}

/** An incident may be open for longer than writes failed. */
function firstLines(who: string | null, span: string, noticed: string, outageMs: number | null): string[] {
  if (who === null) return [`${upperFirst(span)}: ${noticed}`];
  if (outageMs === null) return [`${who} ${span}.`, noticed];
  return [`${who} for ${lasted(outageMs)}. The incident was open ${span}.`, noticed];
}

/** The texts of an incident that is made of events. */
const storyTextsOf = ({ details }: Incident) =>
  (details ?? {}) as { happened?: string; why?: string | null; ended?: string | null };

function storyLines(incident: Incident): string[] {
  const story = storyIn(incident);
  const lost = lostPartsOf(story);
  if (lost.length > 0) return [`The lost data includes ${partsText(lost)}.`];
  if (story?.kind !== 'failover' || story.apps.length === 0) return [];
  const names = (all: readonly string[]) => listed([...new Set(all.map(nameOf))]);
  const followed = story.apps.filter((name) => !story.missing.includes(name));
  return [
    ...(followed.length > 0 ? [`Moved to ${story.successor}: ${names(followed)}.`] : []),
    ...(story.missing.length > 0 ? [`Not seen on ${story.successor}: ${names(story.missing)}.`] : []),
  ];
}

/** Diagnoses get a few refusals themselves. */
const minRefusals = 5;

function why(known: ReportInput): string[] {
  const { incident, witnessed } = known;
  if (storyIn(incident) !== null) return [...whyOfStory(known), ...beforeIt(known)];
  const places = (witnessed?.where ?? [])
    .filter((each) => !showsValue(witnessed?.summary ?? '', each))
    .slice(0, 3)
    .map((each) => `\`${each}\``);
  const at = places.length === 0 ? '' : ` See ${listed(places)}.`;
  const isKnown = witnessed !== null && witnessed.cause !== null;
  const lines = isKnown
    ? [
        `${sentence(witnessed.summary)}${at}`,
        ...(witnessed.evidence.length > 0
          ? [`Evidence: ${witnessed.evidence.map((each) => each.replace(/\.("?)$/, '$1')).join('; ')}.`]
          : []),
      ]
    : unexplained(incident);
  return [...lines, ...beforeIt(known)];
}

function whyOfStory({ incident, witnessed }: ReportInput): string[] {
  if (witnessed?.cause === 'latency/slow-command') return [sentence(witnessed.summary)];
  const story = storyIn(incident);
  const found = storyTextsOf(incident).why ?? (story?.kind === 'failover' ? story.finding?.summary : undefined);
  if (found) return [sentence(found)];
  const command = story?.kind === 'data-loss' && story.losses.find(({ by }) => by.startsWith('FLUSH'))?.by;
  return [command ? `A client sent ${command}.` : 'Why it happened is not known: no diagnosis found a cause for it.'];
}

const symptoms: ReadonlySet<string> = new Set(
  Object.values(alertRules)
    .flat()
    .flatMap(({ id, isSymptom }) => (isSymptom ? [id] : [])),
);

/** Without a diagnosis: an alert rule may name the cause itself, such as full memory. */
const unexplained = ({ rule, cause, headline }: Incident): string[] =>
  cause === null || symptoms.has(rule ?? '')
    ? ['The cause is not known: no diagnosis found one while it lasted.']
    : [sentence(headline)];

/** People and programs did this; the rest follows from a fault, or is the agent's own. */
const changes: ReadonlySet<TimelineEvent['kind']> = new Set([
  ...([
    'deployment',
    'change',
    'settings-changed',
    'users-changed',
    'application-changed',
    'run',
    'failover',
    'restart',
  ] as const),
  ...(['container-started', 'container-restarted'] as const),
]);
/** Changes that a diagnosis finds by comparison happened before it ran. */
const noticedLate: ReadonlySet<TimelineEvent['kind']> = new Set([
  ...(['settings-changed', 'users-changed', 'application-changed'] as const),
]);
const noticedMs = 90_000;
const maxChanges = 5;

/** Whether it may have led to the incident, and was not done about it. */
function isBefore({ kind, at }: TimelineEvent, incident: Incident): boolean {
  const { opened, details } = incident;
  // It was over at once. A later change belongs to the next trouble.
  if (isHealed(incident)) return at <= opened;
  if (at <= opened || !noticedLate.has(kind) || at > opened + noticedMs) return at <= opened;
  // The diagnosis that found the cause saw the old value: it was changed afterwards.
  const { history = [] } = (details ?? {}) as { history?: HistoryEntry[] };
  return !history.some((moment) => moment.kind === 'cause' && moment.at < at);
}

/** The changes that may have led to it, the oldest first. */
export const changesBefore = ({ incident, events }: Pick<ReportInput, 'incident' | 'events'>): TimelineEvent[] =>
  events
    .filter(({ at, kind }) => at > incident.opened - hourMs && changes.has(kind))
    .filter((event) => isBefore(event, incident))
    .toSorted((one, other) => one.at - other.at);

function beforeIt(known: ReportInput): string[] {
  const { opened } = known.incident;
  const lines = changesBefore(known)
    .slice(-maxChanges)
    .map((event) => {
      const before = opened - event.at < 500 ? 'Just before' : `${lasted(opened - event.at)} before`;
      const when = event.at > opened ? `Noticed ${lasted(event.at - opened)} after` : before;
      return `${when}: ${words(event)}`;
    });
  const started = known.events.find(({ kind, at }) => kind === 'agent-started' && at > opened - hourMs && at <= opened);
  if (started === undefined) return lines.length > 0 ? lines : ['No change was recorded in the hour before.'];
  const which = lines.length === 0 ? 'What' : 'What else';
  return [...lines, `${which} changed before ${isoTime(started.at)} is not known: \`rediscue watch\` started then.`];
}

function words(event: TimelineEvent): string {
  const { says, more } = eventWords(event);
  return more === null ? sentence(says) : `${clean(says).replace(/\.$/, '')} (${aside(clean(more))}).`;
}

/** A run is recorded when it has checked its result, which may be after the incident that it ended. */
function beganAt({ at, kind, details }: TimelineEvent): number {
  const { startedAt } = (details ?? {}) as { startedAt?: string };
  return kind === 'run' && startedAt !== undefined ? Date.parse(startedAt) : at;
}

/** Events during the incident that may have helped. */
function helped(known: ReportInput): string[] {
  const { incident, events } = known;
  const end = endOf(known);
  const near = events
    .filter(
      (event) =>
        (changes.has(event.kind) || event.kind === 'note') && !isBefore(event, incident) && event.at <= end + noticedMs,
    )
    .toSorted((one, other) => beganAt(one) - beganAt(other));
  const done = near.filter((event) => beganAt(event) <= end);
  const { ended } = storyTextsOf(incident);
  const lines = done.slice(0, 2 * maxChanges).map((event) => `${isoTime(beganAt(event))}: ${words(event)}`);
  if (ended) lines.push(`${isoTime(end)}: ${ended}`);
  if (lines.length > 0) return lines;
  if (near.some(({ kind }) => noticedLate.has(kind) || kind === 'run'))
    return ['Nothing that was recorded before it ended. The timeline has the changes that were noticed afterwards.'];
  return incident.resolved === null ? [] : ['Nothing that was recorded: it ended without a fix, restart or change.'];
}

/** How soon an outage should be acknowledged. */
const answerMs = 5 * minuteMs;

function wentBadly(known: ReportInput): string[] {
  const { incident, events, all, left, hasChannels } = known;
  const { id, opened, acknowledged, wake } = incident;
  const end = endOf(known);
  const [earlier] = earlierAlerts(known);
  const told = events.filter(
    ({ kind, details }) => kind === 'notified' && (details as { incident?: string } | null)?.incident === id,
  );
  const firstAt = Math.min(...told.map(({ at }) => at));
  const same = all.filter(
    (other) => other.id !== id && other.key === incident.key && opened - other.opened < weekMs && other.opened < opened,
  );
  const wasLate = wake === 'page' && (acknowledged ?? end) - opened > answerMs;
  const waited = lasted((acknowledged ?? end) - opened);
  return [
    ...(earlier === undefined
      ? []
      : [
          `${lasted(opened - earlier.opened)} before, an alert said: ${sentence(earlier.headline)} It ` +
            `woke nobody${earlier.acknowledged === null ? ', and nobody acknowledged it' : ''}.`,
        ]),
    ...(hasChannels || wake === 'log'
      ? []
      : ['Nobody got a message: `watch.notify` in rediscue.yaml names no channel.']),
    ...(told.length > 0 && firstAt - opened > minuteMs
      ? [`The first message arrived after ${lasted(firstAt - opened)}.`]
      : []),
    ...(hasChannels && wake === 'page' && told.length === 0 && end - opened > minuteMs
      ? ['No message about it arrived anywhere.']
      : []),
    ...(wasLate
      ? [acknowledged === null ? `Nobody acknowledged it in ${waited}.` : `It was acknowledged after ${waited}.`]
      : []),
    ...(same.length > 0 ? [`It happened ${plural(same.length + 1, 'time')} in 7 days.`] : []),
    ...events
      .filter((event) => event.kind === 'run' && isFailed(event) && event.at >= opened && event.at <= end)
      .map(words),
    ...left
      .filter(({ code }) => code.startsWith('backup/'))
      .slice(0, 1)
      .map(({ summary }) => sentence(summary)),
  ];
}

const isFailed = ({ details }: TimelineEvent): boolean =>
  (details as { outcome?: string } | null)?.outcome === 'stopped';

/** With its full stop. */
const sentence = (text: string): string => clean(text).replace(/[^.?!]$/, '$&.');
