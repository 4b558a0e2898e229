import type { AppLogEvent } from '../../../../facts/index.ts';
import { eventText, isOld } from '../app/health-checks.ts';
import { attemptsOf } from '../app/watched/attempts.ts';
import { refusalSeverity } from '../app/watched/tally.ts';
import type { CauseFinding, EndpointView } from '../define.ts';
import { edit, fix, keepingData } from '../fixes/index.ts';
import { hurt } from '../live/index.ts';
import { isAllowed, userOf } from './acl-rules.ts';

/** A command that the server refused to the application, by the application's own log or connections. */
export interface LoggedCommand {
  command: string;
  /** The log's words, and where they are. */
  text: string;
}

/** The logged reply for each case. It captures the command, and the user if one is named. */
const replies = {
  denied: /(?:\bUser (?<user>\S+)|this user) has no permissions to run the '(?<command>[^']+)' command/i,
  'unknown-command': /unknown command [`'"]?(?<command>[\w.|-]+)/i,
} as const satisfies Partial<Record<AppLogEvent['kind'], RegExp>>;

/** Many apps print nothing when a command is refused. */
const watchedIn = (at: EndpointView, kind: keyof typeof replies): LoggedCommand[] =>
  attemptsOf(at.target.project)
    .filter(({ target }) => at.isEntry && target?.name === at.target.name)
    .flatMap(({ faults, connection, observed }) =>
      faults.filter((each) => refusalSeverity(each, connection, observed) !== 'warning'),
    )
    .filter(({ error }) => error === (kind === 'denied' ? 'reply/noperm' : 'reply/unknown-command'))
    // The error of a script or a transaction may be about a command inside it.
    .flatMap(({ command, prefix }) =>
      command === null || /^(?:EVAL|FCALL|EXEC)/.test(command)
        ? []
        : [{ command: command.toLowerCase().replace(' ', '|'), text: `it got ${prefix}` }],
    );

function commandsIn(at: EndpointView, kind: keyof typeof replies): LoggedCommand[] {
  const logged = loggedIn(at, kind);
  const watched = new Map(watchedIn(at, kind).map((each) => [each.command, each]));
  for (const { command } of logged) watched.delete(command);
  return [...logged, ...watched.values()];
}

function loggedIn(at: EndpointView, kind: keyof typeof replies): LoggedCommand[] {
  const log = at.machine.get('appLog');
  if (log === undefined || !at.isEntry) return [];
  return log.events.flatMap((event) => {
    const { user = userOf(at), command } = replies[kind].exec(event.text)?.groups ?? {};
    const counts = event.kind === kind && !event.isOver && !isOld(event, at.nowMs) && user === userOf(at);
    return counts && command ? [{ command: command.toLowerCase(), text: eventText(log, event) }] : [];
  });
}

/** Commands that the log says were denied, unless the user may run them now. */
export const loggedDenials = (at: EndpointView): LoggedCommand[] =>
  commandsIn(at, 'denied').filter(({ command }) => {
    if (command === 'info' && at.value('info') !== undefined) return false;
    const acl = at.get('acl');
    return acl?.self.state === 'ok' ? isAllowed(acl, 'command', command) !== true : acl?.self.state === 'refused';
  });

/** `rename-command` has switched a command off, or given it another name, and the application uses it. */
export function renamedCommands(at: EndpointView): CauseFinding[] {
  const lines = (at.get('configFile')?.directives ?? []).filter(({ name }) => name === 'rename-command');
  return commandsIn(at, 'unknown-command').flatMap(({ command, text }) => {
    const line = lines.findLast(({ values }) => values[0]?.toLowerCase() === command);
    if (line === undefined) return [];
    const name = command.toUpperCase();
    const what = line.values[1] === '' ? 'turns it off' : 'gives it another name';
    return [
      {
        ...hurt(at, 'error'),
        which: command,
        summary: `The application uses ${name}, but \`rename-command\` ${what} on ${at.subject}: ${text}.`,
        evidence: ['appLog', 'configFile'],
        where: line.place,
        remedies: [
          keepingData(
            at,
            'restart',
            fix(`Remove the line \`rename-command ${line.values[0]}\`, and restart the server`, edit(line.place)),
          ),
          command === 'keys' && fix('Or use SCAN in the application: KEYS blocks the server while it runs'),
        ],
      },
    ];
  });
}
