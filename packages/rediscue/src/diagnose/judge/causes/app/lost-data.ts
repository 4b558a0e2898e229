// An error about a key that is missing follows from the kill, restart or flush that came before it.
import { minuteMs } from '../../../../common/duration.ts';
import { lowerFirst } from '../../../../common/text/letter-case.ts';
import type { CauseCode } from '../catalogue.ts';
import type { CauseFinding, EndpointView } from '../define.ts';
import { flushedKeys } from '../harm/keys.ts';
import { restart } from '../harm/lifecycle.ts';
import { serverOf } from './error-evidence.ts';
import type { LoggedError } from './error-kinds.ts';
import { isGiven } from './health-checks.ts';

/** Each of these is found only after a loss. */
const losses: readonly CauseCode[] = [
  'container/oom-killed',
  'container/restart-loop',
  'persistence/data-missing',
  'persistence/log-not-loaded',
  'process/crashed',
  'process/oom-killed',
  'process/restart-loop',
];

/** These only say what a restart does, so they explain nothing without one. */
const risks: readonly string[] = ['container/data-not-persisted', 'persistence/off'] satisfies CauseCode[];

/** The first use of a lost key may come some time after the loss. */
const soonMs = 10 * minuteMs;
/** Uptimes and many logs count whole seconds. */
const slackMs = 2000;

const isOfMissingKey = ({ row }: LoggedError): boolean => [...row.suspects.values()].includes('lost-data');

/** It happened before the first error: shortly before, or while the app was running. */
function cameBefore(ageSeconds: number | undefined, { event, writer }: LoggedError, at: EndpointView): boolean {
  const ms = at.nowMs - (ageSeconds ?? Number.NaN) * 1000;
  const firstMs = Date.parse(event.firstAt ?? event.at ?? '');
  const isClose = firstMs - ms < soonMs || ms > Date.parse(writer?.startedAt ?? '');
  return ms <= firstMs + slackMs && isClose;
}

/** The codes that may explain an error, with those that may have taken its key. */
export function withLosses(codes: readonly string[], error: LoggedError): string[] {
  if (!isOfMissingKey(error)) return [...codes];
  const at = serverOf(error);
  const isTimed = error.event.at !== null && !isGiven(error.log);
  const isRuledOut = at && isTimed && !cameBefore(at.infoNumber('uptime_in_seconds'), error, at);
  return [...codes, ...losses, ...risks].filter((code) => !(isRuledOut && risks.includes(code)));
}

/** The server's account has a loss that no cause explains. */
export function afterLoss(error: LoggedError): Partial<CauseFinding> | null {
  const at = isOfMissingKey(error) ? serverOf(error) : undefined;
  if (at === undefined) return null;
  const loss = [restart(at), ...flushedKeys(at)].find(
    (line) => line !== null && !line.isMinor && cameBefore(line.ageSeconds, error, at),
  );
  if (!loss) return null;
  return {
    summary: `${loss.summary} After that, your app got an error: ${lowerFirst(error.row.title)}.`,
    likely: false,
    remedies: loss.next,
  };
}
