import { plural } from '../../common/text/layout.ts';
import { gotGoodReply, hasHiddenReplies, hasUnfinishedTests } from '../../facts/connection-state.ts';
import type { FactData } from '../../facts/index.ts';
import { isSerious, traitsOf } from '../judge/causes/traits.ts';
import type { Report, RootCause } from './contract.ts';
import { isSwitchedOff } from './declared-at.ts';
import { itemsOf } from './same-cause.ts';
import { byFix } from './same-fix.ts';
import { isOfAppContainer } from './text/container.ts';
import { isOnlySurveyed } from './text/running.ts';
import { observedIn } from './text/watched.ts';

/** The first line of a report, in the words of a colleague. */
export function verdictLine(report: Report): string {
  return (
    ofApp(report) ??
    ofContainer(report) ??
    ofLog(report) ??
    ofRunningApp(report) ??
    ofUnconnectedApp(report) ??
    (report.look === 'files' || isOnlyRead(report) ? ofFiles(report) : ofTargets(report))
  );
}

/** An app was watched, and neither worked nor failed. */
export const isAppUnknown = (report: Report): boolean =>
  report.status === 'unknown' && report.app === 'not-seen' && observedIn(report) !== undefined;

function ofApp(report: Report): string | null {
  const { app, status, rootCauses } = report;
  const observed = observedIn(report);
  if (observed === undefined) return null;
  const { connections, run } = observed;
  if (isAppUnknown(report)) {
    if (!connections.some(gotGoodReply))
      return connections.some((each) => hasHiddenReplies(each, observed))
        ? "Your app connected to Redis, but the replies can't be read"
        : "Your app wasn't seen to use Redis";
    return hasUnfinishedTests(run)
      ? "Your tests didn't finish, although Redis answered them"
      : 'Your app failed, although Redis answered it';
  }
  if (app === 'works' && status === 'healthy')
    return connections.every(({ commands }) => commands?.length === 0)
      ? 'Your app connected to Redis, but read and wrote nothing'
      : 'Your app works with Redis';
  if (app === 'works' && status !== 'unknown')
    return `Your app got good replies, but ${need(counts(report).reduce((a, b) => a + b))}`;
  if (app !== 'fails') return null;
  const fatal = rootCauses.filter(({ severity }) => severity === 'critical');
  if (status === 'down') return `Your app can't ${lostBy(fatal)} Redis`;
  return traitsOf(rootCauses[0]?.code).verdict ?? 'Your app gets errors when it uses Redis';
}

const ofRunningApp = ({ status, rootCauses: [worst] }: Report): string | null =>
  status === 'degraded' && worst?.code === 'app/running-with-other-settings'
    ? "Your running app can't log in to Redis"
    : null;

/** Redis works, but an app that logs errors has no connection to it. That earns no tick. */
export const hasDoubtfulApp = ({ status, rootCauses }: Report): boolean =>
  status === 'healthy' && rootCauses.some(({ code }) => code === 'app/not-connected');

function ofUnconnectedApp(report: Report): string | null {
  if (hasDoubtfulApp(report)) return "Redis is working, but your app isn't connected to it";
  const isWorst = report.status === 'degraded' && report.rootCauses[0]?.code === 'app/not-connected';
  const isFirst = report.running?.apps.find(({ keepsCrashing }) => keepsCrashing)?.restarts === 1;
  return isWorst ? `Your app ${isFirst ? 'has just crashed' : 'keeps crashing'}` : null;
}

function ofContainer(report: Report): string | null {
  const [worst] = report.rootCauses;
  if (worst === undefined || !isSerious(worst) || !isOfAppContainer(report, worst)) return null;
  return `Your app's container ${worst.code === 'container/restart-loop' ? 'keeps restarting' : "isn't running"}`;
}

/** An error in a log takes priority over the results of checks and files. */
function ofLog(report: Report): string | null {
  const { loggedError, status, rootCauses } = report;
  if (loggedError === undefined || status === 'healthy') return null;
  if (loggedError.by === 'server') return 'Redis has an error in its log';
  if (mayBeForeign(report)) return 'Your app logged an error, which may not be about Redis';
  if (status !== 'down') return 'Your app gets errors when it uses Redis';
  return isOnlyRead(report) || rootCauses[0]?.code.startsWith('app/') ? "Your app can't use Redis" : null;
}

/** Many programs have the log's error, and neither an address nor a check ties it to Redis. */
function mayBeForeign({ loggedError, rootCauses, evidence }: Report): boolean {
  const log = evidence.find(({ probe }) => probe === 'appLog')?.data as FactData<'appLog'> | undefined;
  const event = log?.events.find(
    ({ error, lastLine }) => error === loggedError?.error && lastLine === loggedError?.line,
  );
  const isOnlyLogged = rootCauses.filter(isSerious).every(({ code }) => code === 'app/logged-error');
  return isOnlyLogged && event?.isRedis === false && event.address === null && event.dependency === null;
}

const isExposure = ({ code }: { code: string }): boolean => traitsOf(code).effect === 'exposed';

/** Critical because of what happens to the data, or who can read it: the app itself can use Redis. */
const leavesRedisUsable = (cause: { code: string }): boolean =>
  isExposure(cause) || traitsOf(cause.code).effect === 'data-at-risk';

/** The verb for what the app can't do because of these causes. */
function lostBy(fatal: readonly RootCause[]): string {
  if (fatal.length === 0) return 'use';
  if (fatal.every(({ code }) => traitsOf(code).effect === 'writes-fail')) return 'write to';
  return fatal.every(({ code }) => code.startsWith('network/')) ? 'reach' : 'use';
}

const need = (count: number): string => `${plural(count, 'problem')} ${count === 1 ? 'needs' : 'need'} attention`;

