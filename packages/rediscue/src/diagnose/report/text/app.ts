import { minuteMs } from '../../../common/duration.ts';
import { numberText } from '../../../common/number-text.ts';
import { clean, place, wrap } from '../../../common/text/layout.ts';
import type { FoundLogsFact } from '../../../facts/app.ts';
import { errorsIn } from '../../../facts/app-entry.ts';
import type { AppLogFact, HostedLogsFact } from '../../../facts/index.ts';
import { isAboutLog, runningAppPart } from '../../../facts/not-checked.ts';
import type { RunningAppsFact } from '../../../facts/running-apps.ts';
import type { Report, RootCause } from '../contract.ts';
import type { RenderOptions } from '../options.ts';
import { containerCommand, containersIn, missingContainers } from './container.ts';
import { sidesText } from './sides.ts';
import { observedIn } from './watched.ts';

/** The error that the report is about, as the log has it. */
export function loggedError({ loggedError: error }: Report, { width }: RenderOptions): string[] {
  if (error === undefined) return [];
  const { by, log, line, count, text } = error;
  const about = [
    ...(log === '-' ? [] : [log]),
    ...(line === null ? [] : [`line ${line}`]),
    ...(count > 1 ? [`${numberText(count)} times`] : []),
  ].join(', ');
  const head = `${by === 'app' ? 'Your app' : 'Redis'} logged${about === '' ? '' : ` (${clean(about)})`}:`;
  return [...wrap(head, width - 2, '  '), ...wrap(clean(text), width - 4, '    ')];
}

/** On the first screen, the two sides replace the guesses. */
export function sidesOrGuesses({ sides, likely = [] }: RootCause, { width, verbose }: RenderOptions): string[] {
  const columns = sides ? sidesText(sides, width) : [];
  if (likely.length === 0 || (sides && !verbose)) return columns;
  return [
    ...columns,
    '  Likely causes:',
    ...likely.flatMap((each) => wrap(clean(each), width - 4, '    ', '  - ')),
    '',
  ];
}

const noProof = "That doesn't prove that your app works.";

/** What the system shows of an app that already runs; null if none does. */
function runningApp({ evidence, notChecked }: Report): string | null {
  const fact = evidence.find(({ probe }) => probe === 'runningApps')?.data as RunningAppsFact | undefined;
  if (fact === undefined) return null;
  const app = fact.apps.find(({ connections }) => connections.length > 0) ?? fact.apps[0];
  const unread = notChecked.find(({ what }) => what === runningAppPart);
  if (app === undefined) return `The process was not checked: ${unread?.why}.`;
  const servers = [...new Set(app.connections.map(({ to }) => to))].slice(0, 3).join(', ');
  const seen = servers ? `and connects to ${servers}. ${noProof}` : 'but no TCP connection to Redis was seen.';
  return `${app.program} (PID ${app.pid}) is running, ${seen}`;
}

/** The app may be a service that fails right now, and says so where this user can't see it. */
export function closedJournal({ status, app, evidence }: Report, { again, width }: RenderOptions): string[] {
  const found = evidence.find(({ probe }) => probe === 'foundLogs')?.data as FoundLogsFact | undefined;
  if (status !== 'healthy' || app === 'works' || !found?.hasClosedJournal) return [];
  const text = 'If your app is a service, root can read its errors in the journal';
  return again
    ? [...wrap(`${text}:`, width - 2, '  '), `    sudo ${again}`]
    : wrap(`${text}: add sudo.`, width - 2, '  ');
}

const strangeMs = 10 * minuteMs;

/** An error that names Redis, and that the table of errors doesn't have. In a log that we found, only a recent one. */
function strangeError({ running, takenAt }: Report, log: AppLogFact | undefined) {
  const [given] = log?.unknown ?? [];
  if (log && given !== undefined) return { name: log.file === '-' ? 'The log' : log.file, text: given };
  const error = [...(log ? errorsIn(log) : []), ...(running?.apps ?? []).flatMap(({ errors }) => errors)].find(
    ({ error, namesRedis, at }) =>
      error === null && namesRedis && Date.parse(takenAt) - Date.parse(at ?? '') < strangeMs,
  );
  return error && { name: error.log.replace(/^the /, 'The '), text: error.text };
}

const maxServices = 3;

/** A search has found its settings, and has read its logs. */
const isService = (name: string | null, { running }: Report): boolean =>
  running?.apps.some((app) => app.name === name && app.uses.some(({ seenBy }) => seenBy === 'setting')) ?? false;

