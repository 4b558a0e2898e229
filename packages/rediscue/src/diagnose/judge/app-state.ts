import type { LogEnvironments } from '../../facts/apps/app.ts';
import type { AppLogFact, NotChecked } from '../../facts/index.ts';
import { brief, isGiven, lineText, logOf } from './causes/app/health-checks.ts';
import { hostedErrors } from './causes/app/hosted-errors.ts';
import { loggedErrors } from './causes/app/logged-errors.ts';
import { attemptsOf, observedOf } from './causes/app/watched/attempts.ts';
import { otherFailure } from './causes/app/watched/tally.ts';
import { quoted } from './causes/live/index.ts';
import { lostServer } from './causes/symptoms.ts';
import { isSerious } from './causes/traits.ts';
import type { ProjectView } from './causes/view.ts';
import { isOfWatchedApp, type JudgedFinding } from './judged-finding.ts';
import { linksOf } from './links/index.ts';

/** Findings that the application's own URL, log or sockets show. `loggedErrors` has the rest. */
const symptoms: readonly string[] = [
  'app/endpoint-failing',
  'app/readiness-timeout',
  'app/pool-exhausted',
  'app/running-with-other-settings',
  'timeout/path',
];

interface AppState {
  app: 'works' | 'fails' | 'not-seen';
  loggedError?: {
    by: 'app' | 'server';
    error: string;
    text: string;
    log: string;
    line: number | null;
    count: number;
    environments?: LogEnvironments;
  };
}

/** The observed state of the application, and the error that a report begins with. */
export function appState(project: ProjectView, findings: readonly { finding: JudgedFinding }[]): AppState {
  const serious = findings.map(({ finding }) => finding).filter(isSerious);
  const has = (code: string) => serious.some(({ cause }) => cause.code === code);
  const errors = has('app/logged-error') ? [...loggedErrors(project), ...hostedErrors(project)].filter(isSerious) : [];
  const hasLostServer = serious.some(
    ({ cause, target, isEntry }) =>
      isEntry &&
      lostServer.some((code) => code === cause.code) &&
      attemptsOf(project).some((attempt) => attempt.target?.name === target),
  );
  // The links that show the app itself, and not only its settings or its server.
  const own = linksOf(project).filter(
    ({ witness, client, queue }) => witness === 'app' || client !== undefined || queue !== undefined,
  );
  const fails =
    hasLostServer || symptoms.some(has) || serious.some(isOfWatchedApp) || own.some(({ state }) => state === 'fails');
  const log = errors[0]?.log ?? logOf(project);
  const gaveUp = log?.events.findLast(
    ({ kind, isRedis, isOver }) => kind === 'readiness-timeout' && isRedis && !isOver,
  );
  const event = errors[0]?.event ?? (has('app/readiness-timeout') ? gaveUp : undefined);
  const works = own.some(({ state, isOfProject }) => state === 'works' && isOfProject);
  const isOpen = own.some(({ reason }) => reason === 'maybe-over' || reason === 'not-connected');
  const otherwise = works && !isOpen ? 'works' : 'not-seen';
  const app = fails ? 'fails' : otherwise;
  if (log === undefined || event?.error === undefined) return { app };
  const by = errors[0]?.row.origin === 'server-log' ? 'server' : 'app';
  const { error, text, lastLine: line, count } = event;
  const origin = log.environments && { environments: log.environments };
  return { app, loggedError: { by, error, text, log: event.file ?? log.file, line, count, ...origin } };
}

export function hasOtherFailure(project: ProjectView): boolean {
  const observed = observedOf(project);
  return observed !== undefined && otherFailure(observed) !== null;
}

/** An error that nothing ties to Redis may be why an app never got to it. An exception says more than a status. */
export function printedError({ events, unknown, otherException }: AppLogFact): string | undefined {
  const current = events.filter(({ isOver }) => !isOver);
  const error = unknown?.[0] ?? current.findLast(({ kind }) => kind !== 'http-5xx')?.text ?? otherException;
  const text = error ?? current.at(-1)?.text;
  return text && `It logged ${error === undefined ? 'a failed request' : 'an error'}: ${quoted(brief(text))}.`;
}

const emptyPipe = 'nothing came through the pipe. If its command is slow, add `--budget 60s`';

/** Notes on a given log's contents, or their absence, that no finding covers. */
export function unclearInLog(project: ProjectView): NotChecked[] {
  const log = logOf(project);
  if (log === undefined || !isGiven(log) || loggedErrors(project).some(isSerious)) return [];
  const isWatched = observedOf(project) !== undefined;
  const unnamed = isWatched ? "your app's output" : 'the log';
  const what = log.file === '-' ? unnamed : log.file;
  const note = (why: string, about = what): NotChecked => ({ what: about, why, sentence: why });
  const noteThat = (state: string): NotChecked => ({ what, why: `it ${state}`, sentence: `${what} ${state}` });
  if (log.lines === 0 && !isWatched) return [log.file === '-' ? note(emptyPipe) : noteThat('is empty')];
  const [unknown] = log.unknown ?? [];
  const other = log.events.findLast(({ isRedis, isOver }) => !isRedis && !isOver);
  if (unknown !== undefined) return [note(`Rediscue doesn't know this error: ${unknown}`)];
  if (other !== undefined)
    return [note(`this error doesn't seem to be about Redis: ${other.text}`, lineText(log, other))];
  return project.targets.length > 0 || isWatched || log.events.some(({ deploy, isRedis }) => deploy && isRedis)
    ? []
    : [noteThat('has no current failure of Redis, and no Redis URL was found to check')];
}
