import { isOwnMachine } from '../../../../common/network/own-machine.ts';
import type { EndpointView } from '../define.ts';
import { hostOf } from '../live/reach.ts';
import { isDown } from '../live/server.ts';
import { waitingReplicas } from '../live/waiting-replicas.ts';
import { wouldIgnoreSnapshot } from './by-hand.ts';
import { fileWithoutLog, hiddenStart, mayNeedProjectLogin, mayStartOpen } from './hidden-start.ts';
import { runnerOf } from './runners/index.ts';
import { start } from './start.ts';
import { type Action, diagnoseTarget, type Step } from './steps.ts';

/** The start by the runbook, which knows the project's password, and saves replicas first. */
export function startByRunbook(at: EndpointView): Step {
  const diagnose = diagnoseTarget(at.target);
  if (diagnose.do !== 'run') return diagnose;
  const target = diagnose.argv.slice(2, 3).flatMap((name) => ['--target', name]);
  const server = at.target.endpoints.length > 1 ? ['--set', `server=${at.subject}`] : [];
  return { ...diagnose, argv: ['rediscue', 'run', 'restart-redis', ...target, ...server, '--yes'] };
}

/** A stopped server of this machine whose data files and replicas we may not have had the time to find. */
export const isHalfChecked = (at: EndpointView): boolean =>
  at.target.project.isOutOfTime && isDown(at) && isOwnMachine(hostOf(at));

/** Keeps a printed fix from starting a server empty, open, without the app's user, or over a replica's data. */
export function withWholeStart(at: EndpointView, action: Action): Action {
  const own = start(at).at(-1);
  if (own?.do !== 'run') return action;
  const step = action.steps.find((each) => each.do === 'run' && own.argv.every((word, n) => each.argv[n] === word));
  if (step?.do !== 'run') return action;
  const file = fileWithoutLog(at);
  if (file !== undefined)
    return {
      ...action,
      title: `${action.title}. First add \`appendonly yes\` to ${file}: the newest data is in its append-only file`,
      steps: [{ do: 'edit', place: { file } }, ...action.steps],
      runbook: null,
    };
  const hidden = hiddenStart(at);
  const endangersReplica = action.losesData && isDown(at) && at.get('localReplicas') && waitingReplicas(at).length > 0;
  const isPlain = hidden === null && !mayStartOpen(at) && !mayNeedProjectLogin(at);
  if (isPlain && !endangersReplica && !wouldIgnoreSnapshot(at) && !isHalfChecked(at)) {
    const hasRun = runnerOf(at).kind === 'process' && at.get('log') !== undefined;
    return hasRun && action.runbook === 'restart-redis'
      ? { ...action, title: `${action.title}. Add any other arguments that it had` }
      : action;
  }
  // The runbook may not find a file that only the running server has named.
  const isFound = isDown(at) || at.get('configFile')?.foundBy === 'project';
  if (isFound && step.argv.length === own.argv.length)
    return {
      ...action,
      steps: action.steps.map((each) => (each === step ? startByRunbook(at) : each)),
      ...(runnerOf(at).needsRoot && { needsRoot: true }),
    };
  if (!hidden?.user && !hidden?.password) return action;
  const lacking = hidden.user ? "your app's user" : '`requirepass`';
  const first = `Before a start, add ${lacking} to ${at.get('configFile')?.file}`;
  return { ...action, title: `${action.title}. ${first}` };
}
