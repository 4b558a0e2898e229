import { bindsLoopbackOnly } from '../../../../common/network/own-machine.ts';
import type { EndpointView } from '../define.ts';
import { directive, isDown, lastEvent } from '../live/server.ts';
import { waitingReplicas } from '../live/waiting-replicas.ts';
import { wouldIgnoreSnapshot } from './by-hand.ts';
import { ownUnit, runnerOf } from './runners/index.ts';

// The arguments of a server are gone when it stops. Its data folder and the project show some of them.

/** What a start needs besides the server's file, and what no argument can give it. */
interface HiddenStart {
  /** The default user gets the project's password, or a new one if the project has none for it. */
  password?: true;
  /** It logs in to its primary with that password, too. */
  masterauth?: true;
  /** The app's user is created. */
  user?: true;
  /** The append-only file is turned on once the newer snapshot is loaded. */
  log?: true;
}

const hasUser = (at: EndpointView, user: string): boolean =>
  at.get('configFile')?.directives.some(({ name, values }) => name === 'user' && values[0] === user) === true;

const isLocked = (at: EndpointView): boolean =>
  hasUser(at, 'default') ||
  at.get('configFile')?.directives.findLast(({ name }) => name === 'requirepass')?.secret?.set === true;

/** The file may leave the default user open, where an argument has locked it. */
export function mayLackLogin(at: EndpointView): boolean {
  const file = at.get('configFile');
  if (runnerOf(at).kind !== 'process' || !file?.readable || file.sentinel || directive(at, 'aclfile')) return false;
  // An included file that wasn't read may have the user, and a server doesn't start if it gets one twice.
  return !(directive(at, 'include') && file.problems.length > 0) && at.target.declared?.passwordFrom === undefined;
}

/** How the project's apps of this server log in. */
const loginsAt = (at: EndpointView) =>
  [at.target, ...at.target.project.targets].flatMap((each) =>
    each.declared && each.endpoint(at.subject) ? each.declared : [],
  );

const hasAppWithDefaultPassword = (at: EndpointView): boolean =>
  loginsAt(at).some(({ password, username }) => password.set && (username ?? 'default') === 'default');

/** Somebody logs in as the default user without a password. If another app has one, locking is the smaller risk. */
const wasOpen = (at: EndpointView): boolean =>
  at.get('auth')?.openWithoutLogin === true ||
  at.target.declared?.adminIsOpen === true ||
  (loginsAt(at).some((each) => !each.password.set && !each.isLoginUnknown) && !hasAppWithDefaultPassword(at));

/** The project has a password that the default user can get. Otherwise, the start makes one up. */
const hasDefaultPassword = (at: EndpointView): boolean =>
  at.target.declared?.adminGiven === true || hasAppWithDefaultPassword(at);

/** Its file lets in other machines without a password, and nothing shows whether an argument gave it one. */
export const mayStartOpen = (at: EndpointView): boolean =>
  mayLackLogin(at) &&
  !(isLocked(at) || wasOpen(at) || hiddenLogin(at).password || waitingReplicas(at).length > 0) &&
  directive(at, 'protected-mode') === 'no' &&
  !bindsLoopbackOnly(directive(at, 'bind'));

/** Only a run looks up the project's password for a typed address. */
export const mayNeedProjectLogin = (at: EndpointView): boolean => {
  const { sources = [], password, isLoginUnknown } = at.target.declared ?? {};
  const isTypedBare = sources[0]?.kind === 'argument' && !password?.set && !isLoginUnknown;
  return isTypedBare && isDown(at) && mayLackLogin(at) && !isLocked(at);
};

/** A replica that asks for a password shows that its primary had one. */
const lockedReplica = (at: EndpointView): string | undefined =>
  at.get('localReplicas')?.replicas.find(({ version }) => version === null)?.subject;

/** The replica that needs the password of the default user, if the project has only that of another user. */
export const replicaWithoutPassword = (at: EndpointView): string | undefined =>
  hiddenLogin(at).password && !hasDefaultPassword(at) ? lockedReplica(at) : undefined;

