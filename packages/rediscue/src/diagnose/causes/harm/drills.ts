import { drillsAt } from '../../../facts/drills.ts';
import type { DrillTrace, ErrorCounts } from '../../../facts/harm.ts';
import type { EndpointView } from '../define.ts';
import { fix, run } from '../fixes/index.ts';
import { eventAge, lastEvent } from '../live/index.ts';
import type { HarmLine } from './line.ts';

const drillsOf = (at: EndpointView): DrillTrace[] => at.machine.get('history')?.drills ?? [];

/** Seconds since the server's start. Its log is more exact than its uptime. */
export function startAge(at: EndpointView): number | undefined {
  const ready = lastEvent(at, 'ready');
  return (ready && eventAge(at, ready)) ?? at.infoNumber('uptime_in_seconds');
}

/** Whether a drill did this to the server at that time. */
export const isByDrill = (at: EndpointView, effect: 'stopped' | 'promoted', ageSeconds: number | undefined): boolean =>
  ageSeconds !== undefined &&
  drillsAt(drillsOf(at), at.subject, at.nowMs - ageSeconds * 1000).some((drill) => drill[effect] === at.subject);

/** The drills that the server's counters include. */
export const drillsSinceStart = (at: EndpointView): DrillTrace[] =>
  drillsOf(at).filter(({ until }) => Date.parse(until) >= at.nowMs - (startAge(at) ?? 0) * 1000);

/** Its test clients write to every server, also to replicas. */
export const isDrillRunning = (at: EndpointView): boolean =>
  drillsAt(drillsOf(at), at.subject, at.nowMs).some(({ isRunning }) => isRunning);

/** The parts of a line about something that a drill was meant to do. */
export const asDrill = (summary: string): Pick<HarmLine, 'summary' | 'isMinor' | 'next'> => ({
  summary,
  isMinor: true,
  next: fix('See its result', run('rediscue', 'drill', 'history')),
});

/** The errors since the start, without those that the test clients of drills got. */
export function withoutDrills(at: EndpointView, counts: ErrorCounts): ErrorCounts {
  const codes = { ...counts.codes };
  let own = 0;
  for (const { refused } of drillsSinceStart(at).toReversed())
    for (const [code, count] of Object.entries(refused[at.subject] ?? {})) {
      const left = (codes[code] ?? 0) - count;
      // The counters were reset since.
      if (left < 0) continue;
      codes[code] = left;
      own += count;
    }
  const commands = counts.commands.map((each) =>
    each.command === 'SET' ? { ...each, refused: Math.max(0, each.refused - own) } : each,
  );
  return { ...counts, codes, commands };
}
