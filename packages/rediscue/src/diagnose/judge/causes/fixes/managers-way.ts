import type { EndpointView } from '../define.ts';
import { serverContainer } from '../live/containers.ts';
import { isDown } from '../live/server.ts';
import { managerOf } from './manager.ts';
import { type Action, administer, type Step } from './steps.ts';

function seesFiles(at: EndpointView): boolean {
  const [data, { needsRoot, pathHere }] = [at.get('data'), managerOf(at)];
  if (data?.inContainer) return false;
  // The folder of a stopped container is recorded as this machine names it.
  return data === undefined ? needsRoot : isDown(at) || pathHere(data.directory) !== null;
}

/** A repair asks the engine itself, also for files that were too large for the diagnosis. */
const reachesFiles = (at: EndpointView): boolean => serverContainer(at)?.pod === null || seesFiles(at);

function controlsServer(at: EndpointView): boolean {
  const { kind, start } = managerOf(at);
  if (kind === 'pod') return false;
  return isDown(at) ? start.length > 0 : kind === 'container' || at.get('process')?.isServer === true;
}

/** The runbooks that need more than a connection. */
const needs = new Map([
  ['restart-redis', controlsServer],
  ['free-disk-space', seesFiles],
  ['repair-log', reachesFiles],
  ['repair-snapshot', reachesFiles],
]);

/** Whether a runbook can run from here for one of these servers, if need be with sudo. */
export const canRun = (runbook: string, servers: readonly EndpointView[]): boolean =>
  servers.length === 0 || servers.some((at) => needs.get(runbook)?.(at) ?? true);

/** A fix as it is done under whoever runs these servers. */
export function managersWay(action: Action, servers: readonly EndpointView[]): Action {
  const [only] = servers.length === 1 ? servers : [];
  return {
    ...action,
    runbook: action.runbook !== null && canRun(action.runbook, servers) ? action.runbook : null,
    steps: only
      ? action.steps.flatMap((step, index) => stopping(only, step, action.steps.slice(index + 1)))
      : action.steps,
  };
}

/**
 * launchd and systemd start a server again as soon as it exits. Steps that need it to stay down stop its service
 * instead of sending SHUTDOWN.
 */
function stopping(at: EndpointView, step: Step, later: readonly Step[]): Step[] {
  if (step.do !== 'command' || step.words[0] !== 'SHUTDOWN' || at.value('info') === undefined) return [step];
  const { kind, stop } = managerOf(at);
  if ((kind !== 'homebrew' && kind !== 'unit') || stop === null) return [step];
  const start = later.findIndex((each) => each.do === 'run' && each.argv[0] === stop.argv[0]);
  if (start === 0 || (start === -1 && kind === 'unit')) return [step];
  // The service is stopped with SIGTERM, at which the server saves a snapshot if it has save points.
  const before = { NOSAVE: ['CONFIG', 'SET', 'save', ''], SAVE: ['SAVE'] }[step.words[1] ?? ''];
  return [...(before === undefined ? [] : [administer(at, ...before)]), stop];
}
