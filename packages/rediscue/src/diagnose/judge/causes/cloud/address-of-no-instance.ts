import type { ProjectView, TargetView, Undecided, Verdict } from '../define.ts';
import { type Action, fix } from '../fixes/index.ts';
import { connectFailure } from '../live/index.ts';
import { clientOf } from './clients/index.ts';
import {
  type CloudInstance,
  type CloudService,
  concerning,
  connectorOf,
  describe,
  instanceFor,
  instanceOf,
  isPrivate,
  isSeenWorking,
  look,
  nameInHost,
  targetsFor,
} from './cloud.ts';
import { allRegions, faultOfService, isNotFound, listOf, wholeList } from './service.ts';

/** Private addresses of services and targets that no instance has. */
export const addressesOfNoInstance = (project: ProjectView): Verdict => [
  project.cloud.services.map((service) => ofService(service, project)),
  ofTargets(project),
];

/** Its address is a number, and no name: the list shows who has a private address. */
const isAddressed = ({ endpoints }: CloudInstance): boolean => endpoints.some(({ host }) => isPrivate(host));

/** A service with a private address that no instance in the complete list of the region has. */
function ofService(service: CloudService, project: ProjectView): Verdict {
  const { instances } = project.cloud;
  const { name, provider, region, variables } = service;
  const around = instances.filter((each) => each.provider === provider && each.region === region);
  const whole = listOf(project, provider, (each) => each !== null && each === region);
  const led = variables.find(({ host }) => host !== null && isPrivate(host));
  if (!whole || !led || instanceFor(project.cloud, service) !== null) return null;
  // A listing of all regions also checks whether a self-hosted server has the address.
  const isNobodys = whole.region === allRegions ? isNotFound(project, 'address', led.host) : around.some(isAddressed);
  if (!isNobodys || around.some(({ endpoints }) => endpoints.length === 0)) return null;
  if (targetsFor(project, service).some(isSeenWorking)) return null;
  const [only] = around.length === 1 ? around : [];
  const address = only?.endpoints[0]?.host;
  const set = `${led.name} of ${name} is set to ${led.host}`;
  const isOff = clientOf(service).enableApi(project.cloud, 'instance') ? " The API of Redis isn't enabled there." : '';
  return faultOfService(project, service, {
    // The address may also belong to a self-managed server in a connected network.
    severity: 'error',
    which: [name, led.name],
    summary:
      around.length === 0
        ? `${set}, but no instance and no other server in ${whole.project ?? 'the project'} has this address.${isOff}`
        : `${set}, but no instance in ${region} has this address${only ? `: ${only.name} has ${address}` : ''}.`,
    why: `no managed instance has the address ${led.host}`,
    where: [service.place, whole.place],
    remedies: [
      around.length === 0
        ? create(service, project)
        : fix(
            `Set ${led.name} of ${name} to the address of the instance${only ? `, ${address}` : ''}`,
            only && address && /HOST/.test(led.name) && clientOf(service).setVariable(service, led.name, address),
          ),
      look('See the addresses of the instances', describe({ ...whole, name: null })),
    ],
  });
}

/** Creates an instance that the service can reach. */
export function create(service: CloudService, project: ProjectView): Action {
  const { name, region, project: account } = service;
  const network = service.network ?? connectorOf(project.cloud, service)?.network ?? 'default';
  return fix(
    'Create an instance, and set the variable to its address',
    clientOf(service).create({ name: `${name}-redis`, region, project: account, network }, project.cloud),
  );
}

/** A machine in another network, which this one reaches, has the address. */
const isRefused = ({ entries }: TargetView): boolean =>
  entries.some((at) => ['refused', 'reset'].includes(connectFailure(at) ?? ''));

/** Addresses that the project's files declare, and no service of the cloud uses. */
const ofTargets = (project: ProjectView): Verdict =>
  project.targets.map((target): Verdict => {
    const host = target.declared?.addresses
      .map((each) => each.host)
      .find((each) => isNotFound(project, 'address', each));
    const isOfService = project.cloud.services.some(({ variables }) => variables.some((each) => each.host === host));
    const whole = wholeList(project);
    if (host === undefined || isOfService || !whole || instanceOf(target) !== null) return null;
    if (isSeenWorking(target) || isRefused(target)) return null;
    return {
      severity: 'error',
      which: host,
      summary: `No instance and no other server in ${whole.project ?? 'the project'} has the address ${host}.`,
      why: `nothing has the address ${host}`,
      evidence: ['cloud'],
      where: whole.place,
      ...concerning([target]),
      remedies: [
        fix('Correct the address, or choose the project that the instance is in'),
        look('See the addresses of the instances', describe({ ...whole, name: null })),
      ],
    };
  });

/** Targets in a provider's network whose instance the cloud facts neither show nor rule out. */
export function undecided(project: ProjectView): Undecided[] {
  const { instances, listings, refusals } = project.cloud;
  if ((instances.length === 0 && listings.length === 0) || refusals.some(({ kind }) => kind === 'instance')) return [];
  const isListed = wholeList(project) !== undefined;
  const open = project.targets.filter((target) => {
    const host = target.declared?.addresses[0]?.host ?? '';
    const isOfProvider = nameInHost(host) !== null || (isPrivate(host) && !isListed);
    return instanceOf(target) === null && !isSeenWorking(target) && isOfProvider;
  });
  return open.map((target) => ({
    undecided: `whether the instance of ${target.name} exists`,
    needs: 'the description of the instance, or the complete list of its region and project, with the command above it',
  }));
}
