import { withoutPassword } from '../../../../common/secrets/without-password.ts';
import type { Action, Edit, ServerAddress, Step } from '../../actions/action.ts';
import { editText } from '../../actions/action.ts';
import { imageFamily } from '../declared/server.ts';
import { allOf, type EndpointView, type FilePlace, type ProgramView, type Some, type TargetView } from '../define.ts';
import {
  answersRedis,
  type Container,
  containersOf,
  engine,
  isEngineProcess,
  isForwarded,
  runningContainer,
  serverContainer,
} from '../live/containers.ts';
import { proxyAt } from '../live/proxy.ts';
import { hostOf, isSocket, portOf } from '../live/reach.ts';
import { twinsOf } from '../live/topology.ts';
import { isFileOf } from '../network/unapplied-port.ts';
import { withSharedRestarts } from './shared-units.ts';

export type { Action, Edit, Step };

/** An object of a cluster in the place of a file: `kubernetes://CONTEXT/NAMESPACE/KIND/NAME`. */
export function objectAt({ file }: FilePlace): { context: string; namespace: string; object: string } | null {
  const [, context, namespace, kind, name] = /^kubernetes:\/\/([^/]+)\/([^/]+)\/([^/]+)\/(.+)$/.exec(file) ?? [];
  if (context === undefined || namespace === undefined || kind === undefined || name === undefined) return null;
  return { context: decodeURIComponent(context), namespace, object: `${kind}/${name}` };
}

type More = Partial<Omit<Action, 'title' | 'steps'>>;

/**
 * A fix that a finding proposes. Without steps, a person does what the title says. `verify` only where the command that
 * found the fault can't check it.
 */
export const fix = (title: string, steps?: Some<Step>, more: More = {}): Action => ({
  title: withSharedRestarts(title, allOf(steps)),
  steps: allOf(steps),
  runbook: null,
  ...more,
});

/** A fix that can lose data; `warning` says which. `--fix` would not show the warning, so it gets no edits. */
export const losingData = ({ edits = [], ...action }: Action, warning: string): Action => ({
  ...action,
  steps: action.steps.map((step) => withInstruction(step, edits)),
  title: `${action.title}. ${warning}`,
  losesData: true,
});

/** A person makes these edits instead of `--fix`, and needs their text. */
function withInstruction(step: Step, edits: readonly Edit[]): Step {
  if (step.do !== 'edit') return step;
  const own = edits.filter(({ file, line }) => file === step.place.file && line === step.place.line);
  return own.length === 0 ? step : { how: own.map(editText).join(', and '), ...step };
}

export const run = (...argv: string[]): Extract<Step, { do: 'run' }> => ({ do: 'run', argv });

/** The words of a long command, as they are typed. A value is a word or a part of one, a list is several words. */
export const words = (
  text: TemplateStringsArray,
  ...values: readonly (string | number | readonly string[])[]
): string[] =>
  text
    .map((part, index) => part.replaceAll(' ', '\0') + [values[index] ?? ''].flat().join('\0'))
    .join('')
    .split('\0')
    .filter((word) => word !== '');

type Service = Pick<ProgramView, 'name' | 'compose' | 'activeContainers'> & { place?: FilePlace };

/** `docker compose` for the project of this service. Facts of earlier releases only have the service's file. */
export function composeCall({ compose, place }: Service, engine = 'docker'): string[] {
  const isFound = place === undefined || /^(docker-)?compose\.ya?ml$/.test(place.file);
  return [engine, 'compose', ...(compose?.options ?? (isFound ? [] : ['-f', place.file]))];
}

/** Without it, `up` removes the containers that an earlier `--scale` has added. */
const scaleOf = ({ name, activeContainers = 0 }: Service): string[] =>
  activeContainers > 1 ? ['--scale', `${name}=${activeContainers}`] : [];

/** Starts a compose service with what its files say now. */
export const composeUp = (service: Service, engine = 'docker', ...options: string[]): Extract<Step, { do: 'run' }> =>
  run(...composeCall(service, engine), 'up', '-d', ...options, ...scaleOf(service), service.name);

