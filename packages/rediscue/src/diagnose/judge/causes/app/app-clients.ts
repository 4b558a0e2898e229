import { join } from 'node:path/posix';
import { clientHost, parseAddress } from '../../../../common/network/address.ts';
import { isGreeting, isSetUpCommand } from '../../../../facts/apps/connection-state.ts';
import type { SurveyedApp } from '../../../../facts/apps/surveyed-app.ts';
import { containerOf } from '../declared/seen-working.ts';
import type { EndpointView, TargetView } from '../define.ts';
import { isConnected, needsPassword, proxyAt } from '../live/index.ts';

export type Client = NonNullable<ReturnType<typeof entriesOf>>[number];

const entriesOf = (at: EndpointView) => at.value('clients')?.entries;

/** The app's connections, as this server lists them. */
export const clientsAt = ({ connections, network }: SurveyedApp, at: EndpointView): Client[] =>
  (entriesOf(at) ?? []).filter(
    ({ address, descriptor }) =>
      connections?.some((each) => each.from === address && each.descriptor === descriptor) ||
      network.includes(parseAddress(address)?.host ?? ''),
  );

export const clientsOf = (app: SurveyedApp, targets: readonly TargetView[]): Client[] =>
  targets.flatMap(({ endpoints }) => endpoints.flatMap((at) => clientsAt(app, at)));

/** The connections that may come through the proxy at this address. Any of them may be an app's. */
export const clientsOfProxy = (at: EndpointView): Client[] =>
  (entriesOf(at) ?? []).filter(
    ({ address, name, flags }) =>
      proxyAt(at)?.hosts.includes(clientHost(address)) && !name.startsWith('sentinel-') && !/[SM]/.test(flags),
  );

/** Whether it has a connection to one of them. Undefined: that can't be seen. */
export function isConnectedTo(app: SurveyedApp, targets: readonly TargetView[]): boolean | undefined {
  const listed = app.network.length === 0 ? [] : targets.map((target) => isConnected(target, app.network));
  const isOverSocket = app.network.length === 0 && clientsOf(app, targets).length > 0;
  if (listed.includes(true) || isOverSocket) return true;
  // Outside a cluster, a server may see another address than the app's own.
  if (app.connections === null)
    return app.runner === 'pod' && listed.length > 0 && !listed.includes(undefined) ? false : undefined;
  const ports = targets.flatMap(({ endpoints }) => endpoints.map(({ subject }) => parseAddress(subject)?.port));
  return app.connections.some(({ to }) => targets.length === 0 || ports.includes(parseAddress(to)?.port));
}

/** A server lists a connection, and its last command, before any login. These need one. */
export const isLoggedIn = ({ user, name, library, database = 0, flags }: Client): boolean =>
  !['default', ''].includes(user) || name !== '' || library !== '' || database > 0 || /[bPx]/.test(flags);

/** The files give it this target. */
export function isBehind(app: SurveyedApp, target: TargetView): boolean {
  const project = target.machine.get('apps')?.project;
  const runsIn = (folder: string): boolean =>
    folder === '.' || (project !== undefined && `${app.folder}/`.startsWith(join(project, folder, '/')));
  return (
    app.isOfProject &&
    !isOfOtherApps(target, app) &&
    target.consumers.some((consumer) =>
      app.runner === 'container'
        ? containerOf(target, consumer)?.name === app.name
        : consumer.runs === 'host' && runsIn(consumer.folder),
    )
  );
}

/** Apps of one folder may each have settings of their own, such as an env file that only one is started with. */
export function isOfOtherApps(target: TargetView, app: SurveyedApp): boolean {
  const appsOf = ({ consumers }: TargetView) => consumers.flatMap(({ apps = [] }) => apps);
  const uses = (one: SurveyedApp, each: TargetView) => appsOf(each).some((name) => idOf(name) === idOf(one.name));
  // A process that isn't listed as an app belongs to one that is, and that may be this one.
  const isOfListed = (target.machine.get('apps')?.apps ?? []).some((other) => uses(other, target));
  return isOfListed && !uses(app, target) && target.project.targets.some((each) => uses(app, each));
}

const idOf = (name: string): string => /\(PID \d+\)$/.exec(name)?.[0] ?? name;

/** The running apps that the files give this target. */
export const appsBehind = (target: TargetView): SurveyedApp[] =>
  (target.machine.get('apps')?.apps ?? []).filter((app) => app.state === 'running' && isBehind(app, target));

export const isPastGreeting = ({ command }: Client): boolean => !isGreeting(command);

/** Its last command is none that clients send by themselves. */
export const isInUse = (client: Client): boolean => isPastGreeting(client) && !isSetUpCommand(client.command);

export const sendsCommands = (app: SurveyedApp, targets: readonly TargetView[]): boolean =>
  clientsOf(app, targets).some(isPastGreeting);

export const wasEverRefused = (command: string, at: EndpointView): boolean =>
  /rejected_calls=[1-9]/.test(at.info(`cmdstat_${command}`) ?? '');

/** The server lists the last command of a client also if it has refused it. So something has to show that it ran. */
export function hasRun(client: Client, at: EndpointView): boolean {
  const command = client.command.toLowerCase();
  if (at.info(`cmdstat_${command}`) !== undefined && !wasEverRefused(command, at)) return true;
  const log = at.get('acl')?.log;
  return (
    at.get('write')?.state === 'ok' &&
    (isLoggedIn(client) || !needsPassword(at)) &&
    log?.state === 'ok' &&
    !log.value.some((each) => each.client === client.address && each.ageSeconds < client.idleSeconds + 1)
  );
}

/** An app counts as crashed for a while after each restart. But this run began later, and Redis runs its commands. */
export function isServedSince(app: SurveyedApp, errorAt: string | null, targets: readonly TargetView[]): boolean {
  const startMs = Date.parse(app.startedAt ?? '');
  // Redis counts whole seconds.
  const isServed = (client: Client, at: EndpointView) =>
    client.ageSeconds * 1000 < at.nowMs - startMs + 1000 && isInUse(client) && hasRun(client, at);
  return (
    Date.parse(errorAt ?? '') < startMs &&
    targets.some(({ endpoints }) => endpoints.some((at) => clientsAt(app, at).some((each) => isServed(each, at))))
  );
}
