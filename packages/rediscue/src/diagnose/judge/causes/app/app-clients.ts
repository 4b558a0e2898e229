import { join } from 'node:path/posix';
import { parseAddress } from '../../../../common/address.ts';
import type { SurveyedApp } from '../../../../facts/surveyed-app.ts';
import { containerOf } from '../declared/seen-working.ts';
import type { EndpointView, TargetView } from '../define.ts';
import { isConnected } from '../live/index.ts';

type Client = NonNullable<ReturnType<typeof entriesOf>>[number];

const entriesOf = (at: EndpointView) => at.value('clients')?.entries;

/** The app's connections, as the servers of these targets list them. */
export const clientsOf = ({ connections, network }: SurveyedApp, targets: readonly TargetView[]): Client[] =>
  targets
    .flatMap(({ endpoints }) => endpoints.flatMap((at) => entriesOf(at) ?? []))
    .filter(
      ({ address }) =>
        connections?.some(({ from }) => from === address) || network.includes(parseAddress(address)?.host ?? ''),
    );

/** Whether it has a connection to one of them. Undefined: that can't be seen. */
export function isConnectedTo(app: SurveyedApp, targets: readonly TargetView[]): boolean | undefined {
  const listed = app.network.length === 0 ? [] : targets.map((target) => isConnected(target, app.network));
  if (listed.includes(true)) return true;
  // Outside a cluster, a server may see another address than the app's own.
  if (app.connections === null)
    return app.runner === 'pod' && listed.length > 0 && !listed.includes(undefined) ? false : undefined;
  const ports = targets.flatMap(({ endpoints }) => endpoints.map(({ subject }) => parseAddress(subject)?.port));
  return app.connections.some(({ to }) => targets.length === 0 || ports.includes(parseAddress(to)?.port));
}

/** A server lists a connection, and its last command, before any login. These need one. */
export const isLoggedIn = ({ user, name, library, database = 0, flags }: Client): boolean =>
  !['default', ''].includes(user) || name !== '' || library !== '' || database > 0 || /[bPx]/.test(flags);

/** The running apps that the files give this target. */
export function appsBehind(target: TargetView): SurveyedApp[] {
  const { apps = [], project } = target.machine.get('apps') ?? {};
  const containers = target.consumers.map((consumer) => containerOf(target, consumer)?.name);
  const folders = target.consumers.filter(({ runs }) => runs === 'host').map(({ folder }) => folder);
  const runsIn = (app: SurveyedApp, folder: string): boolean =>
    folder === '.' || (project !== undefined && `${app.folder}/`.startsWith(join(project, folder, '/')));
  const isBehind = (app: SurveyedApp): boolean =>
    app.runner === 'container' ? containers.includes(app.name) : folders.some((folder) => runsIn(app, folder));
  return apps.filter((app) => app.isOfProject && app.state === 'running' && isBehind(app));
}

/** It has got past its greeting there. */
export const sendsCommands = (app: SurveyedApp, targets: readonly TargetView[]): boolean =>
  clientsOf(app, targets).some(({ command }) => !/^(?:auth|hello|client|ping|null|$)/i.test(command));