/** Pipes what a step prints through other programs. */
export const through = (step: Extract<Step, { do: 'run' | 'command' }>, ...into: string[][]): Step => ({
  ...step,
  into: [...(step.into ?? []), ...into],
});

/** Checks another server, with the credentials that the environment has for it. */
export const diagnoseServer = (target: TargetView, subject: string): Step =>
  run('rediscue', 'diagnose', `${target.declared?.tls ? 'rediss' : 'redis'}://${subject}`);

export const edit = (place: FilePlace, how?: string): Step => {
  const live = objectAt(place);
  return live === null ? { do: 'edit', place, ...(how && { how }) } : run(...kubectlArgv(live), 'edit', live.object);
};

/** How a program changes a line, where that is certain. */
export type ExactChange = { find: string; replace: string } | { insertBelow: string };

/** A change of a file: an editor at its place, and then more steps. */
export const change = (
  title: string,
  place: FilePlace | null | undefined,
  exact?: ExactChange | null,
  then?: Some<Step>,
  more: More = {},
): Action =>
  fix(title, [place && edit(place), then], {
    ...(exact && place?.line !== undefined && { edits: [{ file: place.file, line: place.line, ...exact }] }),
    ...more,
  });

const kubectlArgv = ({ context, namespace }: { context: string; namespace: string }): string[] => [
  'kubectl',
  '--context',
  context,
  '-n',
  namespace,
];

/** Checks the whole target again; what is declared is read again, with its secrets. */
export function diagnoseTarget(target: TargetView): Step {
  const kind = target.declared?.sources[0]?.kind;
  const isDeclared = kind === 'environment' || kind === 'file';
  const within = clusterFlags(target);
  if (isDeclared) return run('rediscue', 'diagnose', ...(within[0] && kind !== 'file' ? [target.name] : []), ...within);
  return runNaming(target, 'diagnose', within);
}

/** One of our commands, with the name of the target. The environment has to give its password. */
function runNaming({ name }: TargetView, command: string, options: readonly string[]): Step {
  const named = withoutPassword(name);
  return { do: 'run', argv: ['rediscue', command, named, ...options], ...(named !== name && { needsPassword: true }) };
}

/** One of our commands that ends with the address of a server in a cluster. The pods know the password of `***`. */
export function onCluster({ target }: EndpointView, ...command: string[]): Extract<Step, { do: 'run' }> {
  const name = target.declared?.sources[0]?.kind === 'file' ? target.name : withoutPassword(target.name);
  const step = run('rediscue', ...command, name, ...clusterFlags(target));
  return name === target.name ? step : { ...step, needsPassword: true };
}

/** Without them, a command would go to whatever has that name outside the cluster. */
function clusterFlags({ entries }: TargetView): string[] {
  const cluster = entries.map((entry) => entry.get('kubernetes')).find((fact) => fact !== undefined);
  return cluster ? ['--context', cluster.context, '--namespace', cluster.home] : [];
}

/** Shows what uses the memory of the target, with these options of `rediscue keys`. */
export const showKeys = (at: EndpointView, ...options: string[]): Step => onTarget(at, 'keys', options);

/** Shows which commands, keys and clients cost the target the most. */
export const showTraffic = (at: EndpointView): Step => onTarget(at, 'top', ['--once']);

/** `rediscue config apply` or `rediscue acl apply` with these arguments. */
export const changeOnTarget = (at: EndpointView, what: 'config' | 'acl', values: readonly string[]) =>
  runOnTarget(at, (name) => [what, 'apply', ...values, ...name.flatMap((each) => ['--target', each])]);

const onTarget = (at: EndpointView, command: string, options: readonly string[]): Step =>
  runOnTarget(at, (name) => [command, ...name, ...options]);

