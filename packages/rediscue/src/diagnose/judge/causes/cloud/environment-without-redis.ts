import type { ProjectView, Verdict } from '../define.ts';
import { fix } from '../fixes/index.ts';
import { clientOf } from './clients/index.ts';
import { type CloudService, concerning, describe, targetsFor } from './cloud.ts';
import { isLinked, whyWrong } from './wrong-variable.ts';

/** An environment without a Redis, while a variable of an app should lead to one there. */
export function environmentsWithoutRedis(project: ProjectView): Verdict {
  const { instances, listings, services } = project.cloud;
  return listings
    .filter((listing) => listing.kind === 'instance' && isLinked(listing))
    .map((listing): Verdict => {
      const { provider, region, place } = listing;
      if (instances.some((each) => each.provider === provider && each.region === region)) return null;
      const isLost = (service: CloudService) =>
        service.variables.some((variable) => whyWrong(service, variable, project) !== null);
      const users = services.filter((each) => each.provider === provider && each.region === region && isLost(each));
      const [first] = users;
      if (first === undefined) return null;
      const names = users.map(({ name }) => name).join(' and ');
      const client = clientOf(listing);
      const url = first.variables.find((variable) => whyWrong(first, variable, project) !== null)?.name ?? 'REDIS_URL';
      return {
        which: region,
        summary: `The environment ${region} has no Redis, but ${names} ${users.length === 1 ? 'needs' : 'need'} one.`,
        why: `${region} has no Redis`,
        evidence: 'cloud',
        where: [place, first.place],
        ...concerning(
          users.flatMap((service) => targetsFor(project, service)),
          users,
        ),
        remedies: fix(
          'Add one, and refer to it',
          [
            client.create({ ...listing, name: 'Redis' }, project.cloud),
            client.setVariable(first, url, client.referTo(url, 'Redis') ?? ''),
          ],
          { verify: describe({ ...listing, name: null }) },
        ),
      };
    });
}
