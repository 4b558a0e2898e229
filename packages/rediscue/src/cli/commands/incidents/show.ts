import { clean, wrap } from '../../../common/text/layout.ts';
import { listed } from '../../../common/text/listed.ts';
import { showsValue } from '../../../common/text/shown-value.ts';
import { duration } from '../../../common/time/duration.ts';
import { dayAndTime } from '../../../common/time/local-time.ts';
import { endpointsOf } from '../../../diagnose/report/endpoint-facts.ts';
import { harmText } from '../../../diagnose/report/text/harm.ts';
import { verdictOf } from '../../../diagnose/report/verdict/index.ts';
import type { Unclear } from '../../../watch/agent/now.ts';
import type { Wrong } from '../../../watch/agent/status.ts';
import { unwatchedSentence } from '../../../watch/agent/unwatched.ts';
import type { Happenings } from '../../../watch/commands/what-happened.ts';
import { goneSince } from '../../../watch/incidents/current.ts';
import { type Step, stepText } from '../../../watch/incidents/step.ts';
import { waitingFor } from '../../../watch/incidents/waiting.ts';
import { acknowledgerOf } from '../../../watch/on-call/acknowledged.ts';
import { calledWords, nextWords } from '../../../watch/on-call/words.ts';
import type { Incident } from '../../../watch/store/tables/incidents.ts';

/** What is wrong now, with what to do. */
export function openText({ headline, since, step, incident }: Wrong, now: number, isWatching = true): string {
  const by = incident && acknowledgerOf(incident)?.name;
  const state = incident?.acknowledged == null ? '' : `, acknowledged${by ? ` by ${clean(by)}` : ''}`;
  const name = incident === null ? '' : `, incident ${incident.id}`;
  const { who } = (incident?.details ?? {}) as { who?: string };
  return [
    `✖ ${clean(headline)}`,
    ...(who === undefined ? [] : [`  ${clean(who)}`]),
    `  Since ${dayAndTime(since)} (${duration(now - since)})${name}${state}`,
    ...(incident === null ? [] : peopleText(incident, now, isWatching)),
    ...waitingText(incident),
    ...(step === null ? [] : stepLines(step, '  ')),
    '',
  ].join('\n');
}

function waitingText(incident: Incident | null): string[] {
  const names = incident === null ? [] : waitingFor(incident);
  return names.length === 0 ? [] : [`  Waiting: ${clean(listed(names, 6))}`];
}

/** Who was woken. While the agent is stopped, nobody is next. */
function peopleText(incident: Incident, now: number, isWatching: boolean): string[] {
  const isToday = (at: number) => dayAndTime(at).slice(0, 10) === dayAndTime(now).slice(0, 10);
  const time = (at: number) => (isToday(at) ? dayAndTime(at).slice(11) : dayAndTime(at));
  const known = calledWords(incident);
  const follower = isWatching && incident.acknowledged === null ? nextWords(incident, (at) => `at ${time(at)}`) : null;
  return known === null ? [] : [`  ${clean([known, follower ?? ''].join(' ').trim())}`];
}

/** Nothing is known to be wrong. */
export function calmText(isWatching: boolean, unclear: Unclear | null | undefined): string {
  if (!isWatching) return "? No alert was open when `rediscue watch` stopped. It isn't running now.\n";
  return unclear ? unclearText(unclear) : '✔ Nothing is wrong.\n';
}

export const unclearText = ({ sentence, why }: Unclear): string =>
  `? ${sentence.replace(/[^.?]$/, '$&.')}\n${why === null ? '' : `  ${clean(why)}\n`}`;

/** The servers that aren't probed, unless an alert already says so. */
export function unwatchedText(servers: readonly { instance: string; why: string }[], wrong: readonly Wrong[]): string {
  return [...Map.groupBy(servers, ({ why }) => why)]
    .filter(([why]) => !wrong.some(({ headline }) => showsValue(headline, why)))
    .map(([why, alike]) => `? ${clean(unwatchedSentence(alike))}: ${why}.\n`)
    .join('');
}

/** One line of the list. */
export function incidentLine(incident: Incident): string {
  const { id, opened, acknowledged, headline } = incident;
  const resolved = incident.resolved ?? goneSince(incident);
  const ongoing = acknowledged === null ? 'open' : 'acknowledged';
  const state = resolved === null ? ongoing : duration(resolved - opened);
  return `${id}  ${dayAndTime(opened)}  ${state.padEnd(12)}  ${resolved === null ? '✖' : '✔'} ${clean(headline)}\n`;
}

/** What the servers themselves remember. `report`: the check that asked them, if there was one. */
export function rememberedText({ document, report, incidents }: Happenings, width: number): string {
  const { harm = [], notChecked = [] } = document;
  const unread = [...Map.groupBy(notChecked, ({ why }) => why)].flatMap(([why, same]) =>
    wrap(clean(`Not checked: ${listed(same.map(({ what }) => what))} (${why.replace(/\.$/, '')}).`), width),
  );
  const lines = harmText(harm, width).slice(1);
  if (lines.length > 0) lines.unshift('What the servers remember:');
  if (incidents !== null || report === null) return [...lines, ...unread].map((line) => `${line}\n`).join('');
  const uptimes = report.targets
    .flatMap(({ name }) => endpointsOf(report, name))
    .flatMap((at) => at.number('uptime_in_seconds') ?? []);
  const start = uptimes.length === 0 ? '' : `, ${duration(Math.min(...uptimes) * 1000)} ago`;
  const nothing =
    unread.length > 0
      ? 'No harm was found in what could be read.'
      : 'The servers remember no refused commands, lost keys or stalls.';
  const paragraphs = [
    lines.length > 0 ? lines : [nothing],
    unread,
    report.status === 'healthy' ? [] : [`${verdictOf(report).sentence}. See why: rediscue diagnose`],
    wrap(
      `Counters begin at a server's last start${start}. \`rediscue watch\` records each incident with its time.`,
      width,
    ),
  ];
  return `${paragraphs.flatMap((each) => each.join('\n') || []).join('\n\n')}\n`;
}

/** A command that follows sentences gets a line of its own, to be copied. */
export function stepLines(step: Step, indent: string): string[] {
  const line = `Next step: ${clean(stepText(step) ?? '')}`;
  if (step.text === null || step.command === null) return [indent + line];
  const command = clean(step.command);
  return [...wrap(line.slice(0, -command.length).trim(), 80 - indent.length, indent), `${indent}  ${command}`];
}
