// A step that can lock a client out is left to a guarded run, which checks the clients first.
// Where no run is possible, the printed commands check them.
import { someOf } from '../../../../common/text/some-of.ts';
import { type Lockout, lockoutBy, takesAway } from '../../actions/lockout.ts';
import { isAllowed, seenUser, userOf } from '../auth/acl-rules.ts';
import type { EndpointView } from '../define.ts';
import { isUnused, networkClients } from '../live/clients.ts';
import { isSentinel } from '../live/index.ts';
import { callsOf } from '../live/server.ts';
import { withClientCheck } from './client-check.ts';
import { type Action, changeOnTarget, fix, type Step, serverAt } from './steps.ts';

type Command = Extract<Step, { do: 'command' }>;

const isSaving = ({ words }: Command): boolean => /^(CONFIG REWRITE|ACL SAVE)$/.test(words.join(' '));

/** A fix may send its commands to another address of the server, such as its loopback. */
function serverOf({ server }: Command, servers: readonly EndpointView[]): EndpointView | undefined {
  if (servers.length === 1) return servers[0];
  return servers.find((at) => {
    const { host, port, path, container } = serverAt(at, 'admin');
    return (
      host === server.host && port === server.port && path === server.path && container?.name === server.container?.name
    );
  });
}

/** Nobody can log in as a user that is off, or doesn't exist. */
function isWithoutClients(at: EndpointView, user: string): boolean {
  const seen = user === userOf(at) ? seenUser(at) : null;
  if (seen !== null) return !seen.enabled;
  const { users, usersLeftOut = 0 } = at.get('acl') ?? {};
  if (users?.state !== 'ok') return false;
  const found = users.value.find(({ name }) => name === user);
  return found === undefined ? usersLeftOut === 0 : !found.enabled;
}

/** No client misses a command that its user may not run anyway, or that nobody has sent since the server started. */
function takesUnused(at: EndpointView, user: string, rule: string): boolean {
  const [command, acl] = [/^-(\w[\w|]*)$/.exec(rule)?.[1], at.get('acl')];
  if (command === undefined) return false;
  if (acl !== undefined && user === userOf(at) && isAllowed(acl, 'command', command) === false) return true;
  const hasSubcommands = Object.keys(at.value('info') ?? {}).some((field) => field.startsWith(`cmdstat_${command}|`));
  return callsOf(at, command) === 0 && !hasSubcommands;
}

function isHarmless(lockout: Lockout, at: EndpointView): boolean {
  if (isUnused(at)) return true;
  if (lockout.by === 'setting' || lockout.by === 'file') return false;
  if (isWithoutClients(at, lockout.user)) return true;
  return (
    lockout.by === 'rights' && lockout.rules.filter(takesAway).every((rule) => takesUnused(at, lockout.user, rule))
  );
}

/** A run has to log in, changes no Sentinel, loads no ACL file, and gives no password to the apps in Kubernetes. */
const canGuard = ({ by }: Lockout, at: EndpointView): boolean =>
  at.info('run_id') !== undefined && !isSentinel(at) && by !== 'file' && (by !== 'password' || !at.get('kubernetes'));

/** The steps that could lock a client out. `at` is undefined if their server is unknown. */
function lockoutsIn({ steps }: Action, servers: readonly EndpointView[]) {
  return steps.flatMap((step) => {
    const lockout = lockoutBy(step);
    if (lockout === null || step.do !== 'command') return [];
    const at = serverOf(step, servers);
    return at !== undefined && isHarmless(lockout, at) ? [] : [{ step, at, lockout }];
  });
}

/** For the steps that are left as commands. A server that the fix has just started must not stay half set up. */
function checkRemaining(action: Action, servers: readonly EndpointView[]): Action {
  const start = action.steps.findIndex((step) => step.do === 'wait');
  const left = lockoutsIn(action, servers).filter(({ step }) => start === -1 || action.steps.indexOf(step) < start);
  if (left.length === 0) return action;
  const isPassword = left.some(({ lockout }) => lockout.by === 'password');
  return withClientCheck(
    action,
    left.map(({ step }) => step),
    isPassword,
  );
}

/** Only its runbook is left, which also does what the other steps would. */
const leftToRunbook = ({ save: _, edits: __, undo: ___, ...action }: Action, runbook: string): Action => ({
  ...action,
  steps: [],
  runbook,
  locksOut: true,
});

function guardAction(action: Action, servers: readonly EndpointView[]): Action {
  const found = lockoutsIn(action, servers).flatMap(({ step, at, lockout }) =>
    at !== undefined && canGuard(lockout, at) ? { step, at, lockout } : [],
  );
  const [first] = found;
  if (first === undefined) return action;
  if (action.runbook !== null) return leftToRunbook(action, action.runbook);
  const isReplaced = (step: Step) => found.some((each) => each.step === step);
  const hasOthers = action.steps.some((step) => step.do === 'command' && !isSaving(step) && !isReplaced(step));
  if (found.some(({ lockout }) => lockout.by === 'password')) {
    // The later commands would need the password, which only the run knows.
    const title = hasOthers
      ? 'First give Redis and your app a password. Then run `rediscue diagnose` again for the next step'
      : action.title;
    return leftToRunbook({ ...action, title }, 'set-app-password');
  }
  const settings = new Set(
    found.flatMap(({ lockout }) => (lockout.by === 'setting' ? `${lockout.name}=${lockout.value}` : [])),
  );
  // Each run changes all servers of the group, and saves its change.
  const runs = [
    ...new Map(
      found.flatMap(({ at, lockout }) =>
        lockout.by === 'rights' ? [[lockout.user, changeOnTarget(at, 'acl', [lockout.user, ...lockout.rules])]] : [],
      ),
    ).values(),
    ...(settings.size > 0 ? [changeOnTarget(first.at, 'config', [...settings])] : []),
  ];
  const kept = action.steps.filter((step) => !isReplaced(step) && (hasOthers || step.do !== 'command'));
  // A run asks first, and would take the next pasted line for the answer.
  const chained = runs.map((step, index): Step => (index < runs.length - 1 ? { ...step, isNeeded: true } : step));
  return { ...action, steps: [...kept, ...chained] };
}

/** The hosts that this fix is known to lock out. A runbook that is made for that, as after an attack, has none. */
function lockedOutBy(action: Action, servers: readonly EndpointView[]): string[] {
  const closesByCommand = action.steps.map(lockoutBy).some((each) => each?.by === 'setting' && each.closesNetwork);
  const closes = action.closesNetwork || (closesByCommand && action.runbook === null);
  return closes ? [...new Set(servers.flatMap(networkClients))] : [];
}

/** A fix that its guard would refuse comes last, and has nothing to paste or to apply. */
export function guardLockouts(fixes: readonly Action[], servers: readonly EndpointView[]): Action[] {
  const all = fixes.map((action) => ({ action, hosts: lockedOutBy(action, servers) }));
  return [
    ...all
      .filter(({ hosts }) => hosts.length === 0)
      .map(({ action }) => checkRemaining(guardAction(action, servers), servers)),
    ...all
      .filter(({ hosts }) => hosts.length > 0)
      .map(({ hosts }) =>
        fix(`Check who connects from ${someOf(hosts)}. Then close the port to all machines that aren't yours`),
      ),
  ];
}
