import { isOwnMachine } from '../../../../common/network/own-machine.ts';
import { placeholderIn } from '../../../../common/secrets/placeholder.ts';
import { duration } from '../../../../common/time/duration.ts';
import { isTimeOut } from '../../../../facts/servers/time-out.ts';
import { askSentinel } from '../../../../redis/errors/table/server-log.ts';
import { hostAndPort } from '../../../../redis/errors/used-address.ts';
import { isSearched, usesOf } from '../../links/by-setting.ts';
import { declaredConnections, declaredServers } from '../declared/connections.ts';
import { hasUnknownNeighbours } from '../declared/neighbours.ts';
import { placeOf, placeText, sourceOfPart } from '../declared/places.ts';
import { type CauseFinding, defineCause, type ProjectView } from '../define.ts';
import { type Action, change, composeUp, fix, run } from '../fixes/index.ts';
import { startFailedService } from '../fixes/systemctl.ts';
import { hasNoReadyPod } from '../live/index.ts';
import { closedToService } from '../network/closed-socket.ts';
import { loadFault } from '../persistence/load-fault.ts';
import { timeOutSides } from '../symptoms.ts';
import { sidesLeft } from '../timeout/blame.ts';
import { isSerious } from '../traits.ts';
import { recurs } from './error-course.ts';
import { explainingCodes, isOfConnection, type LoggedError } from './error-kinds.ts';
import { explainError } from './explanation.ts';
import { eventPlaces, eventText, follow, isGiven, lineText, stateOf, usedEndpoints } from './health-checks.ts';
import { hostedErrors, hostedFinding } from './hosted-errors.ts';
import { localhostAtPlatform } from './localhost-at-platform.ts';
import { loggedErrors, namesOf, wentToDefaultBroker } from './logged-errors.ts';
import { difference, pingText, sentences } from './logged-words.ts';
import { afterLoss, withLosses } from './lost-data.ts';
import { checkInItsFolder, hasUnreadFolder } from './not-connected.ts';
import { inOtherEnvironment } from './other-environment.ts';
import { closedWhenIdle, intervalText, repeatedErrors } from './repeated-errors.ts';
import { pastState } from './server-since.ts';
import { isStillDenied } from './service-errors.ts';
import { compared } from './settings/compare.ts';
import { codesOfService } from './settings/of-services.ts';
import { startedTooEarly } from './started-too-early.ts';
import { besideTemplate } from './template-placeholder.ts';
import { unaskedPassword } from './unasked-password.ts';
import { attemptsFor } from './watched/attempts.ts';
import { ownReadTimeout } from './watched/read-timeout.ts';

/** The codes that explain this very error. Another fault of the same server is another thing. */
function causesOf({ row, event, address, targets, isOtherAddress }: LoggedError): string[] {
  if (isOtherAddress) return ['app/other-address'];
  if (address !== null && targets.length === 0)
    return placeholderIn(hostAndPort(address)?.host ?? '') === null ? [] : ['config/placeholder-value'];
  // A server that fails on its data answers LOADING for a moment at each start.
  const loadFaults = targets.flatMap(({ entries }) => entries).flatMap((at) => loadFault(at) ?? []);
  const unloadable = row.kind === 'loading' ? loadFaults.filter(({ isLive }) => !isLive).map(({ code }) => code) : [];
  // A Service has no way to a pod that isn't ready, but a forwarded port has.
  const isShut = targets.some(({ entries }) => entries.some(hasNoReadyPod));
  const sides = isTimeOut(event) || row.id === 'connection/connect-timeout' ? timeOutSides : [];
  return [
    ...explainingCodes(row),
    ...sides,
    ...unloadable,
    ...(isShut && isOfConnection(row) ? ['container/unhealthy'] : []),
  ];
}

const doubts = {
  'server-came-later': 'Redis started while this log was written, and the log goes on without the error.',
  'not-recent': 'It may be over, although no later line says so.',
  older: 'It may be over: it stops before a newer error begins.',
} as const;

/** A client that still fails logs it again within seconds, or with the next request. */
const shownAgeMs = 10_000;

function ageOf({ event }: LoggedError, { nowMs }: ProjectView): string | null {
  const ageMs = nowMs - Date.parse(event.at ?? '');
  return ageMs > shownAgeMs ? `It last happened ${duration(ageMs)} ago.` : null;
}