function ofFiles(report: Report): string {
  if (report.status === 'unknown')
    return report.targets.length === 0
      ? 'No Redis found in these files'
      : 'No serious problem found, but some files were not read';
  if (report.status === 'healthy') return 'No serious problem found in these files';
  const [fatal, others] = counts(report);
  if (fatal === 0) return need(others);
  const several = fatal === 1 ? '' : ` (${plural(fatal, 'problem')})`;
  const more =
    others === 0 ? '' : `, and ${plural(others, 'more problem')} ${others === 1 ? 'needs' : 'need'} attention`;
  const isGuess = report.rootCauses.every(({ severity, basis }) => severity !== 'critical' || basis === 'inferred');
  return `Your app ${isGuess ? 'probably ' : ''}won't be able to use Redis${several}${more}`;
}

/** A client for this target was found in the code. */
const hasClient = ({ evidence }: Report, name: string): boolean =>
  evidence.some(
    ({ probe, target, data }) =>
      probe === 'consumers' &&
      target === name &&
      (data as Partial<FactData<'consumers'>> | null)?.consumers?.some(({ client }) => client),
  );

/** A server that can't be reached is reported once, although several targets may use it. */
function targetsHurtBy({ evidence, targets }: Report, { code, target, also = [] }: RootCause): string[] {
  if (target === null) return [];
  const serverOf = (name: string) => evidence.find((each) => each.probe === 'target' && each.target === name)?.subject;
  const server = traitsOf(code).hitsAllTargets ? serverOf(target) : undefined;
  return [
    target,
    ...also.flatMap((each) => each.target ?? []),
    ...targets.map(({ name }) => name).filter((name) => server !== undefined && serverOf(name) === server),
  ];
}

function ofTargets(report: Report): string {
  const { status, targets, rootCauses, findings } = report;
  const unread = report.isCutShort ? ', but not all files of this project were read' : '';
  const failing = (report.harm ?? []).filter(
    ({ kind, count, isOngoing }) => kind.startsWith('commands-') && count && isOngoing,
  );
  const errors = failing.length > 0 ? ', but some commands fail' : '';
  const [only] = targets;
  const count = targets.length;
  const off = targets.filter(({ name }) => isSwitchedOff(report, name)).length;
  const checked = targets.filter(({ name, looked }) => looked && !isSwitchedOff(report, name)).length;
  switch (status) {
    case 'unknown':
      if (only === undefined) return 'Redis could not be checked';
      if (checked > 0 && checked + off === count) return 'Not every Redis of your app could be checked';
      if (checked > 0) return `${count - checked - off} of ${count} Redis targets could not be checked`;
      return count === 1 ? `${only.name} could not be checked` : `None of the ${count} Redis targets could be checked`;
    case 'healthy':
      if (off > 0 && off === count) return 'Your app is configured to run without Redis';
      if (off > 0 && checked === 0)
        return (
          `${off} of ${count} Redis targets ${off === 1 ? 'is' : 'are'} switched off. ` +
          'The rest could not be checked'
        );
      if (checked === 0) return 'The provider reports that Redis is healthy. It was not checked from here';
      if (checked < count) {
        const rest = [
          ...(off > 0 ? ['are switched off'] : []),
          ...(checked + off < count ? ['could not be checked'] : []),
        ];
        return `Redis is working on ${checked} of ${count} targets. The rest ${rest.join(' or ')}`;
      }
      return `${count === 1 ? 'Redis is working' : `All ${count} Redis targets are working`}${unread || errors}`;
    case 'degraded': {
      const problems = need(counts(report)[1]);
      if (failing.some(({ kind }) => kind === 'commands-refused')) return `Redis refuses some commands. ${problems}`;
      return checked === count && count > 0 ? `Redis works, but ${problems}` : problems;
    }
    case 'down': {
      const fatal = rootCauses.filter(({ severity }) => severity === 'critical');
      // A symptom counts too: the cause of an outage may be one that often causes none.
      const critical = findings.filter(({ severity }) => severity === 'critical');
      if (fatal.length > 0 && critical.length > 0 && critical.every(leavesRedisUsable))
        return critical.every(isExposure) ? 'Your Redis has a critical security problem' : 'Your data is at risk';
      if (isOnlySurveyed(report) && report.app !== 'fails')
        return `Apps can't ${lostBy(fatal)} ${count === 1 ? 'this Redis' : 'all of these Redis servers'}`;
      const hurt = new Set(fatal.flatMap((root) => targetsHurtBy(report, root)));
      // The setting that a client misses is a target too, but the app doesn't use it beside the wrong one.
      const isMissed = fatal.some(({ code }) => code === 'app/wrong-variable');
      const used = isMissed ? targets.filter(({ name }) => hurt.has(name) || hasClient(report, name)).length : count;
      return (
        `Your app can't ${lostBy(fatal)} ` +
        `${used > 1 && hurt.size > 0 ? `${hurt.size} of ${used} Redis targets` : 'Redis'}`
      );
    }
  }
}

/** How many items keep the app from Redis, and how many others are serious. */
function counts(report: Report): [number, number] {
  const items = byFix(itemsOf(report, report.rootCauses.filter(isSerious)));
  const fatal = items.filter(({ root }) => root.severity === 'critical' && !leavesRedisUsable(root)).length;
  return [fatal, items.length - fatal];
}

/** No server was checked, and files alone show the worst cause. */
function isOnlyRead({ targets, rootCauses: [worst], evidence }: Report): boolean {
  const cited = evidence.filter(({ id }) => worst?.evidence.includes(id));
  return (
    worst !== undefined &&
    worst.severity !== 'warning' &&
    targets.every(({ looked }) => !looked) &&
    cited.every(({ probe }) => /^(?:objects|program|dangling)$/.test(probe))
  );
}
