// What is known of an app that has no link, beside a Redis that works.
import { clientHost } from '../../../common/network/address.ts';
import { minuteMs } from '../../../common/time/duration.ts';
import { errorsIn } from '../../../facts/apps/app-entry.ts';
import { isSetUpCommand } from '../../../facts/apps/connection-state.ts';
import type { RunningAppsFact } from '../../../facts/apps/running-apps.ts';
import type { AppError, SurveyedApp } from '../../../facts/apps/surveyed-app.ts';
import { runningAppPart } from '../../../facts/diagnosis/not-checked.ts';
import { yourApp } from '../../../facts/diagnosis/subjects.ts';
import type { AppLogFact, HostedLogsFact } from '../../../facts/index.ts';
import type { Report } from '../contract.ts';
import { containersIn, missingContainer } from '../text/container.ts';
import { observedIn } from '../text/watched.ts';
import type { LinkRow } from './row.ts';

const dataOf = ({ evidence }: Report, name: string): unknown => evidence.find(({ probe }) => probe === name)?.data;

export const logIn = (report: Report): AppLogFact | undefined => dataOf(report, 'appLog') as AppLogFact | undefined;

/** No finding says how the app is doing. Problems that stop no app don't explain why its container is missing. */
export const isSilentOnApp = (report: Report): boolean =>
  (report.status === 'healthy' || (report.status === 'degraded' && missingContainer(report) !== null)) &&
  report.look === 'live' &&
  report.app !== undefined &&
  observedIn(report) === undefined;

const strangeMs = 10 * minuteMs;

interface StrangeError extends Pick<AppError, 'log' | 'text' | 'namesRedis'> {
  /** The app that logged it, if that is known. */
  app?: SurveyedApp;
  /** That app, as people call it. */
  who: string;
  /** Redis has run a read or a write of that app since. */
  isPast?: boolean;
}

/** Redis counts whole seconds. */
const hasWorkedSince = ({ connections, network }: SurveyedApp, { at }: AppError, { links = [] }: Report): boolean =>
  links.some(
    ({ state, witness, client = '', command, commandAt }) =>
      state === 'works' &&
      witness === 'server' &&
      (connections?.some(({ from }) => from === client) || network.includes(clientHost(client))) &&
      !isSetUpCommand(command) &&
      Date.parse(commandAt ?? '') > Date.parse(at ?? '') + 1000,
  );

const nameOf = ({ name, isOfProject }: SurveyedApp, report: Report): string =>
  (isOfProject && containersIn(report)?.containers.find((each) => each.name === name)?.service) || name;

/** The recent ones that name Redis. One app's recovery says nothing about another, so those that last come first. */
function unknownErrors(report: Report): StrangeError[] {
  const counts = ({ error, namesRedis, at }: AppError) =>
    error === null && namesRedis && Date.parse(report.takenAt) - Date.parse(at ?? '') < strangeMs;
  const ofApps = (report.running?.apps ?? []).flatMap((app) =>
    app.errors
      .filter(counts)
      .map((error) => ({ ...error, app, who: nameOf(app, report), isPast: hasWorkedSince(app, error, report) })),
  );
  const log = logIn(report);
  const ofNobody = (log ? errorsIn(log) : [])
    .filter((error) => counts(error) && !ofApps.some((each) => each.log === error.log && each.text === error.text))
    .map((error) => ({ ...error, who: yourApp, isPast: false }));
  return [...ofNobody, ...ofApps].toSorted((a, b) => Number(a.isPast) - Number(b.isPast));
}

/** An error in the app's log that makes no link. In a log that we found, only a recent one that names Redis. */
export function strangeError(report: Report): StrangeError | undefined {
  const { rootCauses, links = [] } = report;
  const isHealthy = links.some(({ state, witness }) => state === 'works' && witness === 'app');
  if (!isSilentOnApp(report) || isHealthy || rootCauses.some(({ code }) => code === 'app/not-connected')) return;
  const log = logIn(report);
  const [given] = log?.unknown ?? [];
  const all = unknownErrors(report);
  if (log && given !== undefined) {
    const listed = all.some((each) => each.log === log.file && each.text === given);
    return listed ? all[0] : { log: log.file, text: given, namesRedis: true, who: yourApp };
  }
  if (all.length > 0 || log?.from !== 'argument' || report.app === 'works') return all[0];
  const other = log.events.findLast(({ isRedis, isOver }) => !isRedis && !isOver);
  return other && { log: log.file, text: other.text, namesRedis: false, who: yourApp };
}

type Cells = Pick<LinkRow, 'seen'> & Partial<LinkRow>;

function ofProcess({ apps }: RunningAppsFact, { notChecked }: Report): Cells {
  const app = apps.find(({ connections }) => connections.length > 0) ?? apps[0];
  if (app === undefined)
    return { seen: `not checked: ${notChecked.find(({ what }) => what === runningAppPart)?.why ?? 'no process'}` };
  const who = `${app.program} (PID ${app.pid})`;
  const address = app.connections[0]?.to;
  return address ? { who, address, seen: 'connected, but no command seen' } : { who, seen: 'no TCP connection seen' };
}

function ofLogs(logs: readonly AppLogFact[]): string {
  const names = [...new Set(logs.map(({ file }) => (file === '-' ? 'its log' : file)))].join(', ');
  if (logs.some(({ lines }) => lines > 0)) return `not seen: ${names} has no current Redis error that Rediscue knows`;
  return `not seen: ${names} ${logs[0]?.from === 'argument' ? 'is empty' : 'has no recent lines'}`;
}

function cellsOf(report: Report): Cells {
  const error = strangeError(report);
  if (error) return { who: error.who, seen: 'has logged an error' };
  const log = logIn(report);
  const logs = (dataOf(report, 'hostedLogs') as HostedLogsFact | undefined)?.logs.map((each) => each.log);
  if (logs?.length) return { seen: ofLogs(logs) };
  if (log) return { seen: ofLogs([log]) };
  if (dataOf(report, 'appPods') !== undefined) {
    const unread = report.notChecked.find(({ kind }) => kind === 'log' || kind === 'namespace-logs');
    return { seen: `not seen: its log was not read${unread ? `, because ${unread.why}` : ''}` };
  }
  const running = dataOf(report, 'runningApps') as RunningAppsFact | undefined;
  return running ? ofProcess(running, report) : { seen: 'not seen: only Redis was checked' };
}

/** A tick is about Redis then, and this row says so. */
export const unlinkedApp = (report: Report): LinkRow[] =>
  isSilentOnApp(report) ? [{ mark: 'unknown', who: yourApp, address: null, ...cellsOf(report) }] : [];
