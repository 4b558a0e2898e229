import { isRediscueError } from '../../common/errors/errors.ts';
import { againWithSudo, isRoot, usesSudo } from '../../common/os/root.ts';
import { shellLine } from '../../diagnose/judge/actions/shell.ts';
import { ownFile } from '../../diagnose/judge/causes/config/own-file.ts';
import { containerSteps } from '../../diagnose/judge/causes/fixes/containers.ts';
import { notesOnStart } from '../../diagnose/judge/causes/fixes/full-replicas.ts';
import { hiddenStartNotes } from '../../diagnose/judge/causes/fixes/hidden-start.ts';
import { formulaOf } from '../../diagnose/judge/causes/fixes/homebrew.ts';
import { runsOnThisMac } from '../../diagnose/judge/causes/fixes/on-mac.ts';
import { isOfStack, isOfStoppedStack } from '../../diagnose/judge/causes/fixes/own-stack.ts';
import { ownUnit, runnerOf } from '../../diagnose/judge/causes/fixes/runners/index.ts';
import { systemctl } from '../../diagnose/judge/causes/fixes/systemctl.ts';
import { runningContainer } from '../../diagnose/judge/causes/live/containers.ts';
import { keyCounts, roleOf } from '../../diagnose/judge/causes/live/index.ts';
import { portOf } from '../../diagnose/judge/causes/live/reach.ts';
import { isDown } from '../../diagnose/judge/causes/live/server.ts';
import type { EndpointView } from '../../diagnose/judge/causes/view.ts';
import { unitOfProcess } from '../../diagnose/sources/probes/systemd/units.ts';
import { stackIn } from '../../stack/owner.ts';
import { runErrors } from '../contract/errors.ts';
import { olderLogins } from '../guard/around-start/refused-clients.ts';
import { restartServer } from '../operations/processes/restart-server.ts';
import { oneServer, stackFolder } from '../plan/one-server.ts';
import { defineRunbook, type Situation } from '../plan/runbook.ts';
import { foresee } from '../restart/foreseen.ts';
import { linesAtStart } from '../restart/lines.ts';
import {
  refuseBusy,
  refuseDeniedReplay,
  refuseForgetful,
  refuseOldRole,
  refuseOtherFiles,
  refuseOtherStart,
  refuseUnreadable,
} from '../restart/refusals.ts';
import { mountOf } from '../runners/containers/carry-data.ts';
import { EngineClient } from '../runners/containers/engine-client.ts';
import { knownProcess } from '../runners/processes/same-process.ts';
import { readStart, restartByHand } from '../runners/processes/start-again.ts';
import { unlessAway } from '../servers/reading.ts';
import { engineOf } from './engine-of.ts';
import { startOf } from './start-of.ts';
import { refuseChangedPlace } from './steps/new-container.ts';
import { lostByRestart } from './steps/next-settings.ts';
import { dataToLoad } from './steps/stopped-server.ts';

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
    const { needsRoot, name } = runnerOf(at);
    // polkit may let this user do it.
    const needsSudo = Boolean(needsRoot) && !isRoot();
    const notes = needsSudo ? [`Usually only root may start ${name}. ${againWithSudo}`] : [];
    if (!isDown(at)) {
      const { tools, project, target } = situation;
      const operations = [await restartOf(at, situation, waived)];
      const older = tools.server(at.subject).then((running) => olderLogins(running, project, target));
      notes.push(...(await older.catch(unlessAway([], tools))));
      return { title: `Restart ${at.subject}`, operations, notes, needsSudo };
    }
    const title = `Start ${stopped ? 'your stack' : at.subject}`;
    return {
      title,
      operations: [await startOf(at, situation)],
      notes: [...notes, ...hiddenStartNotes(at), ...notesOnStart(at)],
      needsSudo,
      caveats: bootCaveats(at),
    };
  },
});

function bootCaveats(at: EndpointView): string[] {
  const unit = ownUnit(at);
  if (!unit?.isDisabled) return [];
  const enable = `${usesSudo() && !unit.isUser ? 'sudo ' : ''}${shellLine(systemctl(unit, 'enable', unit.name))}`;
  return [`${unit.name} doesn't start at boot. Enable it: ${enable}`];
}

