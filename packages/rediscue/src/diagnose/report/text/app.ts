import { clean, wrap } from '../../../common/text/layout.ts';
import { numberText } from '../../../common/text/number-text.ts';
import type { FoundLogsFact } from '../../../facts/apps/app.ts';
import type { Report, RootCause } from '../contract.ts';
import { isSilentOnApp, logIn, strangeError } from '../links/unlinked.ts';
import type { RenderOptions } from '../options.ts';
import { asSubject } from '../verdict/said.ts';
import { containerCommand, containersIn, missingContainer } from './container.ts';
import { sidesText } from './sides.ts';

const quotedBelow = (head: string, about: string[], text: string, width: number): string[] => [
  ...wrap(`${head}${about.length === 0 ? '' : ` (${clean(about.join(', '))})`}:`, width - 2, '  '),
  ...wrap(clean(text), width - 4, '    '),
];

/** The error that the report is about, as the log has it. */
export function loggedError({ loggedError: error }: Report, { width }: RenderOptions): string[] {
  if (error === undefined) return [];
  const { by, log, line, count, text } = error;
  const about = [
    ...(log === '-' ? [] : [log]),
    ...(line === null ? [] : [`line ${line}`]),
    ...(count > 1 ? [`${numberText(count)} times`] : []),
  ];
  return quotedBelow(`${by === 'app' ? 'Your app' : 'Redis'} logged`, about, text, width);
}

/** An error that decides nothing here, but may be what the reader is looking for. */
export function otherError(report: Report, { width }: RenderOptions): string[] {
  const error = strangeError(report);
  if (error === undefined) return [];
  const which = error.namesRedis ? "that Rediscue doesn't know" : "that doesn't point to Redis";
  const head = `${asSubject(clean(error.who))} logged an error ${which}`;
  return quotedBelow(head, error.log === '-' ? [] : [error.log], error.text, width);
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

/** The app may be a service that fails right now, and says so where this user can't see it. */
export function closedJournal({ status, app, evidence }: Report, { again, width }: RenderOptions): string[] {
  const found = evidence.find(({ probe }) => probe === 'foundLogs')?.data as FoundLogsFact | undefined;
  if (status !== 'healthy' || app === 'works' || !found?.hasClosedJournal) return [];
  const text = 'If your app is a service, root can read its errors in the journal';
  return again
    ? [...wrap(`${text}:`, width - 2, '  '), `    sudo ${again}`]
    : wrap(`${text}: add sudo.`, width - 2, '  ');
}

/** A search has found its settings, and has read its logs. */
const isService = (name: string | null, { running }: Report): boolean =>
  running?.apps.some((app) => app.name === name && app.uses.some(({ seenBy }) => seenBy === 'setting')) ?? false;

/** The command that shows more of an app that wasn't seen to work. */
export function closerLook(report: Report, { width, startCommand, environment }: RenderOptions): string[] {
  const { app, evidence, links = [], rootCauses } = report;
  const has = (name: string) => evidence.some(({ probe }) => probe === name);
  const offer = (words: string, command: string | null) =>
    command === null ? [] : [...wrap(`If your app fails, ${words}:`, width - 2, '  '), `    ${command}`];
  // No command of this machine starts an app at a platform or in a cluster.
  if (!isSilentOnApp(report) || has('hostedLogs') || (has('appPods') && !has('appLog'))) return [];
  const watch = (command: string | null) => offer('watch what it does', command);
  const ofContainer = containerCommand(report);
  if (rootCauses.some(({ code }) => code === 'app/not-connected')) return watch(ofContainer);
  if (app === 'works' || strangeError(report)) return [];
  if (logIn(report) !== undefined || links.some(({ witness }) => witness === 'app')) return watch(ofContainer);
  if (containersIn(report)?.isNamed || links.some((link) => link.isOfProject && isService(link.app, report))) return [];
  const addLog = offer('add its log, such as', 'rediscue diagnose --log app.log');
  // A second copy of an app that runs would find its port taken. `--env` goes with a log, but not with a command.
  if (has('runningApps') || environment !== undefined) return addLog;
  const command = ofContainer ?? (startCommand ? `rediscue diagnose -- ${startCommand}` : null);
  const missing = missingContainer(report);
  return [...(missing ? wrap(clean(missing), width - 2, '  ') : []), ...(command ? watch(command) : addLog)];
}
