import { serverKind } from '../../../../facts/server-kind.ts';
import { isOption, optionsPlace, optionsText } from '../declared/server.ts';
import type { EndpointView } from '../define.ts';
import { engine } from '../live/containers.ts';
import { hostOf } from '../live/reach.ts';
import { directive } from '../live/server.ts';
import { carriesData, lossBy } from './keep-data.ts';
import { type Action, administer, composeUp, declaredStart, edit, fix, type Step, serverAt } from './steps.ts';
import { continued } from './title.ts';
import { changeOptions } from './unit-option.ts';

/** The running server keeps what it is set to: it has a configuration file that it can rewrite. Undefined: unknown. */
export function canRewrite(at: EndpointView): boolean | undefined {
  const file = at.info('config_file');
  if (file === '') return false;
  const found = at.get('configFile');
  if (found?.foundBy === 'info' || found?.foundBy === 'arguments')
    return found.writable === false || found.singleFileMount ? false : (found.writable ?? undefined);
  return undefined;
}

/** A server of `rediscue render`, whose start script builds its configuration again and gives it this name. */
export const isRendered = (at: EndpointView): boolean => at.config('syslog-ident') === 'rediscue-rendered';

export const inRenderedStack = 'to `stack.directives` in rediscue.yaml, and render again';

interface Change {
  /** `Raise the memory limit`. */
  title: string;
  verify?: Step | string;
  runbook?: string | null;
  isConditional?: boolean;
}

/**
 * Changes settings of a server. First where they last: in the file that starts it, or in its own configuration. Then at
 * once, until the next start. Where a new container would lose data, the running server is changed and keeps running.
 */
