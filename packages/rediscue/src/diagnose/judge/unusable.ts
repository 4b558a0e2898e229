import type { NotChecked } from '../../facts/index.ts';
import { answers, doubtOf, doubtText } from './causes/declared/doubt.ts';
import type { EndpointView, ProjectView, TargetView } from './causes/view.ts';

/** Targets of which no address works, each with the stage that failed last. */
export function unusable(targets: readonly TargetView[]): NotChecked[] {
  return (
    targets
      .filter((target) => target.declared !== undefined && !isSwitchedOff(target))
      // Others report the targets that could not be checked.
      .filter((target) => wasLookedAt(target) && !target.entries.some(answers))
      .map((target) => ({
        what: `${target.name} does not work`,
        why: `no known cause fits. ${target.entries.map(lastStage).join('; ') || 'No server could be contacted'}`,
      }))
  );
}

/** Targets that failed here, and that the application may not use in this way. */
export const doubted = ({ targets }: ProjectView): NotChecked[] =>
  targets.filter(wasContacted).flatMap((target) => {
    const doubt = doubtOf(target);
    return doubt ? { what: `${target.name} as your app uses it`, why: doubtText(doubt) } : [];
  });

/** The application is configured to run without it. */
export const isSwitchedOff = ({ declared }: TargetView): boolean =>
  declared?.problems.some(({ kind }) => kind === 'disabled') ?? false;

/** It was typed, or could be checked as an application that uses it would reach it. */
export const wasLookedAt = (target: TargetView): boolean => wasContacted(target) && doubtOf(target) === null;

const wasContacted = ({ consumers, outside, entries, endpoints }: TargetView): boolean =>
  outside === null &&
  // A named server in a cluster that we may not reach.
  !(consumers.length === 0 && entries.length === 0 && endpoints.some((at) => at.get('appPods'))) &&
  !(entries.length > 0 && entries.every((at) => at.get('auth')?.outcome === 'withheld')) &&
  (consumers.length === 0 || consumers.some(({ looked }) => looked !== 'not' && looked !== 'absent'));

function lastStage(at: EndpointView): string {
  const speak = at.get('speak');
  const tls = at.get('tls');
  if (speak) return `${at.subject} answered ${speak.reply ? `"${speak.reply}"` : `(${speak.state})`}`;
  if (tls) return `The TLS handshake with ${at.subject}: ${tls.state}${tls.code ? ` (${tls.code})` : ''}`;
  const attempts = at
    .get('connect')
    ?.attempts.map(({ address, state }) => `${address} ${state}`)
    .join(', ');
  return attempts ? `Connecting to ${at.subject}: ${attempts}` : `${at.subject} was not reached`;
}
