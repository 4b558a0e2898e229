import {
  gotGoodReply,
  hasHiddenReplies,
  hasUnfinishedTests,
  isGreeting,
  isSetUpCommand,
} from '../../../facts/apps/connection-state.ts';
import type { Link } from '../../../facts/diagnosis/link.ts';
import type { FactData } from '../../../facts/index.ts';
import type { Report } from '../contract.ts';
import { endpointsOf } from '../endpoint-facts.ts';
import { strangeError } from '../links/unlinked.ts';
import { isOnlySurveyed } from '../text/running.ts';
import { observedIn } from '../text/watched.ts';
import { targetCounts } from './problems.ts';
import { linksIn, namesOf, type Said } from './said.ts';

/** An app was watched, and neither worked nor failed. */
export const isAppUnknown = (report: Report): boolean =>
  report.status === 'unknown' && report.app === 'not-seen' && observedIn(report) !== undefined;

function unprovenRun({ connections, run, ...rest }: FactData<'observed'>): string {
  if (connections.some(gotGoodReply))
    return hasUnfinishedTests(run)
      ? "Your tests didn't finish, although Redis answered them"
      : 'Your app failed, although Redis answered it';
  return connections.some((each) => hasHiddenReplies(each, { connections, run, ...rest }))
    ? "Your app connected to Redis, but the replies can't be read"
    : "Your app wasn't seen to use Redis";
}

/** The running apps that may use Redis in another way than the one that was checked. */
export const doubtedApps = (report: Report): Link[] =>
  linksIn(report, ({ isRunning, reason }) => isRunning && (reason === 'doubt' || reason === 'unused'));

/** Only our own check has failed, and the app may run somewhere else. */
export const outOfReach = (report: Report): Link[] => linksIn(report, ({ reason }) => reason === 'wrong-place');

export function nothingChecked(report: Report): Said | null {
  if (report.status !== 'unknown') return null;
  const observed = observedIn(report);
  if (observed && isAppUnknown(report)) return ['unknown', unprovenRun(observed)];
  const doubted = [...doubtedApps(report), ...linksIn(report, ({ reason }) => reason === 'maybe-over')];
  if (doubted.length > 0) return ['unknown', `Can't tell whether ${namesOf(doubted).who} can use Redis`];
  const { count, off, checked } = targetCounts(report);
  const [closed] = checked === 0 ? outOfReach(report) : [];
  if (closed)
    return [
      'unknown',
      `Redis can't be checked ${closed.address?.startsWith('/') ? 'as this user' : 'from this machine'}`,
    ];
  if (count === 0) return ['unknown', 'Redis could not be checked'];
  if (checked > 0 && checked + off === count) return ['unknown', 'Not every Redis of your app could be checked'];
  if (checked > 0) return ['unknown', `${count - checked - off} of ${count} Redis targets could not be checked`];
  const none = count === 1 ? `${report.targets[0]?.name} could not` : `None of the ${count} Redis targets could`;
  return ['unknown', `${none} be checked`];
}

/** It is known, and not only unseen: the server lists its clients, and none but ours has got past its set-up. */
function withoutUse(report: Report): Said | null {
  if (!isOnlySurveyed(report)) return null;
  const lists = report.targets.flatMap(({ name }) =>
    endpointsOf(report, name).map((at) => at.value('clients')?.groups),
  );
  if (lists.every((groups) => groups?.length === 0)) return ['unknown', 'Redis works, but no app is connected to it'];
  const haveAll = (fits: (last: { command: string }) => boolean) =>
    lists.every((groups) => groups?.every(({ lastCommands }) => lastCommands.length > 0 && lastCommands.every(fits)));
  if (haveAll(({ command }) => command === 'NULL'))
    return ['unknown', 'Redis works, but none of its clients has sent a command'];
  const areSetUp = haveAll(({ command }) => isGreeting(command) || isSetUpCommand(command));
  return areSetUp ? ['unknown', 'Redis works, but no client was seen to read or write'] : null;
}

/** The report quotes an error about Redis that nothing explains. */
function unexplainedError(report: Report): Said | null {
  const error = strangeError(report);
  if (!error?.namesRedis || error.isPast) return null;
  return ['unknown', `Redis works, but ${error.who} has logged an error about it`];
}

export function unseenApp(report: Report): Said | null {
  const [copying] = linksIn(report, ({ reason }) => reason === 'copying');
  if (copying) return ['unknown', `The replica ${copying.address} refuses reads until it has copied its data`];
  const using = new Set(
    linksIn(report, ({ state, witness }) => state === 'works' && witness !== 'probe').map(({ app }) => app),
  );
  // An app that is seen to work may have settings that it doesn't use.
  const isOpen = ({ app, reason }: Link) =>
    reason !== 'off' && !(using.has(app) && /doubt|not-checked|no-reply/.test(reason ?? ''));
  const unknown = linksIn(
    report,
    (each) => each.isRunning && each.isOfProject && each.state === 'unknown' && isOpen(each),
  );
  const [lead] = unknown;
  // An app that connects for each request is often between two.
  const isSet = linksIn(report, (each) => each.isRunning && each.isOfProject && each.state === 'works').length > 0;
  if (lead === undefined) return unexplainedError(report) ?? (isSet ? null : withoutUse(report));
  const { who, isOne } = namesOf(unknown.filter(({ reason }) => reason === lead.reason));
  const gaps: Partial<Record<Link['reason'] & string, string>> = {
    'not-connected': `${who} ${isOne ? "isn't" : "aren't"} connected to it`,
    'maybe-over': `nothing shows that the errors of ${who} are over`,
    'other-settings': `${who} ${isOne ? 'runs' : 'run'} with other settings`,
    unused: `not at ${lead.address}, which ${who} may need`,
    refusals: `it keeps refusing a client, which may be ${who}`,
  };
  const gap = gaps[lead.reason ?? 'not-checked'] ?? `${who} ${isOne ? "wasn't" : "weren't"} seen to use it`;
  return ['unknown', `Redis works, but ${gap}`];
}
