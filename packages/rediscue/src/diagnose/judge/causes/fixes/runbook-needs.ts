import type { EndpointView } from '../define.ts';
import { serverContainer } from '../live/containers.ts';
import { isDown } from '../live/server.ts';
import { runnerOf } from './runners/index.ts';
import type { Action } from './steps.ts';

function seesFiles(at: EndpointView): boolean {
  const [data, { needsRoot, pathHere }] = [at.get('data'), runnerOf(at)];
  if (data?.inContainer) return false;
  // The folder of a stopped container is recorded as this machine names it.
  return data === undefined ? needsRoot : isDown(at) || pathHere(data.directory) !== null;
}

/** A repair asks the engine itself, also for files that were too large for the diagnosis. */
const reachesFiles = (at: EndpointView): boolean => serverContainer(at)?.pod === null || seesFiles(at);

function controlsServer(at: EndpointView): boolean {
  const { kind, start } = runnerOf(at);
  if (kind === 'pod') return false;
  return isDown(at)
    ? start.length > 0
    : kind === 'container' || kind === 'compose' || at.get('process')?.isServer === true;
}

/** The runbooks that need more than a connection. */
const needs = new Map([
  ['restart-redis', controlsServer],
  ['update-redis', controlsServer],
  ['free-disk-space', seesFiles],
  ['repair-log', reachesFiles],
  ['repair-snapshot', reachesFiles],
]);

/** Whether a runbook can run from here for one of these servers, if need be with sudo. */
export const canRun = (runbook: string, servers: readonly EndpointView[]): boolean =>
  servers.length === 0 || servers.some((at) => needs.get(runbook)?.(at) ?? true);

export const withPossibleRunbook = (action: Action, servers: readonly EndpointView[]): Action =>
  action.runbook === null || canRun(action.runbook, servers) ? action : { ...action, runbook: null };
