import { accessPart } from '../../facts/diagnosis/not-checked.ts';
import type { NotChecked } from '../../facts/index.ts';
import type { EndpointView, ProjectView, TargetView } from './causes/view.ts';
import { answers, isSwitchedOff, wasContacted } from './links/contact.ts';
import { doubtOf, doubtText } from './links/doubt.ts';
import { linksOf } from './links/index.ts';

/** Targets of which no address works, each with the stage that failed last. */
export function unusable(targets: readonly TargetView[]): NotChecked[] {
  return (
    targets
      .filter((target) => target.declared !== undefined && !isSwitchedOff(target))
      // Others report the targets that could not be checked.
      .filter((target) => wasLookedAt(target) && (!target.entries.some(answers) || hasFailingLink(target)))
      .map((target) => ({
        ...accessPart(target.name, 'does not work'),
        why: `no known cause fits. ${target.entries.map(lastStage).join('; ') || 'No server could be contacted'}`,
      }))
  );
}

const hasFailingLink = ({ project, name }: TargetView): boolean =>
  linksOf(project).some(
    ({ target, state, witness, queue }) => target === name && !queue && state === 'fails' && witness !== 'app',
  );

/** Targets that failed here, and that the application may not use in this way. */
export const doubted = ({ targets }: ProjectView): NotChecked[] =>
  targets.filter(wasContacted).flatMap((target) => {
    const doubt = doubtOf(target);
    return doubt ? { ...accessPart(target.name, 'as your app uses it'), why: doubtText(doubt) } : [];
  });

/** It was typed, or could be checked as an application that uses it would reach it. */
export const wasLookedAt = (target: TargetView): boolean => wasContacted(target) && doubtOf(target) === null;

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
