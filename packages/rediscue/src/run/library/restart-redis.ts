import { isRediscueError } from '../../common/errors.ts';
import { againWithSudo, isRoot } from '../../common/os/root.ts';
import { differences, ownFile } from '../../diagnose/causes/config/own-file.ts';
import { containerSteps } from '../../diagnose/causes/fixes/containers.ts';
import { notesOnStart } from '../../diagnose/causes/fixes/full-replicas.ts';
import { formulaOf } from '../../diagnose/causes/fixes/homebrew.ts';
import { managerOf, ownUnit } from '../../diagnose/causes/fixes/manager.ts';
import { runsOnThisMac } from '../../diagnose/causes/fixes/on-mac.ts';
import { isOfStack, isOfStoppedStack } from '../../diagnose/causes/fixes/own-stack.ts';
import { runningContainer } from '../../diagnose/causes/live/containers.ts';
import { portOf } from '../../diagnose/causes/live/reach.ts';
import { directive, isDown } from '../../diagnose/causes/live/server.ts';
import { roleOf } from '../../diagnose/causes/live/topology.ts';
import { isReplayDenied } from '../../diagnose/causes/persistence/denied-replay.ts';
import { otherStart } from '../../diagnose/causes/persistence/next-start.ts';
import { intrudersPlace, wasFolderChanged } from '../../diagnose/causes/security/save-place.ts';
import type { EndpointView } from '../../diagnose/causes/view.ts';
import { shellLine } from '../../diagnose/fixes/shell.ts';
import { unitOfProcess } from '../../diagnose/probes/systemd/units.ts';
import { stackIn } from '../../stack/owner.ts';
import { runErrors } from '../errors.ts';
import { refuseSkippedLog } from '../guard/skipped-log.ts';
import { restartServer } from '../operations/processes/restart-server.ts';
import { defineRunbook, type Situation } from '../runbook.ts';
import { engineOf } from './engine-of.ts';
import { oneServer, stackFolder } from './one-server.ts';
import { startOf } from './start-of.ts';

/** Parameters of the runbooks that restart a server. */
export const restartWaivers = {
  'accept-data-loss': {
    what: 'yes: also if Redis evicts keys with the limit of its file, or saves over a copied snapshot.',
    example: 'yes',
  },
  'break-clients': { what: 'yes: also if its file has another password than your app.', example: 'yes' },
};

export const restartRedis = defineRunbook({
  name: 'restart-redis',
  what: 'Start or restart Redis without losing data',
  fits: ['process/not-running', 'process/crashed'],
  minutes: 5,
  owner: 'the maintainers of Rediscue',
  reviewed: '2026-12-21',
  parameters: {
    server: { what: 'The server. Default: the one with the problem.', example: '127.0.0.1:6379', isServer: true },
    ...restartWaivers,
  },
  plan: async (situation, { server, ...waived }) => {
    const stopped = situation.view.endpoints.find(isOfStoppedStack);
    const at = stopped ?? oneServer(situation, server, 'restart-redis');
    const { needsRoot, name } = managerOf(at);
    // polkit may let this user do it.
    const notes = needsRoot && !isRoot() ? [`Usually only root may start ${name}. ${againWithSudo}`] : [];
    if (!isDown(at))
      return { title: `Restart ${at.subject}`, operations: [await restartOf(at, situation, waived)], notes };
    const title = `Start ${stopped ? 'your stack' : at.subject}`;
    return { title, operations: [await startOf(at, situation)], notes: [...notes, ...notesOnStart(at)] };
  },
});

/** Restarts a server by whatever runs it. Throws `run/not-possible` if data could be lost. */
export async function restartOf(
  at: EndpointView,
  { project, tools }: Pick<Situation, 'project' | 'tools'>,
  waived: Readonly<Record<string, string>> = {},
) {
  const canLogIn = await tools.server(at.subject).then(
    () => true,
    (error: unknown) => {
      if (isRediscueError(error)) return false;
      throw error;
    },
  );
  if (!canLogIn) refuseForgetful(at);
  refuseOldRole(at, project);
  refuseOtherFiles(at);
  refuseDeniedReplay(at);
  const by = await runnerOf(at, project, tools);
  if (!canLogIn && by.kind === 'nobody') refuseOtherStart(at);
  const file = ownFile(at);
  const settings = file === null ? [] : differences(at, file);
  return restartServer({
    server: at.subject,
    canLogIn,
    file: at.info('config_file') || file?.file || null,
    settings: settings.map(({ name, live, file: wanted }) => ({ name, from: live, to: wanted })),
    ...(waived['accept-data-loss'] === 'yes' && { mayDelete: true }),
    ...(waived['break-clients'] === 'yes' && { mayLockOut: true }),
    by,
  });
}

/** If nobody can log in, nobody can make it save its data: then its file and options have to say that it does. */
function refuseForgetful(at: EndpointView): void {
  const file = at.get('configFile');
  const options = [runningContainer(at)?.command, at.get('process')?.arguments, ownUnit(at)?.command].flatMap(
    (words = []) => words.join(' ').toLowerCase().split(' --').slice(1),
  );
  const setting = (name: string) =>
    options
      .findLast((each) => each.split(' ')[0] === name)
      ?.slice(name.length)
      .trim() ?? directive(at, name);
  const points = setting('save');
  const hasPoints = points === undefined || !/^(""|'')?$/.test(points);
  const isSaved =
    setting('appendonly') === 'yes' || (hasPoints && !/nosave/i.test(setting('shutdown-on-sigterm') ?? ''));
  if (file?.readable && isSaved) return;
  throw runErrors.notPossible({
    why: `nobody can log in to ${at.subject}, and it may not save its data when it stops`,
    instead: 'Set REDIS_ADMIN_URL to the URL of an administrator.',
  });
}

