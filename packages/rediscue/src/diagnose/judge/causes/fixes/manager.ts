import { basename } from 'node:path/posix';
import { serverKind } from '../../../../facts/server-kind.ts';
import type { UnitFact } from '../../../../facts/unit.ts';
import { hostPathOf } from '../container/host-path.ts';
import type { EndpointView } from '../define.ts';
import { engine, serverContainer } from '../live/containers.ts';
import { hostOf } from '../live/reach.ts';
import { stopText } from '../live/unit.ts';
import { startByHand } from './by-hand.ts';
import { containerSteps } from './containers.ts';
import { brewServices, formulaOf, startFormula } from './homebrew.ts';
import { isOfStack, ownStackOf, startStack } from './own-stack.ts';
import { composeUp, declaredStart, run, type Step } from './steps.ts';

/** Whoever runs a server. Only it may start and stop that server: any other way leaves the two at odds. */
export interface Manager {
  /** `process`: nothing restarts it. `unknown`: it is on another machine, or nothing is left of it. */
  kind: 'unit' | 'script' | 'container' | 'pod' | 'stack' | 'homebrew' | 'process' | 'provider' | 'unknown';
  name: string;
  /** In the manager's own word, such as `running`. Null: it wasn't asked. */
  state: string | null;
  memoryLimitBytes: number | null;
  /** A path of the server as this machine names it. Null: it is not here. */
  pathHere: (path: string) => string | null;
  /** The last step starts it. Empty: nothing says how. */
  start: Step[];
  /** Null: SHUTDOWN keeps it down, or nothing does. */
  stop: Extract<Step, { do: 'run' }> | null;
  /** Shows the end of its log. */
  log: Step | null;
  /** Starting and stopping do. */
  needsRoot: boolean;
  /** How often it has restarted the server by itself. Null: it doesn't count. */
  restarts: number | null;
  /** `was killed (SIGKILL)`. Null: not known. */
  lastStop: string | null;
}

export const systemctl = ({ isUser }: { isUser: boolean }, ...words: string[]): Extract<Step, { do: 'run' }> =>
  run('systemctl', ...(isUser ? ['--user'] : []), ...words);

/** After too many starts, systemd refuses another until its counter is reset. */
export const startFailedService = (name: string): Step[] =>
  ['reset-failed', 'start'].map((verb) => run('systemctl', verb, name));

export function managerOf(at: EndpointView): Manager {
  const file = at.get('log')?.file;
  const log = file?.startsWith('/') ? run('tail', '-n', '20', file) : null;
  const plain = {
    name: at.subject,
    stop: null,
    log,
    needsRoot: false,
    restarts: null,
    lastStop: null,
    state: null,
    memoryLimitBytes: null,
    pathHere: (path: string) => path,
  };
  const process = at.get('process');
  const container = serverContainer(at);
  // A unit or a compose file may name the same port, but would start a server with other data.
  if (container === undefined && isOfStack(at)) return { ...plain, kind: 'stack', start: [startStack(ownStackOf(at))] };
  const declared = declaredStart(at);
  const runsOnHost = process?.isServer === true && process.containerId === null;
  const ofUnit = runsOnHost || (container === undefined && declared?.format !== 'compose') ? unitManager(at) : null;
  if (ofUnit !== null) return { ...plain, ...ofUnit };
  if (container !== undefined) {
    const { name, pod, state, memoryLimitBytes, restartCount: restarts } = container;
    const { start, logs } = containerSteps(at, container);
    const stop = pod === null ? run(engine(at), 'stop', name) : null;
    return {
      ...plain,
      kind: pod === null ? 'container' : 'pod',
      name,
      start: [start],
      stop,
      log: logs,
      restarts,
      state,
      memoryLimitBytes,
      pathHere: (path) => (pod === null ? hostPathOf(container, path, ['bind', 'volume']) : null),
    };
  }
  if (declared?.format === 'compose')
    return { ...plain, kind: 'container', name: declared.name, start: [composeUp(declared)] };
  const name = formulaOf(at);
  if (name !== null)
    return { ...plain, kind: 'homebrew', name, start: [startFormula(at, name)], stop: brewServices('stop', name) };
  if (serverKind({ host: hostOf(at), info: { get: at.info } })?.service)
    return { ...plain, kind: 'provider', start: [], pathHere: () => null };
  const start = startByHand(at, []);
  return { ...plain, kind: start.length > 0 || runsOnHost ? 'process' : 'unknown', start };
}

function unitManager(at: EndpointView): (Pick<Manager, 'kind' | 'start'> & Partial<Manager>) | null {
  const unit = at.get('unit');
  if (unit !== undefined) return unit.isDisplaced ? null : ofSystemd(unit);
  // On a Mac or on Windows, a unit among the project's files is meant for another machine.
  if (at.machine.platform === 'darwin' || at.machine.platform === 'win32') return null;
  const { place, script } = at.get('expected')?.by.find(({ kind }) => kind === 'unit') ?? {};
  const name = script ?? (place ? basename(place.file) : at.get('configFile')?.unit);
  if (name === undefined) return null;
  const call = (verb: string) => (script ? run('service', name, verb) : run('systemctl', verb, name));
  return { kind: script ? 'script' : 'unit', name, start: [call('start')], stop: call('stop'), needsRoot: true };
}

function ofSystemd(unit: UnitFact): Omit<Manager, 'pathHere'> {
  const { name, isUser, state, restarts, lastStop } = unit;
  return {
    kind: 'unit',
    name,
    start: [
      ...(unit.load === 'masked' ? [systemctl(unit, 'unmask', name)] : []),
      ...(unit.needsReload ? [systemctl(unit, 'daemon-reload')] : []),
      // After several failures in a row, systemd refuses the next start.
      ...(state === 'failed' || state === 'waiting' ? [systemctl(unit, 'reset-failed', name)] : []),
      // A start that is under way keeps its old settings.
      systemctl(unit, state === 'starting' || state === 'waiting' ? 'restart' : 'start', name),
    ],
    stop: systemctl(unit, 'stop', name),
    log: run('journalctl', ...(isUser ? ['--user'] : []), '-u', name, '-n', '30', '--no-pager'),
    needsRoot: !isUser,
    state,
    memoryLimitBytes: unit.memoryLimitBytes,
    restarts,
    lastStop: lastStop && stopText(lastStop),
  };
}

/** The name of the unit of systemd that starts this server: `redis-server.service`. */
export function unitOf(at: EndpointView): string | null {
  const { kind, name } = managerOf(at);
  return kind === 'unit' ? name : null;
}

/** What systemd says of that unit. */
export const ownUnit = (at: EndpointView): UnitFact | undefined =>
  at.get('unit') && unitOf(at) !== null ? at.get('unit') : undefined;
