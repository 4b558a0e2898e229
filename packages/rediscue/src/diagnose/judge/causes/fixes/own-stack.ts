import { isLoopback, isOwnMachine } from '../../../../common/network/own-machine.ts';
import type { OwnStackFact } from '../../../../facts/index.ts';
import { effectOf } from '../../actions/risk.ts';
import type { CauseFinding, EndpointView, TargetView } from '../define.ts';
import { hostOf, hurt, portOf } from '../live/reach.ts';
import { isDown } from '../live/server.ts';
import { type Action, diagnoseTarget, edit, fix, run, type Step } from './steps.ts';
import { continued } from './title.ts';

/** The stack of `rediscue up` in the project's folder, where the endpoint is one of its servers. */
export function ownStackOf(at: EndpointView): OwnStackFact | null {
  const stack = at.machine.get('ownStack');
  const [host, port] = [hostOf(at), portOf(at)];
  // If none of its servers runs, another server answers there.
  if (stack?.isRunning === false && at.get('speak') !== undefined) return null;
  if (stack === undefined || port === null || !stack.ports.includes(port)) return null;
  return host === stack.host || (isOwnMachine(host) && isLoopback(stack.host)) ? stack : null;
}

/** Nothing of the stack runs, and no supervisor will start it: one thing to do, however many servers it has. */
export const isOfStoppedStack = (at: EndpointView): boolean =>
  ownStackOf(at)?.isSupervised === false &&
  at.target.endpoints.every((other) => ownStackOf(other) === null || isDown(other));

/** Starts the stack; without one, that of this folder. */
export const startStack = (stack?: OwnStackFact | null): Step =>
  run('rediscue', 'up', '--detach', ...(stack?.folder ? ['--dir', stack.folder] : []));

export function stoppedStack(at: EndpointView): CauseFinding | null {
  const [first] = at.target.endpoints.filter((other) => ownStackOf(other) !== null);
  if (first !== at) return null;
  return {
    summary: 'Your stack is stopped.',
    why: 'your stack is stopped',
    evidence: ['ownStack', 'connect'],
    where: [],
    concerns: at.target.endpoints.map(({ subject }) => subject),
    ...hurt(at, 'critical'),
    remedies: fix('Start it', startStack(ownStackOf(at))),
  };
}

/** The redis.conf or sentinel.conf of the server, as found or as expected. */
export const configurationOf = (at: EndpointView): string | undefined =>
  at.get('configFile')?.file ?? at.get('expected')?.by.find(({ kind }) => kind === 'redis.conf')?.place.file;

/** One of the servers that `rediscue up` keeps running, here or for another folder: only its supervisor starts it. */
export const isOfStack = (at: EndpointView): boolean =>
  ownStackOf(at) !== null ||
  /\/\.rediscue\/(node|sentinel)-\d+\/(redis|sentinel)\.conf$/.test(configurationOf(at) ?? '');

/** The servers are those of `rediscue up`: its supervisor starts and configures them, and undoes what others do. */
export const isOwnStack = ({ endpoints }: TargetView): boolean =>
  endpoints.some(
    (at) =>
      ownStackOf(at) !== null ||
      /\/\.rediscue\/[\w-]+\/(redis|sentinel)\.conf$/.test(
        at.info('config_file') || (at.get('configFile')?.file ?? ''),
      ),
  );

const up = ({ endpoints }: TargetView): Step => startStack(endpoints.map(ownStackOf).find((stack) => stack !== null));

/** A server that has to run again, though nothing shows how it is started. `what`: `the primary 127.0.0.1:6379`. */
export const startAgain = (target: TargetView, what: string, verify: Step | string = diagnoseTarget(target)): Action =>
  isOwnStack(target)
    ? fix(`Let Rediscue start ${what} again`, up(target), { verify })
    : fix(`Start ${what} again`, [], { verify });

const supervised = new Set(['CONFIG', 'REPLICAOF', 'SLAVEOF', 'FAILOVER', 'SENTINEL', 'CLUSTER', 'SHUTDOWN']);

/** A step that starts a server, or changes how it is set up. */
const isSupervised = (step: Step): boolean =>
  step.do === 'command'
    ? supervised.has(step.words[0]?.toUpperCase() ?? '') && effectOf(step) !== 'none'
    : step.do === 'run' && /^(redis|valkey)-(server|sentinel)$/.test(step.argv[0] ?? '');

/** A fix as the stack of `rediscue up` lets it be done: by its description, and its supervisor. */
export function stacksWay(action: Action, target: TargetView): Action {
  if (!action.steps.some(isSupervised) || !isOwnStack(target)) return action;
  const lines = action.steps.flatMap((step) => {
    const [command, verb, name, value] = step.do === 'command' && step.secret === undefined ? step.words : [];
    return `${command} ${verb}`.toUpperCase() === 'CONFIG SET' && value !== undefined ? [`\`${name}: ${value}\``] : [];
  });
  const { title, verify, runbook } = action;
  const more = { runbook, ...(verify && { verify }) };
  if (lines.length === 0) return fix('Let Rediscue repair its stack', up(target), more);
  return fix(
    continued(title, `: add ${lines.join(' and ')} to \`stack.directives\` in rediscue.yaml`),
    [edit({ file: 'rediscue.yaml' }), up(target)],
    { ...more, ...(action.losesData && { losesData: true }) },
  );
}
