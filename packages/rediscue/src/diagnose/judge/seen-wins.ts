import { gotGoodReply } from '../../facts/connection-state.ts';
import type { NotChecked } from '../../facts/index.ts';
import { reportsRedisWorks } from './causes/app/health-checks.ts';
import { type Attempt, attemptsOf } from './causes/app/watched/attempts.ts';
import { answers } from './causes/declared/doubt.ts';
import { lostServer } from './causes/symptoms.ts';
import { traitsOf } from './causes/traits.ts';
import type { ProjectView, TargetView } from './causes/view.ts';
import { isExplainedBy } from './detect.ts';
import type { JudgedFinding } from './findings.ts';

const attemptsAt = (project: ProjectView, target: string | null): Attempt[] =>
  attemptsOf(project).filter((attempt) => attempt.target !== undefined && attempt.target.name === target);

const isFaultless = ({ hasFailed }: Attempt): boolean => !hasFailed;
const gotIn = (attempts: readonly Attempt[]): boolean =>
  attempts.every(isFaultless) && attempts.some(({ connection }) => gotGoodReply(connection));
const wasCutOff = (attempts: readonly Attempt[]): boolean =>
  attempts.some(({ connection }) => connection.losses?.some(({ isHealed }) => !isHealed));
/** Nothing shows with which password and certificates it connects. */
const isOpaque = (attempts: readonly Attempt[]): boolean =>
  attempts.length > 0 &&
  attempts.every((each) => isFaultless(each) && !each.connection.hasSent && !each.trace?.isDeclared);

const hasOnlyGreeted = (project: ProjectView, name: string | null): boolean =>
  attemptsOf(project).every(
    ({ connection, target }) => target?.name === name && connection.commands?.length === 0 && !connection.isSentinel,
  );

export const isOfWatchedApp = ({ found }: JudgedFinding): boolean => found.evidence.includes('observed');

/** A guess about a setting predicted what the app then ran into. */
const isConfirmedBy = ({ cause, target }: JudgedFinding, seen: JudgedFinding): boolean =>
  cause.code.startsWith('config/') &&
  seen.target === target &&
  !seen.found.isAppsOwn &&
  isExplainedBy(seen.cause.code, cause);

/** Observations of the app override guesses from its code, and checks that connect differently from the app. */
export function withoutContradicted(findings: readonly JudgedFinding[], project: ProjectView): JudgedFinding[] {
  const wasSeen = attemptsOf(project).length > 0;
  if (!wasSeen && !reportsRedisWorks(project)) return [...findings];
  const ofApp = findings.filter(isOfWatchedApp);
  return findings.flatMap((finding) => {
    const { cause, basis, severity, target, isEntry, isRead } = finding;
    const { isAboutUse, disprovedBy, needsAppsSettings, effect } = traitsOf(cause.code);
    if (basis === 'inferred' && isAboutUse) return ofApp.some((each) => isConfirmedBy(finding, each)) ? finding : [];
    if (!wasSeen || isOfWatchedApp(finding)) return finding;
    // The files may be about another way to run the app, such as in a container.
    if (isRead) return severity === 'critical' || severity === 'error' ? { ...finding, severity: 'warning' } : finding;
    if (!isEntry || severity !== 'critical') return finding;
    const attempts = attemptsAt(project, target);
    // Earlier replies say nothing about a server that has gone since.
    if (lostServer.some((code) => code === cause.code) && wasCutOff(attempts)) return finding;
    const isNamed = ofApp.some((each) => each.target === target && each.found.causedBy?.includes(cause.code));
    if (gotIn(attempts) && !isNamed && disprovedBy) {
      if (disprovedBy === 'reply' || !attempts.some(({ trace }) => trace?.isDeclared)) return [];
      if (hasOnlyGreeted(project, target)) return finding;
      // The app has only read so far.
      return effect === 'writes-fail' ? { ...finding, severity: 'warning' } : [];
    }
    return isOpaque(attempts) && needsAppsSettings ? [] : finding;
  });
}

/** The check from here didn't get in, but that says nothing about the app. */
export function isOnlyClosedToUs(target: TargetView): boolean {
  const attempts = attemptsAt(target.project, target.name);
  return (gotIn(attempts) || isOpaque(attempts)) && !target.entries.some(answers);
}

export const closedToUs = ({ targets }: ProjectView): NotChecked[] =>
  targets.filter(isOnlyClosedToUs).map(({ name }) => ({
    what: `the server behind ${name}`,
    why: "Rediscue can't connect as your app does. If the app has its own CA, set REDIS_TLS_CA_FILE to it",
  }));