/** A green tick is about Redis. This says what it covers of the app. */
export function appNotSeen(report: Report, options: RenderOptions): string[] {
  const { width, startCommand } = options;
  const { status, look, app, evidence } = report;
  // Problems that stop no app don't explain why its container is missing.
  const works = status === 'healthy' || (status === 'degraded' && missingContainers(report, options).length > 0);
  if (!works || look !== 'live' || app === undefined || observedIn(report) !== undefined) return [];
  const text = (line: string) => wrap(clean(line), width - 2, '  ');
  if (report.links?.some(({ state, witness }) => state === 'works' && witness === 'app'))
    return text("Your app's health URL says that it can use Redis.");
  const log = evidence.find(({ probe }) => probe === 'appLog')?.data as AppLogFact | undefined;
  const hosted = evidence.find(({ probe }) => probe === 'hostedLogs')?.data as HostedLogsFact | undefined;
  if (hosted !== undefined) {
    const names = [...new Set(hosted.logs.map((each) => each.log.file))].join(', ');
    return text(
      hosted.logs.every((each) => each.log.lines === 0)
        ? `Your app itself was not checked: the log of ${names} has no recent lines.`
        : `The log of ${names} has no current failure of Redis that Rediscue knows. ${noProof}`,
    );
  }
  // No command of this machine starts an app in a cluster.
  if (log === undefined && evidence.some(({ probe }) => probe === 'appPods')) {
    const unread = report.notChecked.find(isAboutLog);
    return text(
      unread
        ? `Your app's log was not read, because ${unread.why}.`
        : 'Your app itself was not checked: no log of it was read.',
    );
  }
  const closer = containerCommand(report);
  if (report.rootCauses.some(({ code }) => code === 'app/not-connected'))
    return closer === null ? [] : [...text('To see what your app does:'), `    ${closer}`];
  const strange = strangeError(report, log);
  if (strange !== undefined)
    return [
      ...text(`Your app may fail all the same. ${strange.name} has an error that Rediscue doesn't know:`),
      ...wrap(clean(strange.text), width - 4, '    '),
    ];
  // The verdict has said what was seen of it.
  if (app === 'works') return [];
  const services = report.links?.filter(({ app: name, isOfProject }) => isOfProject && isService(name, report)) ?? [];
  // A setting that is in doubt has a warning of its own.
  if (log === undefined && services.length > 0)
    return services
      .filter(({ reason }) => reason !== 'doubt' && reason !== 'unused')
      .slice(0, maxServices)
      .flatMap(({ app: name, address, setting }) => {
        const where = setting?.place ? ` (${place(setting.place)})` : '';
        return text(`${name} is set to use ${address}${where}, but wasn't seen to run a command there.`);
      });
  if (log === undefined && containersIn(report)?.isNamed) return text('Your app itself was not checked.');
  const running = runningApp(report);
  const byLog = '    rediscue diagnose --log app.log';
  // A second copy of an app that runs would find its port taken.
  if (log === undefined && running !== null) return [...text(`${running} If it fails, add its log, such as:`), byLog];
  // `--env` goes with a log, but not with a command.
  if (log === undefined && options.environment !== undefined)
    return [...text('Your app itself was not checked. If it fails, add its log, such as:'), byLog];
  const command = closer ?? (startCommand && `rediscue diagnose -- ${startCommand}`);
  const how = command ? 'run it like this' : 'add `--` and its start command, or its log, such as';
  if (log === undefined)
    return [
      ...missingContainers(report, options),
      ...text(`Your app itself was not checked. If it fails, ${how}:`),
      command ? `    ${command}` : byLog,
    ];
  const name = log.file === '-' ? 'The log' : log.file;
  const other = log.from === 'argument' ? log.events.findLast(({ isRedis, isOver }) => !isRedis && !isOver) : undefined;
  if (other !== undefined)
    return [
      ...text(`Your app may fail all the same. ${name} has an error, but nothing in it points to Redis:`),
      ...wrap(clean(other.text), width - 4, '    '),
    ];
  if (log.lines === 0 && log.from === 'argument') return text(`Your app itself was not checked. ${name} is empty.`);
  const clear = `${name} has no current failure of Redis that Rediscue knows. ${noProof}`;
  return closer === null ? text(clear) : [...text(`${clear} To see what it does:`), `    ${closer}`];
}
