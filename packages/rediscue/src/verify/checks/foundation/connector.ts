import { connectorOf, targetsFor } from '../../../diagnose/judge/causes/cloud/cloud.ts';
import { looksFrom } from '../../../diagnose/judge/causes/live/index.ts';
import type { TargetView } from '../../../diagnose/judge/causes/view.ts';
import { CheckFailed } from '../../../redis/checks/check.ts';
import { connectedTo } from '../../app-clients.ts';
import { defineCheck } from '../../check.ts';
import { forEachRedis } from '../../for-each-redis.ts';
import { pingEach } from '../../ping.ts';
import { targetView } from '../../view.ts';

export default defineCheck({
  name: 'connector',
  category: 'foundation',
  level: 'must',
  what: 'What the app runs on has a connection to the network of Redis.',
  causes: [
    'cloud/no-vpc-access',
    'config/localhost-in-container',
    'config/service-name-outside-network',
    'network/port-not-published',
    'network/not-same-network',
  ],
  run: (subject) =>
    forEachRedis(subject, async (redis) => {
      const servers = await pingEach(redis, subject);
      const view = targetView(subject, redis);
      const known = view === undefined ? null : (ofServices(view) ?? ofContainers(view) ?? ofThisMachine(view));
      if (known !== null) return { summary: known, servers };
      const { app } = await connectedTo(redis, subject);
      if (app.length > 0) return { summary: `${app.join(', ')} reached ${redis.name}.`, servers };
      const [service] = view?.project.objects('cloud-service') ?? [];
      throw new CheckFailed(
        service === undefined
          ? `Nothing shows where the app runs that uses ${redis.name}.`
          : `Nothing shows whether ${service.name} (${service.place.file}) can reach ${redis.name}.`,
        'Start the app, or run this on its machine. For a service in a cloud, save what the provider says about it, ' +
          'and add --cloud-facts FILE: see docs/cloud-facts.md.',
        { servers },
      );
    }),
});

/** Uses the cloud provider's description of each service that uses this Redis. Null if no such service is known. */
function ofServices(view: TargetView): string | null {
  const { cloud } = view.project;
  const services = cloud.services.filter((service) => targetsFor(view.project, service).includes(view));
  const ways = services.map((service) => {
    const { product, name, access, network } = service;
    const who = `${product} ${name}`;
    const connector = connectorOf(cloud, service);
    if (access === 'unknown')
      throw new CheckFailed(
        `The cloud facts don't say how ${who} is connected to a network.`,
        'Add the whole description of the service to the file: see docs/cloud-facts.md.',
      );
    if (access === 'connector' && connector !== undefined && connector.state !== 'ready')
      throw new CheckFailed(`The connector ${connector.name} of ${who} isn't ready: ${connector.status}.`);
    if (access === 'connector')
      return `${who} uses the connector ${connector?.name ?? service.connector?.split('/').at(-1)}.`;
    return access === 'none' ? `${who} uses the public address.` : `${who} is in the network ${network ?? 'of Redis'}.`;
  });
  return ways.length === 0 ? null : ways.join(' ');
}

/** Uses the connections that the diagnosis made from each container of the app. */
function ofContainers({ entries }: TargetView): string | null {
  const looks = entries.flatMap(looksFrom);
  const cut = looks.find(({ reaches }) => !reaches);
  if (cut !== undefined) throw new CheckFailed(`The container ${cut.from} can't reach Redis.`);
  return looks.length === 0
    ? null
    : looks.map(({ from, networks }) => `The container ${from} reaches it through ${networks.join(', ')}.`).join(' ');
}

/** Applies if the project's files run the app on this machine, and deploy it to no cloud. */
function ofThisMachine({ consumers, project }: TargetView): string | null {
  const here = consumers.find(({ runs, looked }) => runs === 'host' && looked === 'here');
  return here === undefined || project.objects('cloud-service').length > 0
    ? null
    : `This machine reaches it, and runs ${here.name}.`;
}
