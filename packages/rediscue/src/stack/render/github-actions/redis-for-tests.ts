import { connectionVariables } from '../../connect/environment.ts';
import { compose } from '../compose/index.ts';
import type { Deployment } from '../deployment.ts';
import type { RenderedFile } from '../format.ts';
import { inProduction } from '../reach.ts';
import { serverContainers } from '../server/containers.ts';

/** The same stack on the machine that runs the tests. Its passwords are created there, for that run only. */
export function redisForTests(deployment: Deployment): RenderedFile[] {
  const here = asSeen(deployment);
  const reach = inProduction(here);
  const lines = (all: readonly string[]) => `${all.join('\n')}\n`;
  return [
    ...compose.render(here).files.filter(({ secret, path }) => !secret && path !== 'restart.sh'),
    // Servers announce the names of their containers, so these have to resolve.
    { path: 'hosts', text: lines(serverContainers(here).map(({ name }) => `127.0.0.1 ${name}`)) },
    { path: 'variables', text: lines(reach === null ? [] : connectionVariables(reach)) },
  ];
}

/** A cloud provider has one address for clients, and always TLS. */
function asSeen(deployment: Deployment): Deployment {
  const onCompose = { ...deployment, monitoring: false, app: { ...deployment.app, runsOn: 'compose' as const } };
  if (deployment.cloud === null) return onCompose;
  const managed = { ...onCompose, cloud: null, tls: true };
  return deployment.topology === 'cluster'
    ? managed
    : { ...managed, topology: 'standalone', replicas: 0, sentinels: 0, quorum: 0 };
}