/** Null if the file and the arguments of `start` are enough. */
export function hiddenStart(at: EndpointView): HiddenStart | null {
  if (runnerOf(at).kind !== 'process') return null;
  const { hiddenLog, snapshot } = at.get('data') ?? {};
  // Beside a damaged snapshot, the append-only file may be the best copy.
  const isWhole = snapshot?.state === 'ok' || snapshot?.state === 'not-checked';
  const isLogBehind = hiddenLog === 'older' && isWhole;
  const hidden: HiddenStart = { ...hiddenLogin(at), ...(isLogBehind && { log: true }) };
  return Object.keys(hidden).length === 0 ? null : hidden;
}

function hiddenLogin(at: EndpointView): HiddenStart {
  if (!mayLackLogin(at)) return {};
  const { declared } = at.target;
  const lines = at.get('configFile')?.directives ?? [];
  const has = (...names: string[]): boolean => lines.some((each) => names.includes(each.name));
  const name = declared?.password.set ? (declared.username ?? 'default') : 'default';
  const lacksUser = name !== 'default' && !hasUser(at, name);
  // Passwords of other users protect nothing beside an open default user.
  const hasOtherLogin = lacksUser || lines.some(({ name, values }) => name === 'user' && !values.includes('nopass'));
  // A password that we make up would lock out a replica.
  const mayMakeUp = hasOtherLogin && waitingReplicas(at).length === 0;
  const hadPassword = hasDefaultPassword(at) || mayMakeUp || lockedReplica(at) !== undefined;
  const lacksPassword = !isLocked(at) && !wasOpen(at) && hadPassword;
  const lacksMasterauth = hasDefaultPassword(at) && has('replicaof', 'slaveof') && !has('masterauth', 'primaryauth');
  return {
    ...(lacksUser && { user: true }),
    ...(lacksPassword && { password: true }),
    ...(lacksPassword && lacksMasterauth && { masterauth: true }),
  };
}

/** The file that needs `appendonly yes` first, because a service takes no arguments from us. */
export function fileWithoutLog(at: EndpointView): string | undefined {
  const isService = ownUnit(at) !== undefined || ['homebrew', 'script'].includes(runnerOf(at).kind);
  return isService && at.get('data')?.hiddenLog === 'newest' ? at.get('configFile')?.file : undefined;
}

export const formerReplicaNote =
  'It was a replica before. If it is started with `--replicaof`, remove that: it would replace its data.';

/** For a plan: what the start adds to the file, and how to make that last. */
export function hiddenStartNotes(at: EndpointView): string[] {
  const config = at.get('configFile');
  if (config === undefined || !isDown(at) || runnerOf(at).kind !== 'process') return [];
  const { file, declaredPassword } = config;
  const { password, user, log } = hiddenStart(at) ?? {};
  const { username } = at.target.declared ?? {};
  const whose = hasDefaultPassword(at) ? "your project's" : "your project's or a new one";
  const hasLog = log || at.get('data')?.hiddenLog === 'newest';
  return [
    wouldIgnoreSnapshot(at) && `${at.subject} has \`appendonly\` on, and gets its snapshot as its append-only file.`,
    hasLog &&
      `${at.subject} used an append-only file, so this start turns it on. To make that last, add ` +
        `\`appendonly yes\` to ${file}.`,
    password &&
      `${file} sets no password, so the user default needs ${whose} until Redis restarts. To make that ` +
        'last, add `requirepass` there.',
    user &&
      `${file} doesn't have your app's user, so this start creates it until Redis restarts. Its old rights are ` +
        'unknown: it may use all keys, but no @dangerous command, such as KEYS. To give it its own rights, ' +
        `add a \`user ${username}\` line there.`,
    'Any other arguments that it had are unknown, such as `maxmemory` or `masterauth`. Its usual command sets them.',
    at.target.declared?.isLoginUnknown &&
      !password &&
      mayLackLogin(at) &&
      !isLocked(at) &&
      'It starts without a password, for this machine only. If it had one, set REDIS_PASSWORD to that first.',
    lastEvent(at, 'became-primary') && formerReplicaNote,
    declaredPassword?.is === 'other' &&
      `${declaredPassword.place.file} has another password than your app, which can't log in until they match.`,
  ].filter((note) => typeof note === 'string');
}
