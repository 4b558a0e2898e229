import type { EndpointView } from '../define.ts';
import { readsNoFile, serverContainer } from '../live/containers.ts';
import { directive } from '../live/server.ts';
import { type Action, administer, fix, type Step, serverAt } from './steps.ts';

/** The running server keeps what it is set to: it has a configuration file that it can rewrite. Undefined: unknown. */
export function canRewrite(at: EndpointView): boolean | undefined {
  const file = at.info('config_file');
  const container = serverContainer(at);
  if (file === '' || (file === undefined && container !== undefined && readsNoFile(container))) return false;
  const found = at.get('configFile');
  if (found?.foundBy === 'info' || found?.foundBy === 'arguments')
    return found.writable === false || found.singleFileMount ? false : (found.writable ?? undefined);
  return undefined;
}

export const renderedIdent = 'rediscue-rendered';

/** A server of `rediscue render`, whose start script builds its configuration again and gives it this name. */
export const isRendered = (at: EndpointView): boolean => at.config('syslog-ident') === renderedIdent;

export const inRenderedStack = 'to `stack.directives` in rediscue.yaml, and render again';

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
