import { isOwnMachine } from '../../common/own-machine.ts';
import { isSocket, runningContainer } from '../../diagnose/causes/live/index.ts';
import { exposure, usedAddress } from '../../diagnose/causes/security/exposure.ts';
import type { EndpointView } from '../../diagnose/causes/view.ts';
import { CheckFailed } from '../../redis/checks/check.ts';
import { type Endpoint, reachedPort } from '../../redis/target/index.ts';
import type { Subject } from '../subject.ts';
import { triedByCommand } from './by-command.ts';
import { triedFromContainers } from './from-containers.ts';
import { openAddresses, ownAddresses } from './own-addresses.ts';

const toProve =
  'If something else keeps other networks out, prove it: set `verify.outside` in rediscue.yaml to a command that ' +
  'connects from one of them.';

/** Proves that other networks can't reach a server, and says how. Throws if they can, and if nobody can tell. */
export async function provenIsolation(endpoint: Endpoint, seen: EndpointView, subject: Subject): Promise<string> {
  const { outside } = subject.settings;
  const name = endpoint.subject;
  if (isSocket(seen)) return `${name} is a file, which other machines don't have.`;
  const used = usedAddress(seen) ?? endpoint.host;
  const port = reachedPort(endpoint);
  if (outside !== undefined)
    return triedByCommand(outside, name, isOwnMachine(used) ? ownAddresses() : [used], port, subject);
  const box = runningContainer(seen);
  if (box !== undefined) {
    const tried = await triedFromContainers(box, endpoint, subject);
    const exposed = exposure(seen);
    if (exposed !== null)
      throw new CheckFailed(
        exposed.unknown === undefined
          ? `${name} is open to other networks: ${exposed.how}.`
          : `Nothing shows whether other networks can reach ${name}.`,
        toProve,
      );
    return tried ?? `The container ${box.name} publishes no port to other machines.`;
  }
  if (isOwnMachine(used)) {
    const [open] = await openAddresses(port, subject.signal);
    if (open === undefined) return `${name} takes connections from this machine only.`;
    throw new CheckFailed(`${name} also answers on ${open}, which other machines may reach.`, toProve);
  }
  const instance = seen.target.project.cloud.instances.find(({ endpoints }) =>
    endpoints.some(({ host }) => host === endpoint.host || host === used),
  );
  if (instance?.reach === 'network')
    return `${instance.product} ${instance.name} only takes connections from the network ${instance.network}.`;
  throw new CheckFailed(`Nothing shows whether other networks can reach ${name}.`, toProve);
}