/** `argumentsFor` gets the name of the target, unless the command finds it by itself. */
function runOnTarget(at: EndpointView, argumentsFor: (name: string[]) => string[]): Extract<Step, { do: 'run' }> {
  const { declared, name, project } = at.target;
  const isDeclared = declared?.sources.some(({ kind }) => kind === 'environment' || kind === 'file') === true;
  // These commands take one Redis. The project knows the password of a name with `***`.
  const isOnlyOne = isDeclared && project.targets.every((other) => other.endpoint(at.subject) !== undefined);
  const named = isDeclared ? name : withoutPassword(name);
  const step = run('rediscue', ...argumentsFor(isOnlyOne ? [] : [named]), ...clusterFlags(at.target));
  return named === name ? step : { ...step, needsPassword: true };
}

/**
 * The user for an administrator's commands where `default` is off: the application's if it may run all commands, or
 * else the only one that may. Null: `default` is on, or the person has to choose.
 */
function namedAdmin(at: EndpointView, user: string | null, isRefused: boolean): string | null {
  const { users, usersLeftOut = 0 } = at.get('acl') ?? {};
  if (users?.state !== 'ok' || !users.value.some(({ name, enabled }) => name === 'default' && !enabled)) return null;
  const able = users.value.filter(({ enabled, allCommands, hasPassword }) => enabled && allCommands && hasPassword);
  if (!isRefused && able.some(({ name }) => name === user)) return user;
  const [other, ...more] = able.filter(({ name }) => name !== user);
  return other !== undefined && more.length + usersLeftOut === 0 ? other.name : null;
}

/** How to reach the server from here. `admin`: for commands that an application's own user should not have. */
export function serverAt(at: EndpointView, as: 'application' | 'admin' = 'application'): ServerAddress {
  // A proxy's pod has no client. The replicas name the same server by its own address.
  const own = proxyAt(at) && at.get('kubernetes') && twinsOf(at).find((each) => !each.isEntry);
  if (own) return serverAt(own, as);
  const { declared } = at.target;
  const user = declared?.username ?? null;
  // A password that the server refuses opens nothing.
  const isRefused = at.get('auth')?.outcome === 'rejected';
  const login = as === 'admin' ? namedAdmin(at, user, isRefused) : user;
  const isAppsLogin = !isRefused && (login ?? 'default') === (user ?? 'default');
  const whosePassword = isAppsLogin ? 'application' : as;
  const isOpen = at.get('auth')?.openWithoutLogin ?? declared?.password.set !== true;
  const path = isSocket(at) ? at.subject : null;
  const reached = at.get('resolve')?.standIn
    ? at.get('connect')?.attempts.find(({ state }) => state === 'connected')
    : undefined;
  const host = path === null ? hostOf(at) : '';
  const { pod = null, port: podPort } = insidePod(at) ?? {};
  const { file, keyFile } = declared?.clientCertificate ?? {};
  // A pod doesn't have the files of this machine.
  const certificate = file && keyFile && !pod ? { options: ['--cert', file, '--key', keyFile] } : {};
  const isUnused = pod?.password?.isSent === false && at.get('auth')?.outcome === 'accepted';
  const passwordIn = !isOpen && !isUnused && (login ?? 'default') === 'default' ? pod?.password?.variable : undefined;
  return {
    host: reached?.address ?? host,
    port: podPort ?? reached?.port ?? portOf(at) ?? 0,
    path,
    tls: declared?.tls
      ? { authority: declared.authority.file, serverName: reached ? host : null, ...certificate }
      : null,
    user: login,
    password: isOpen || passwordIn ? 'none' : whosePassword,
    pod: pod && { ...pod, ...(passwordIn && { passwordIn }) },
    // A forwarded port closes when this program exits.
    ...(at.get('resolve')?.standIn === 'port-forward' && insideContainer(at)),
  };
}