/** If nobody can log in, its arguments are unknown, too: then its file has to have its password and its port. */
function refuseOtherStart(at: EndpointView): void {
  // What an included file says is not known here.
  const isWhole = directive(at, 'include') === undefined;
  const isLocked = isWhole && ['missing', 'rejected', 'withheld'].includes(at.get('auth')?.outcome ?? '');
  const hasPassword = ['requirepass', 'aclfile', 'user'].some((name) => directive(at, name) !== undefined);
  const port = portOf(at);
  const hasPort = !isWhole || [directive(at, 'port') ?? '6379', directive(at, 'tls-port')].includes(String(port));
  const isKnown = ownFile(at) !== null;
  if (isKnown && (hasPassword || !isLocked) && (hasPort || port === undefined)) return;
  const lacks = `its file doesn't have its ${hasPort ? 'password' : 'port'}`;
  throw runErrors.notPossible({
    why: `nobody can log in to ${at.subject}, and ${isKnown ? lacks : 'how it was started is not known'}`,
    instead: 'Set REDIS_ADMIN_URL to the URL of an administrator.',
  });
}

/** A primary whose file makes it a replica would replace its data with that of another server. */
function refuseOldRole(at: EndpointView, project: string): void {
  const source = directive(at, 'replicaof') ?? directive(at, 'slaveof');
  if (source === undefined || source.toLowerCase() === 'no one') return;
  if (ownFile(at) === null || roleOf(at) !== 'primary' || stackFolder(at, project) !== null) return;
  throw runErrors.notPossible({
    why: `${at.subject} is a primary now, but its file makes it a replica of ${source.replace(' ', ':')}`,
    instead: `Remove replicaof from ${at.get('configFile')?.file} first: a restart would replace its data.`,
  });
}

function refuseDeniedReplay(at: EndpointView): void {
  if (!isReplayDenied(at)) return;
  throw runErrors.notPossible({
    why: `a restart of ${at.subject} can lose what transactions and scripts wrote: its user default may not write`,
    instead: "Give it the rights first. It stays off: rediscue acl apply default '~*' '&*' +@all",
  });
}

/** A start finds its data where its file says. */
function refuseOtherFiles(at: EndpointView): void {
  const other = otherStart(at);
  if (other?.kind === 'log') refuseSkippedLog(at);
  if (other?.kind === 'files')
    throw runErrors.notPossible({
      why: `${other.file} sets \`${other.setting}\`, and the data of ${at.subject} is in ${other.live}`,
      instead: 'Change it back first, or stop the server and move its data: a restart would lose it.',
    });
  const isPlanted = Object.values(intrudersPlace(at)).some((each) => each !== null);
  if (!isPlanted && !wasFolderChanged(at)) return;
  throw runErrors.notPossible({
    why:
      `${at.subject} would save its data as ${at.config('dir')}/${at.config('dbfilename')}, ` +
      (isPlanted ? 'which an intruder may have chosen' : `but its file names ${at.get('data')?.configured}`),
    instead: 'Check it first: rediscue diagnose',
  });
}

type Runner = Parameters<typeof restartServer>[0]['by'];

/** What started the server, and will start it again. */
async function runnerOf(at: EndpointView, project: string, tools: Situation['tools']): Promise<Runner> {
  const process = at.get('process');
  const container = runningContainer(at);
  if (managerOf(at).kind === 'provider')
    throw runErrors.notPossible({
      why: `a provider runs ${at.subject}`,
      instead: "Restart it in the provider's console.",
    });
  if (container?.pod)
    throw runErrors.notPossible({
      why: `${at.subject} runs in Kubernetes`,
      instead: shellLine(containerSteps(at, container).start),
    });
  if (container) {
    const engine = await engineOf(container.id, container.name, tools.signal);
    return { kind: 'container', engine, id: container.id, name: container.name, startedAt: container.startedAt ?? '' };
  }
  if (!process?.isServer || process.startedAt === null || process.containerId !== null)
    throw runErrors.notPossible({
      why: `the process of ${at.subject} can't be seen from here`,
      instead: runsOnThisMac(at) ? restartOnMac(at) : 'Run this on its machine, as root.',
    });
  const { pid, startedAt } = process;
  const folder = stackFolder(at, project);
  const node = folder === null ? undefined : stackIn(folder)?.nodes.find(({ port }) => port === portOf(at));
  if (folder !== null && node) return { kind: 'stack', folder, node: node.name, pid, startedAt };
  // The diagnosis may not have had the time to ask.
  const unit = ownUnit(at) ?? (await unitOfProcess(pid, tools.signal))?.unit;
  return unit
    ? { kind: 'systemd', unit: unit.name, isUser: unit.isUser, pid, startedAt }
    : { kind: 'nobody', pid, startedAt };
}

/** On macOS, even root doesn't see how a process was started. */
function restartOnMac(at: EndpointView): string {
  const formula = formulaOf(at);
  const backUp = 'Back it up: rediscue backup create\n';
  if (formula !== null) return `${backUp}Then restart it: brew services restart ${formula}`;
  return isOfStack(at)
    ? 'Restart the stack: rediscue down && rediscue up'
    : `${backUp}Then stop it, and start it the way you did before.`;
}