function warningOf({ log, event, row, doubt }: LoggedError): string {
  if (doubt === null) return `${row.title} (${lineText(log, event)}). ${row.meaning}`;
  if (doubt !== 'deployed') return `The log has ${eventText(log, event)}. ${doubts[doubt]}`;
  const deploy = event.deploy?.line ? `the deploy in line ${event.deploy.line}` : 'the last deploy';
  return `The error in ${lineText(log, event)} is from before ${deploy}. No later line shows whether Redis works.`;
}

/** The next step. It never suggests checking a server that was just checked. */
function nextStep({ row, log, event, address, targets, found, writer: app }: LoggedError): Action {
  if (app && hasUnreadFolder(app)) return checkInItsFolder(app);
  const named = hostAndPort(address ?? '');
  const scheme = event.usesTls ? 'rediss' : 'redis';
  const url = named === null ? `unix://${address}` : `${scheme}://${address}${named.port === null ? ':6379' : ''}`;
  if (row.check === askSentinel) return fix(row.check.what, run('rediscue', 'diagnose', 'redis://127.0.0.1:26379'));
  if (address !== null && targets.length === 0)
    return fix('Check that address where your app runs', run('rediscue', 'diagnose', url));
  if (row.origin === 'server-log')
    return fix("Check the server's files and settings on its machine", run('rediscue', 'diagnose'));
  if (targets.length === 0 && row.origin !== 'client' && !found?.unit)
    return fix("No Redis URL was found here. To check the server too, add its URL, or run this in your app's folder");
  if (found?.unit && !found.unit.hasFailed && row.kind === 'no-auth' && !(app && isSearched(app)))
    return fix(
      `Give the password to each client of ${found.unit.name}, and restart it. To find the client's line, run ` +
        "`rediscue diagnose --` with the app's start command, in its folder",
    );
  if (found?.unit)
    return fix(
      `Fix what applies, and restart ${found.unit.name}`,
      found.unit.hasFailed ? startFailedService(found.unit.name) : [],
    );
  return fix('Fix what applies, restart the app, and check its new log', (log.container ?? log.pod) && follow(log));
}

/** A compose service looks for Redis in its own container, and its project has no Redis. */
function localhostInService(
  { log, row, address, targets }: LoggedError,
  project: ProjectView,
): Partial<CauseFinding> | null {
  if (!log.container || row.kind !== 'refused' || !isOwnMachine(hostAndPort(address ?? '')?.host ?? '')) return null;
  const { program, target } =
    declaredConnections(project).find((one) => targets.includes(one.target) && one.program?.createdIn) ?? {};
  if (!program || !target || program.hostNetwork || hasUnknownNeighbours(program, project)) return null;
  const variable = sourceOfPart(target, 'host')?.name;
  if (!variable || declaredServers(project).some(({ group }) => group === program.group)) return null;
  return {
    summary: `\`${program.name}\` connects to ${address}, which is its own container. The project has no Redis.`,
    likely: false,
    remedies: [
      change(
        `To use the Redis of this machine, write the host \`host.docker.internal\` in ${variable}, and add ` +
          `\`extra_hosts: ["host.docker.internal:host-gateway"]\` to \`${program.name}\``,
        placeOf(target, 'host'),
        null,
        composeUp(program, program.createdIn),
      ),
      change(`Or add a Redis service, and write its name in ${variable}`, program.place),
    ],
  };
}

function deniedSocket(error: LoggedError): Partial<CauseFinding> | null {
  const at = error.targets[0]?.entries[0];
  return at && error.found && isStillDenied(error, error.found) ? closedToService(at, error.found) : null;
}

/** The app has crashed on a state of the server that is over. A log that was given may be about another server. */
function repairedSince(error: LoggedError, project: ProjectView): Partial<CauseFinding> | null {
  const { writer, log, found } = error;
  const past = writer?.state === 'crashed' && !isGiven(log) && !recurs(error, project) && pastState(error);
  if (!past) return null;
  const step = found?.unit?.hasFailed ? startFailedService(found.unit.name) : (log.container ?? log.pod) && follow(log);
  const title = "Start the app if it doesn't restart by itself, and check that the error has stopped";
  return { summary: past, where: [], likely: false, remedies: fix(title, step) };
}