/** The pod to run a client in, and the server's port there. A Service's name means nothing on this machine. */
function insidePod(at: EndpointView): { pod: NonNullable<Container['pod']>; port: number } | null {
  const cluster = at.get('kubernetes');
  const running = containersOf(at).find((each) => each.pod !== null && each.state === 'running')?.pod;
  const tried = cluster?.pods.find(({ port }) => port !== null)?.port;
  if (running) return tried == null ? null : { pod: running, port: tried };
  const { pod, exposed = [] } = serverContainer(at) ?? {};
  if (!pod) return null;
  const port = tried ?? [cluster?.service?.targetPort, ...exposed].find((each) => typeof each === 'number') ?? 6379;
  // The next pod of a Deployment has another name.
  return { pod: pod.workload?.kind === 'Deployment' ? { ...pod, pod: `deployment/${pod.workload.name}` } : pod, port };
}

/** The server as a client in its own container reaches it. Null: no engine runs it. */
export function insideContainer(at: EndpointView): Pick<ServerAddress, 'host' | 'port' | 'container'> | null {
  const own = serverContainer(at);
  if (own?.pod !== null) return null;
  const port = at.infoNumber('tcp_port') || (portOf(at) ?? 0);
  return { host: '127.0.0.1', port, container: { engine: engine(at), name: own.name } };
}

/** A command for this server, as the application's user. */
export const call = (at: EndpointView, ...words: string[]): Extract<Step, { do: 'command' }> => ({
  do: 'command',
  server: serverAt(at),
  words,
});

/** The same for a command about keys, which are in the target's database. */
export function callOnKeys(at: EndpointView, ...words: string[]): Extract<Step, { do: 'command' }> {
  const database = at.target.declared?.database;
  return call(at, ...(database ? ['-n', String(database)] : []), ...words);
}

/** Lines of a section of INFO, chosen by the words for grep. */
export const infoLines = (at: EndpointView, section: string, ...words: string[]): Step =>
  through(call(at, 'INFO', section), ['grep', ...words]);

/** The same for an administrator. */
export const administer = (at: EndpointView, ...words: string[]): Extract<Step, { do: 'command' }> => ({
  do: 'command',
  server: serverAt(at, 'admin'),
  words,
});

/** The program in the project's files that starts this server. */
export function declaredStart(at: EndpointView): ProgramView | null {
  const { programs } = at.target.project;
  const subjects = at.target.consumers.flatMap(({ server }) => server?.program ?? []);
  const service = serverContainer(at)?.service;
  const running = runningContainer(at);
  const found =
    // In a group, the app names only one of the servers, or a Sentinel.
    programs.find((each) => each.server && running && isFileOf(each, running)) ??
    programs.find(({ subject }) => subjects.includes(subject)) ??
    programs.find(({ name, kind }) => kind === 'redis' && name === service);
  return found === undefined || isOtherServer(at, found) ? null : found;
}

/** A server answers, but it isn't the service that the project declares for its port. */
export function isOtherServer(at: EndpointView, service: ProgramView): boolean {
  if (isForwarded(at)) return true;
  if (at.get('containers')?.containers.some((each) => each.isBypassed && each.service === service.name)) return true;
  if (service.runs !== 'container' || !answersRedis(at) || runningContainer(at) || service.activeContainers)
    return false;
  const [holder, containers] = [at.get('process'), at.get('containers')?.containers];
  if (holder !== undefined && isEngineProcess(holder)) return false;
  // The kernel says that the server which has the port runs on the host.
  if (holder?.isServer && holder.containerId === null && holder.ownNetwork && !service.hostNetwork) return true;
  if (service.activeContainers === 0 || containers?.every(({ state }) => state !== 'running')) return true;
  const command = service.command?.value.join(' ') ?? '';
  // Without an engine to ask: a tunnel has the port, or the server has a file. The
  // official image reads a file only if its command names one.
  const readsNoFile = imageFamily(service) === 'official' && /^((redis|valkey)-server ?)?(--|$)/.test(command);
  return holder?.isServer === false || (readsNoFile && Boolean(at.info('config_file')));
}

export const kubectlStep = (
  cluster: { context: string; namespace: string },
  ...argv: string[]
): Extract<Step, { do: 'run' }> => run(...kubectlArgv(cluster), ...argv);
