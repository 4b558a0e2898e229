import { gotGoodReply } from '../../facts/apps/connection-state.ts';
import type { NotChecked } from '../../facts/index.ts';
import { type Attempt, attemptsOf } from './causes/app/watched/attempts.ts';
import type { ProjectView, TargetView } from './causes/view.ts';
import { answers } from './links/contact.ts';

export const attemptsAt = (project: ProjectView, target: string | null): Attempt[] =>
  attemptsOf(project).filter((attempt) => attempt.target !== undefined && attempt.target.name === target);

const isFaultless = ({ hasFailed }: Attempt): boolean => !hasFailed;
export const gotIn = (attempts: readonly Attempt[]): boolean =>
  attempts.every(isFaultless) && attempts.some(({ connection }) => gotGoodReply(connection));
/** Nothing shows with which password and certificates it connects. */
export const isOpaque = (attempts: readonly Attempt[]): boolean =>
  attempts.length > 0 &&
  attempts.every((each) => isFaultless(each) && !each.connection.hasSent && !each.trace?.isDeclared);

/** The check from here didn't get in, but that says nothing about the app. */
export function isOnlyClosedToUs(target: TargetView): boolean {
  const attempts = attemptsAt(target.project, target.name);
  return (gotIn(attempts) || isOpaque(attempts)) && !target.entries.some(answers);
}

export const closedToUs = ({ targets }: ProjectView): NotChecked[] =>
  targets.filter(isOnlyClosedToUs).map(({ name }) => ({
    what: `the server behind ${name}`,
    target: name,
    why: "Rediscue can't connect as your app does. If the app has its own CA, set REDIS_TLS_CA_FILE to it",
  }));
