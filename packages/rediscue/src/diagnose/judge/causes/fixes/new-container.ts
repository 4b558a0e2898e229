import { withoutPassword } from '../../../../common/secrets/without-password.ts';
import { keepsRestarting } from '../../../../facts/apps/app-container-state.ts';
import type { EndpointView } from '../define.ts';
import { answersRedis, type Container, runningContainer, secondsSince } from '../live/containers.ts';
import { isFileOf, unappliedPort } from '../network/unapplied-port.ts';
import { saveFault } from '../persistence/save-fault.ts';
import { isUpOf } from './reload-app.ts';
import { type Action, composeCall, run, type Step } from './steps.ts';

const youngSeconds = 15;

/** The engine keeps restarting it, or has just done so. */
export const isCrashing = (at: EndpointView, container: Container): boolean =>
  (container.restartCount > 0 && (secondsSince(at, container.startedAt) ?? 0) < youngSeconds) ||
  keepsRestarting(container, at.nowMs);

/** Whether this step lets compose replace the running container of this server. */
export function replacesRunning(step: Step, at: EndpointView): boolean {
  if (step.do !== 'run' || step.argv.includes('--no-recreate')) return false;
  const call = step.argv.slice(0, step.argv.indexOf('up')).join(' ');
  const container = runningContainer(at) ?? unappliedPort(at)?.container;
  // The runbook refuses a server that can't save. Its fix warns, and begins with a backup.
  if (container === undefined || saveFault(at) !== null) return false;
  // One that fails at each start runs for moments, and has nothing to save.
  if (!answersRedis(at) && isCrashing(at, container)) return false;
  return at.target.project.programs.some(
    (each) =>
      each.kind === 'redis' &&
      isUpOf(step, each) &&
      isFileOf(each, container) &&
      composeCall(each, step.argv[0]).join(' ') === call,
  );
}

const isOnlyRedis = ({ target, subject }: EndpointView): boolean =>
  target.project.targets.every((other) => other.endpoint(subject) !== undefined);

/** One of our commands for the Redis of this server, which it names if the project's files don't. */
function forTarget(at: EndpointView, words: readonly string[], last: readonly string[] = []): Step {
  const { name, declared } = at.target;
  const isTyped = declared?.sources[0]?.kind === 'argument';
  const named = isTyped ? withoutPassword(name) : name;
  const target = isTyped || !isOnlyRedis(at) ? ['--target', named] : [];
  return { ...run('rediscue', ...words, ...target, ...last), ...(named !== name && { needsPassword: true }) };
}

/** Changes and saves settings of this server, each as `NAME=VALUE`. Its result says if a new container is needed. */
export const applying = (at: EndpointView, ...settings: string[]): Step =>
  forTarget(at, ['config', 'apply', ...settings]);

/** A question would take the next pasted line for its answer. */
const yesUnless = (isLast: boolean): string[] => (isLast ? [] : ['--yes']);

export const runbookStep = (at: EndpointView, words: readonly string[], isLast: boolean): Step =>
  forTarget(at, ['run', ...words], yesUnless(isLast));

export const serverWord = ({ target, subject }: EndpointView): string[] =>
  target.endpoints.length > 1 ? [subject] : [];

/** A typed target is left out, because the runbook has to read the project's compose file. */
export function recreating(at: EndpointView, isLast = true, server = serverWord(at)): ReturnType<typeof run> {
  const target = isOnlyRedis(at) ? [] : ['--target', at.target.name];
  return run('rediscue', 'run', 'recreate-container', ...server, ...target, ...yesUnless(isLast));
}

/** `compose up` loses what Redis doesn't save at its stop, and what is on no volume. The runbook keeps both. */
export function recreatingRedis(action: Action, servers: readonly EndpointView[]): Action {
  const steps = action.steps.map((step, index) => {
    const at = servers.find((each) => replacesRunning(step, each));
    return at === undefined ? step : recreating(at, index === action.steps.length - 1);
  });
  return { ...action, steps };
}
