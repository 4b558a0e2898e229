// A step that can lock a client out is left to a guarded run, which checks the clients first.
import { someOf } from '../../../../common/text/some-of.ts';
import { lockoutBy } from '../../actions/lockout.ts';
import type { EndpointView } from '../define.ts';
import { isUnused, networkClients } from '../live/clients.ts';
import { isSentinel } from '../live/index.ts';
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
  const { users, usersLeftOut = 0 } = at.get('acl') ?? {};
  if (users?.state !== 'ok') return false;
  const found = users.value.find(({ name }) => name === user);
  return found === undefined ? usersLeftOut === 0 : !found.enabled;
}

/** The steps that could lock a client out, and that a run can do instead. */
function lockoutsIn({ steps }: Action, servers: readonly EndpointView[]) {
  return steps.flatMap((step) => {
    const lockout = lockoutBy(step);
    const at = step.do === 'command' ? serverOf(step, servers) : undefined;
    if (lockout === null || at === undefined || isUnused(at)) return [];
    if (lockout.by !== 'setting' && isWithoutClients(at, lockout.user)) return [];
    // A run has to log in, changes no Sentinel, and gives no password to the apps of a Kubernetes cluster.
    const canRun =
      at.info('run_id') !== undefined && !isSentinel(at) && (lockout.by !== 'password' || !at.get('kubernetes'));
    return canRun ? [{ step, at, lockout }] : [];
  });
}

/** Only its runbook is left, which also does what the other steps would. */
const leftToRunbook = ({ save: _, edits: __, undo: ___, ...action }: Action, runbook: string): Action => ({
  ...action,
  steps: [],
  runbook,
  locksOut: true,
});

function guardAction(action: Action, servers: readonly EndpointView[]): Action {
  const found = lockoutsIn(action, servers);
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
    ...all.filter(({ hosts }) => hosts.length === 0).map(({ action }) => guardAction(action, servers)),
    ...all
      .filter(({ hosts }) => hosts.length > 0)
      .map(({ hosts }) =>
        fix(`Check who connects from ${someOf(hosts)}. Then close the port to all machines that aren't yours`),
      ),
  ];
}
