import { basename } from 'node:path';
import type { Target } from '../../../../redis/target/index.ts';
import { type InspectedContainer, variablesOf } from '../../probes/runtime/inspect.ts';

const production = /(?:^|[^a-z])(?:prod|production)(?:$|[^a-z])/i;
/** NODE_ENV, RAILS_ENV and the like are missing: most images set them to `production` wherever they run. */
const environmentNames = ['ENVIRONMENT', 'ENV', 'STAGE', 'DEPLOY_ENV', 'DEPLOYMENT_ENVIRONMENT', 'SENTRY_ENVIRONMENT'];

/** A target that rediscue.yaml calls production. Null if its address isn't known here. */
export interface ProductionTarget {
  name: string;
  target: Target | null;
}

const hostsOf = ({ fact }: Target): string[] => fact.addresses.map(({ host }) => host.toLowerCase());

/** Why the container may be production, as a clause; null if nothing says so. `used`: the targets that it is given. */
export function whyProduction(
  container: Pick<InspectedContainer, 'entry' | 'environment' | 'composeFiles'>,
  used: readonly Target[],
  marked: readonly ProductionTarget[],
): string | null {
  const variables = variablesOf(container);
  const words = new Set([...variables.values()].flatMap((value) => value.toLowerCase().split(/[^\w.-]+/)));
  const hosts = used.flatMap(hostsOf);
  for (const { name, target } of marked) {
    if (
      target !== null &&
      hostsOf(target).some((host) => hosts.includes(host) || (host.includes('.') && words.has(host)))
    )
      return `it uses the server of ${name}, which is production in rediscue.yaml`;
    if (target === null || used.length === 0)
      return `it may use the server of ${name}, which is production in rediscue.yaml`;
  }
  const variable = environmentNames.find((name) => production.test(variables.get(name) ?? ''));
  if (variable !== undefined) return `its variable ${variable} says that it is production`;
  const { name, project } = container.entry;
  const named = [name, project ?? '', ...container.composeFiles.map((file) => basename(file)), ...hosts].find((each) =>
    production.test(each),
  );
  return named === undefined ? null : `the name ${named} says that it is production`;
}