export function changeSettings(at: EndpointView, settings: Readonly<Record<string, string>>, change: Change): Action[] {
  const { title, ...more } = change;
  const now = Object.entries(settings).map(([name, value]) => administer(at, 'CONFIG', 'SET', name, value));
  const lines = Object.entries(settings).map(([name, value]) => `${name} ${value === '' ? '""' : value}`);
  // There is no file or command line to add them to. `providersWay` turns the commands into the provider's.
  if (serverKind({ host: hostOf(at), info: { get: at.info } })?.service) return [fix(title, now, more)];
  const start = declaredStart(at);
  if (start !== null && start.runs !== 'host') {
    const place = optionsPlace(start) ?? start.image?.place ?? start.place;
    const restart = start.format === 'compose' ? [composeUp(start, engine(at))] : [];
    const options = lines.map((line) => `\`--${line}\``).join(' ');
    const isThere = Object.keys(settings).some((name) => isOption(start, name));
    const add = `${isThere ? `set ${options} in` : `add ${options} to`} ${optionsText(start)} of ${start.name}`;
    // A server that starts with a new append-only file is empty, whatever it has saved.
    const isNewLog = settings.appendonly === 'yes';
    const loss = !isNewLog && carriesData(at, restart) ? null : lossBy(at, 'new container', isNewLog);
    const warning = loss === null ? '' : `. Back up the data before you apply the file: a new container ${loss}`;
    if (isNewLog || loss !== null) return [fix(`${title}. Then ${add}${warning}`, [now, edit(place)], more)];
    // The runbook for a new container refuses a start that evicts keys, unless the running server does so too.
    const evicts = restart.length > 0 && (settings['maxmemory-policy'] ?? 'noeviction') !== 'noeviction';
    return [
      fix(continued(title, `: ${add}`), [edit(place), evicts && now, restart], more),
      fix(continued(title, ` now. This lasts until ${start.name} restarts`), now, { ...more, runbook: null }),
    ];
  }
  if (isRendered(at)) {
    const wanted = Object.entries(settings).map(([name, value]) => `\`${name}: ${value}\``);
    return [fix(`${title}. To keep it after a restart, add ${wanted.join(', ')} ${inRenderedStack}`, now, more)];
  }
  const inCommand = changeOptions(at, settings);
  // The runbook of a new append-only file guards the data. The others can't change a unit.
  if (inCommand.length > 0 && settings.appendonly === undefined)
    return [
      fix(
        `${title}. An option in the unit's command sets this, and wins over the configuration file`,
        [now, lines.length > 1 && keepSettings(at), inCommand],
        { ...more, runbook: null },
      ),
    ];
  if (canRewrite(at) === false) {
    const file = at.get('configFile');
    const line = file?.directives.findLast(({ name }) => settings[name] !== undefined)?.place;
    const where =
      file === undefined || at.info('config_file') === '' ? 'to the command that starts the server' : `to ${file.file}`;
    return [
      fix(
        `${title}. To keep it after a restart, add ${lines.map((each) => `\`${each}\``).join(', ')} ${where}`,
        [now, line && edit(line)],
        more,
      ),
    ];
  }
  return [fix(title, [now, administer(at, 'CONFIG', 'REWRITE')], more)];
}

const hasAclFile = (at: EndpointView): boolean => Boolean(at.config('aclfile') || directive(at, 'aclfile'));

/** Writes users where the server reads them when it starts: its ACL file, or its configuration file. */
export const keepUsers = (at: EndpointView): Step[] => {
  if (hasAclFile(at)) return [administer(at, 'ACL', 'SAVE')];
  return keepSettings(at);
};

/** Writes the settings and the role of a server into its configuration file, where it can. */
export const keepSettings = (at: EndpointView): Step[] =>
  canRewrite(at) === false ? [] : [administer(at, 'CONFIG', 'REWRITE')];

/** Logs in with the password that was just asked for: the one in REDISCLI_AUTH may no longer be valid. */
export const withNewPassword = (step: Step): Step =>
  step.do === 'command' ? { ...step, server: { ...step.server, password: { secret: 'NEW_PASSWORD' } } } : step;

/** Gives the server a password, which is asked for, and keeps it. */
export function setPassword(at: EndpointView): Step[] {
  const secret = { name: 'NEW_PASSWORD' };
  // With an ACL file, a server ignores `requirepass` when it starts.
  const keep = [...(hasAclFile(at) ? keepUsers(at) : []), ...keepSettings(at)];
  return [{ ...administer(at, 'CONFIG', 'SET', 'requirepass'), secret }, ...keep.map(withNewPassword)];
}

/** Changes the rules of a user, and keeps them. With `password` it is asked for, and replaces others. */
export const changeUser = (at: EndpointView, user: string, rules: readonly string[], password = false): Step[] => [
  {
    ...administer(at, 'ACL', 'SETUSER', user, ...rules, ...(password ? ['resetpass'] : [])),
    ...(password && { secret: { name: 'NEW_PASSWORD', prefix: '>' } }),
  },
  ...(password && user === (serverAt(at, 'admin').user ?? 'default')
    ? keepUsers(at).map(withNewPassword)
    : keepUsers(at)),
];

/**
 * Protects the other apps from one command. Null where the app has no user of its own: all of them would be refused.
 */
export const denyCommand = (at: EndpointView, user: string | null | undefined, command: string): Action | null =>
  !user || user === 'default'
    ? null
    : fix(
        `To protect the other apps now, deny ${command} to the user ${user}. Its apps then get errors for it`,
        changeUser(at, user, [`-${command.toLowerCase().replace(' ', '|')}`]),
        { runbook: 'deny-command', given: { command, user } },
      );

/** The wording for a new password in a fix's title. */
export const newPassword = 'a new random password (`openssl rand -hex 32`)';

/** Gives a user one more password: the old one stays valid. `rules` come before it. */
export const addPassword = (at: EndpointView, user: string, ...rules: string[]): Step[] => [
  { ...administer(at, 'ACL', 'SETUSER', user, ...rules), secret: { name: 'NEW_PASSWORD', prefix: '>' } },
  ...keepUsers(at),
];

/** Makes a server a replica. All that it holds is replaced. */
export function replicate(replica: EndpointView, primary: EndpointView): Step[] {
  const { host, port, password, container } = serverAt(primary);
  const masterauth = replica.value('config')?.secrets.masterauth;
  const login: Step[] =
    password === 'none' || masterauth?.set !== false
      ? []
      : [{ ...administer(replica, 'CONFIG', 'SET', 'masterauth'), secret: { name: 'PRIMARY_PASSWORD' } }];
  return [
    ...login,
    administer(replica, 'REPLICAOF', container?.name ?? primary.get('connect')?.used ?? host, String(port)),
    ...keepSettings(replica),
  ];
}