/**
 * Restarts a server by whatever runs it. Throws `run/not-possible` if data could be lost. `keepsSettings`: the restart
 * isn't meant to undo a CONFIG SET.
 */
export async function restartOf(
  at: EndpointView,
  { project, tools }: Pick<Situation, 'project' | 'tools'>,
  waived: Readonly<Record<string, string>> = {},
  { keepsSettings = false } = {},
) {
  refuseBusy(at);
  const canLogIn = await tools.server(at.subject).then(
    () => true,
    (error: unknown) => {
      if (isRediscueError(error)) return false;
      throw error;
    },
  );
  if (!canLogIn) refuseForgetful(at);
  const by = await starterOf(at, project, tools);
  const lines = await linesAtStart(at, by, tools.signal);
  refuseDeniedReplay(at, lines);
  refuseOldRole(at, lines);
  refuseChangedPlace(at);
  refuseOtherFiles(at, lines);
  const server = canLogIn ? await tools.server(at.subject) : null;
  if (server !== null) await refuseUnreadable(at, server);
  if (!canLogIn && by.kind === 'nobody') refuseOtherStart(at);
  const file = at.info('config_file') || ownFile(at)?.file || null;
  // What can't be started again is refused by the plan, and not halfway.
  if (by.kind === 'nobody') await readStart(by.pid, file, server);
  const mayDelete = waived['accept-data-loss'] === 'yes';
  const startsEmpty = roleOf(at) === 'primary' && keyCounts(at)?.keys !== 0 && (await isInTmpfs(at, by, tools.signal));
  if (startsEmpty && !mayDelete)
    throw runErrors.notPossible({
      why: `${at.config('dir')} of ${at.subject} is a tmpfs, so it starts empty`,
      instead:
        'Move its data to a volume: rediscue run recreate-container\n' +
        'If you can lose the keys, add --set accept-data-loss=yes',
    });
  const foreseen = await foresee(at, server, by, lines, tools.signal);
  const kept = keepsSettings && canLogIn ? lostByRestart(at, foreseen) : [];
  return restartServer({
    server: at.subject,
    canLogIn,
    file,
    ...foreseen,
    ...(kept.length > 0 && { kept }),
    ...(!canLogIn && dataToLoad(at)),
    ...(startsEmpty && { startsEmpty }),
    ...(mayDelete && { mayDelete }),
    ...(waived['break-clients'] === 'yes' && { mayLockOut: true }),
    by,
  });
}

type Runner = Parameters<typeof restartServer>[0]['by'];

async function isInTmpfs(at: EndpointView, by: Runner, signal: AbortSignal): Promise<boolean> {
  const folder = at.config('dir');
  if (by.kind !== 'container' || folder === undefined) return false;
  const container = await (await EngineClient.open(by.engine, signal)).inspect(by.id);
  return container !== null && mountOf(container, folder)?.Type === 'tmpfs';
}

/** What started the server, and will start it again. */
async function starterOf(at: EndpointView, project: string, tools: Situation['tools']): Promise<Runner> {
  const process = at.get('process');
  const container = runningContainer(at);
  if (runnerOf(at).kind === 'provider')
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
  const known = knownProcess(process.pid, process.startedAt);
  const folder = stackFolder(at, project);
  const node = folder === null ? undefined : stackIn(folder)?.nodes.find(({ port }) => port === portOf(at));
  if (folder !== null && node) return { kind: 'stack', folder, node: node.name, ...known };
  // The diagnosis may not have had the time to ask.
  const unit = ownUnit(at) ?? (await unitOfProcess(known.pid, tools.signal))?.unit;
  return unit ? { kind: 'systemd', unit: unit.name, isUser: unit.isUser, ...known } : { kind: 'nobody', ...known };
}

/** On macOS, even root doesn't see how a process was started. */
function restartOnMac(at: EndpointView): string {
  const formula = formulaOf(at);
  const backUp = 'Back it up: rediscue backup create\n';
  if (formula !== null) return `${backUp}Then restart it: brew services restart ${formula}`;
  return isOfStack(at) ? 'Restart the stack: rediscue down && rediscue up' : restartByHand;
}
