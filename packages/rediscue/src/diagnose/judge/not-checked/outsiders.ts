import { isOwnMachine } from '../../../common/network/own-machine.ts';
import { accessPart } from '../../../facts/diagnosis/not-checked.ts';
import type { NotChecked } from '../../../facts/index.ts';
import { shellLine } from '../actions/shell.ts';
import { clientOf } from '../causes/cloud/clients/index.ts';
import { instanceFor, isOnThisMachine, targetsFor, titleOf } from '../causes/cloud/cloud.ts';
import type { Outside, ProjectView, TargetView } from '../causes/view.ts';

/**
 * Targets in a provider's network that this machine can't reach: they didn't answer here, but may answer the
 * application.
 */
export function outsiders(project: ProjectView): NotChecked[] {
  return project.targets.flatMap(({ name, outside }) => {
    if (outside === null) return [];
    const { service } = outside;
    const who =
      service === null
        ? 'the application there may still reach it'
        : `${service.name} is configured to use it, and may still reach it`;
    return [
      {
        ...accessPart(name, 'from here'),
        why:
          `${whereIs(outside)}. It did not answer this machine, which is probably outside that network; ${who}. ` +
          (publicAddress(outside) ??
            'Run this inside the network, for example as a job of the same service. If this machine is inside, check ' +
              'the firewall and the routes'),
      },
    ];
  });
}

/** Deployed services of whose Redis nothing is known, if only a local one was checked: it can't answer for theirs. */
export function uncheckedServices(project: ProjectView): NotChecked[] {
  const { cloud, targets } = project;
  if (targets.length === 0 || !targets.every(isOnThisMachine)) return [];
  // A service's `localhost` is another one, unless this runs inside it. Then the address doesn't come from a file.
  const isGiven = ({ declared }: TargetView) => declared?.sources.some(({ kind }) => kind !== 'file');
  if (cloud.services.some((each) => instanceFor(cloud, each) || targetsFor(project, each).some(isGiven))) return [];
  return cloud.services.flatMap(({ name, variables }) => {
    const address = variables.find((each) => each.host !== null || /(URL|HOST)$/.test(each.name));
    if (address === undefined) return [];
    const next =
      address.host !== null && isOwnMachine(address.host)
        ? `${address.name} of ${name} is ${address.host}, which works only if a Redis runs inside that service`
        : `Run this again with the address in its ${address.name}`;
    const why = `only a Redis on this machine was checked. ${next}`;
    return { what: `the Redis of ${name}`, why };
  });
}

/** How this machine gets to a Redis whose private name exists only at its provider. Null: it has no way. */
function publicAddress({ instance }: Outside): string | null {
  const proxy = instance && clientOf(instance).publish(instance);
  if (!proxy) return null;
  const open = instance.endpoints.find(({ reach }) => reach === 'public');
  if (open !== undefined) return `From this machine, use its public address ${open.host}:${open.port}`;
  return `From this machine, it needs a public address: ${shellLine(proxy)}`;
}

function whereIs({ instance, isDenied }: Outside): string {
  if (instance) {
    if (instance.reach !== 'network' && instance.allowed !== null)
      return `${titleOf(instance)} accepts connections only from certain addresses`;
    const status = instance.status === null ? '' : `, which is ${instance.status}`;
    const network = instance.network === null ? '' : `, in the network ${instance.network}`;
    return `it is the private address of ${titleOf(instance)}${status}${network}`;
  }
  return isDenied
    ? 'it is a private address, and you may not list the instances of the provider'
    : 'it is a private address, and no instance in the cloud facts has it';
}
