import type { ProjectView, Verdict } from '../define.ts';
import { fix } from '../fixes/index.ts';
import { clientOf } from './clients/index.ts';
import { type CloudService, instanceFor, look, titleOf } from './cloud.ts';
import { faultOfService } from './service.ts';

/** A service that always runs in a network, in another one than its Redis, where nothing connects the two. */
export function inOtherVpc(service: CloudService, project: ProjectView): Verdict {
  const led = instanceFor(project.cloud, service);
  if (led === null || led.instance.provider !== service.provider) return null;
  const { instance } = led;
  const client = clientOf(service);
  const [here, there] = [service.network, instance.network];
  if (here === null || there === null || here === there || areConnected(project, here, there)) return null;
  const isWhole = project.cloud.listings.some(
    ({ provider, kind, region }) => provider === service.provider && kind === 'connector' && region === service.region,
  );
  if (!isWhole || service.region !== instance.region)
    return {
      undecided: `${service.name} is in ${here}, but ${titleOf(instance)} is in ${there}`,
      needs: 'whether their networks are connected (VPC peering, transit gateway)',
    };
  return faultOfService(project, service, {
    summary:
      `${service.product} ${service.name} can't reach ${titleOf(instance)}: it is in the network ${here}, the ` +
      `instance is in ${there}, and nothing connects the two.`,
    why: `${service.name} is in another network than ${instance.name}`,
    remedies: [
      fix(`Run ${service.name} in subnets of ${there}`),
      fix(
        'Or connect the two networks. Then accept the connection, and add a route on both sides',
        client.connectNetworks(here, there, service),
      ),
      look(`See the subnets of ${there}`, client.showSubnets(there, service)),
    ],
  });
}

/** By a peering, or by a gateway that both are attached to. */
function areConnected({ cloud }: ProjectView, one: string, other: string): boolean {
  const links = cloud.connectors.filter(({ state }) => state === 'ready');
  const beside = (network: string) =>
    links.flatMap(({ network: end, peer }) => {
      if (end === network) return peer ?? [];
      return peer === network ? (end ?? []) : [];
    });
  const far = beside(other);
  return beside(one).some((each) => each === other || (!each.startsWith('vpc-') && far.includes(each)));
}
