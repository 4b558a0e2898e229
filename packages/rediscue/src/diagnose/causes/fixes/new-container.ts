import { keepsRestarting } from '../../../facts/app-container-state.ts';
import type { EndpointView } from '../define.ts';
import { answersRedis, runningContainer, secondsSince } from '../live/containers.ts';
import { isFileOf, unappliedPort } from '../network/unapplied-port.ts';
import { saveFault } from '../persistence/save-fault.ts';
import { isUpOf } from './reload-app.ts';
import { type Action, composeCall, run, type Step } from './steps.ts';

const youngSeconds = 15;

/** Whether this step lets compose replace the running container of this server. */
export function replacesRunning(step: Step, at: EndpointView): boolean {
  if (step.do !== 'run' || step.argv.includes('--no-recreate')) return false;
  const call = step.argv.slice(0, step.argv.indexOf('up')).join(' ');
  const container = runningContainer(at) ?? unappliedPort(at)?.container;
  // The runbook refuses a server that can't save. Its fix warns, and begins with a backup.
  if (container === undefined || saveFault(at) !== null) return false;
  // One that fails at each start runs for moments, and has nothing to save.
  const hasJustFailed = container.restartCount > 0 && (secondsSince(at, container.startedAt) ?? 0) < youngSeconds;
  if (!answersRedis(at) && (hasJustFailed || keepsRestarting(container, at.nowMs))) return false;
  return at.target.project.programs.some(
    (each) =>
      each.kind === 'redis' &&
      isUpOf(step, each) &&
      isFileOf(each, container) &&
      composeCall(each, step.argv[0]).join(' ') === call,
  );
}

export function recreating({ target, subject }: EndpointView, isLast = true): ReturnType<typeof run> {
  const isOnlyRedis = target.project.targets.every((other) => other.endpoint(subject) !== undefined);
  return run(
    ...['rediscue', 'run', 'recreate-container'],
    ...(target.endpoints.length > 1 ? [subject] : []),
    ...(isOnlyRedis ? [] : ['--target', target.name]),
    // A question would take the next pasted line for its answer.
    ...(isLast ? [] : ['--yes']),
  );
}

/** `compose up` loses what Redis doesn't save at its stop, and what is on no volume. The runbook keeps both. */
export function recreatingRedis(action: Action, servers: readonly EndpointView[]): Action {
  const steps = action.steps.map((step, index) => {
    const at = servers.find((each) => replacesRunning(step, each));
    return at === undefined ? step : recreating(at, index === action.steps.length - 1);
  });
  return { ...action, steps };
}