function findingOf(error: LoggedError, project: ProjectView): CauseFinding {
  const { log, event, row, severity, address, looked, targets, isOtherAddress, doubt } = error;
  const [working] = targets.filter((target) => stateOf(target) === 'healthy');
  const declared = working ?? (address === null ? undefined : targets[0]);
  const failing = targets.filter((target) => stateOf(target) === 'failing');
  const written = (looked?.lines ?? []).map(({ place }) => place);
  const isServer = row.origin === 'server-log';
  const isPlain = doubt === null && !isServer && !isOtherAddress;
  const isLogin = row.class === 'login';
  // The settings of a server that we have found are its own, and not the app's.
  const [ofService] = error.writer ? usesOf(error.writer, project) : [];
  const ofTarget = declared && !declared.declared?.isSurveyed && placeOf(declared, isLogin ? 'password' : 'host');
  const setAt = isPlain && (ofService?.setting.place ?? ofTarget);
  const title = `${row.title}${address === null ? '' : ` (${address})`}`;
  const age = ageOf(error, project);
  const attempts = attemptsFor(error, project);
  const { evidence, likely, step } = explainError({ ...error, attempts, checked: project.targets });
  const restart = doubt === 'deployed' ? '' : 'restart it and ';
  return {
    which: namesOf(error),
    basis: 'seen',
    severity,
    summary: isSerious(error)
      ? sentences(
          `${title}.`,
          row.meaning,
          intervalText(event),
          !event.isRedis && !wentToDefaultBroker(error, project) && "The log doesn't say whether this is about Redis.",
          evidence ?? (isPlain && (targets.length === 0 ? pingText(error) : working && difference(error, working))),
          isPlain && targets.length === 0 && written[0] && `The address is in ${placeText(written[0])}.`,
          !evidence &&
            event.hasRecoveryLine &&
            'A later line says that Redis works, but the error came back after such a line before.',
          error.isUnconfirmed && age && `${age} To confirm it, repeat the request.`,
        )
      : sentences(warningOf(error), doubt === 'not-recent' && age, evidence),
    why: `the ${isServer ? 'server' : 'application'} logged ${eventText(log, event)}`,
    quote: event.text,
    evidence: [error.found ? 'foundLogs' : 'appLog', looked && 'loggedAddresses'],
    where: isSerious(error)
      ? [written, isLogin && setAt, event.source, !isLogin && setAt]
      : !error.found?.unit && eventPlaces(log, event),
    concerns: isOtherAddress ? [] : usedEndpoints(failing.length > 0 ? failing : targets),
    causedBy: [...withLosses(causesOf(error), error), ...codesOfService(error.writer?.name, project)],
    explainsNothing: !isSerious(error),
    likely: doubt === null && likely,
    remedies: isSerious(error)
      ? (step ?? nextStep(error))
      : fix(
          doubt === null
            ? (likely.find((each) => row.causes.includes(each)) ?? row.title)
            : `Repeat the request. If your app still fails, ${restart}check its new log`,
        ),
    ...(isSerious(error) &&
      (localhostAtPlatform(error) ??
        besideTemplate(log, `${title}.`) ??
        inOtherEnvironment(error) ??
        localhostInService(error, project) ??
        deniedSocket(error) ??
        afterLoss(error) ??
        repairedSince(error, project) ??
        (evidence ? null : (ownReadTimeout(error, project) ?? sidesLeft(error, project))) ??
        unaskedPassword(error) ??
        startedTooEarly(error) ??
        (evidence ? null : (compared(error, project) ?? closedWhenIdle(error, project))))),
  };
}

export default defineCause({
  code: 'app/logged-error',
  scope: 'project',
  title: 'The log shows an error of Redis',
  meaning:
    'What the application says counts more than a check from here. If Redis works from here, the application does ' +
    'something else: it runs in another place, or has other settings.',
  detection:
    'The log has an error from the table of errors, and no later line says that Redis works again. A log given with ' +
    '`--log` counts whatever its dates, unless its app runs here and is past the error. It is a warning if a ' +
    'later deploy has gone on without it. The logs of containers, ' +
    'pods, units and processes count since the app last started, and all by one rule. An error counts if the app ' +
    'died of it, or if it recurs during the check. It is over once the app has got past the same stage, or after 10 ' +
    'quiet minutes. Otherwise it counts while it is recent, and is a warning once the app or the server has ' +
    'changed. With `--cloud`, the log of the current revision counts, at Cloud Run and Railway. Errors of other ' +
    'services do not count. If another finding explains the error, that one is the root cause.',
  advice: 'Go through the likely causes in the report. Then restart the application, and check its new log.',
  explains: ['app/endpoint-failing', 'app/readiness-timeout'],
  detect: (project) => [
    ...loggedErrors(project).map((error) => findingOf(error, project)),
    ...repeatedErrors(project),
    ...hostedErrors(project).map(hostedFinding),
  ],
});
