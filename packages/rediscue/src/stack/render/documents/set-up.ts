import { alignedTable, commands } from '../../../common/text/markdown.ts';
import type { Deployment } from '../deployment.ts';
import { inDevelopment } from '../reach.ts';
import { renderedPage } from './page.ts';

const kinds = {
  standalone: () => 'one server',
  replicated: ({ replicas, sentinels }: Deployment) =>
    `a primary, ${replicas} ${replicas === 1 ? 'replica' : 'replicas'} and ${sentinels} Sentinels`,
  cluster: ({ primaries, replicas }: Deployment) =>
    `a cluster of ${primaries} primaries with ${replicas} ${replicas === 1 ? 'replica' : 'replicas'} each`,
};

/** The kind of stack, in words. */
export const kindOf = (deployment: Deployment): string => kinds[deployment.topology](deployment);

export function setUpPage(deployment: Deployment): string {
  const { name, topology, tls, postgres } = deployment;
  const { entryPoints } = inDevelopment(deployment);
  const addresses = entryPoints.map(({ host, port }) => `${host}:${port}`).join(',');
  const variable = { standalone: 'REDIS_HOST', replicated: 'REDIS_SENTINELS', cluster: 'REDIS_CLUSTER_NODES' }[
    topology
  ];
  return renderedPage(
    'Set up Redis on your machine',
    `You need Node.js 26${postgres === null ? '' : ', Docker'} and redis-server. This starts ` +
      `${kindOf(deployment)}, as in production:`,
    commands('rediscue up'),
    'Start your application in another terminal:',
    commands(
      ...(postgres === null
        ? []
        : [
            'rediscue render compose',
            `docker compose --project-directory deploy/compose up --detach --wait ${name}-postgres`,
            'export PGPASSWORD=$(cat deploy/compose/secrets/postgres)',
          ]),
      'node --env-file=.env.development --env-file=.rediscue/connect.env server.js',
    ),
    'Your application finds Redis by these variables:',
    alignedTable(
      ['variable', 'value'],
      [`\`${variable}\``, `\`${topology === 'standalone' ? (entryPoints[0]?.host ?? '') : addresses}\``],
      ...(topology === 'standalone' ? [['`REDIS_PORT`', `\`${entryPoints[0]?.port}\``]] : []),
      ...(topology === 'replicated' ? [['`REDIS_SENTINEL_NAME`', '`primary`']] : []),
      ['`REDIS_USERNAME`', '`app`'],
      ['`REDIS_PASSWORD`', 'in `.rediscue/connect.env`, which git does not get'],
      ...(tls ? [['`REDIS_TLS_CA_FILE`', '`.rediscue/tls/ca.crt`']] : []),
    ),
    topology === 'standalone'
      ? ''
      : 'Connect by these addresses and not to one server: the primary changes. `rediscue connect node-redis` ' +
          'prints code that does it.',
    '## Every day',
    alignedTable(
      ['to', 'run'],
      ['see what runs', '`rediscue status`'],
      ['open redis-cli', '`.rediscue/cli`'],
      ["find out why your application can't connect", '`rediscue diagnose`'],
      ['stop it and keep the data', 'Ctrl-C, or `rediscue down`'],
      ['start with no data', '`rediscue down --delete-data`, then `rediscue up`'],
    ),
  );
}
