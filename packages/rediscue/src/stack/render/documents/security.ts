import { alignedTable, commands, list } from '../../../common/text/markdown.ts';
import type { Deployment } from '../deployment.ts';
import { passwordIn } from '../env/password.ts';
import { renderedPage } from './page.ts';

export function securityPage(deployment: Deployment): string {
  const { name, cloud, app, tls, sentinels, proxy } = deployment;
  const isOwn = cloud === null;
  const isKubernetes = (app.runsOn ?? 'kubernetes') === 'kubernetes';
  const reachable = isKubernetes
    ? `Only pods with the label \`${name}-client: "true"\` reach Redis. A network policy keeps out all others.`
    : 'Redis listens on the loopback address of the server and in the network of its containers, and nowhere else.';
  return renderedPage(
    'Security',
    '## Who may do what',
    isOwn
      ? alignedTable(
          ['user', 'for', 'may'],
          [
            '`app`',
            'your application',
            'read and write keys; not empty the server, list all keys at once or change settings',
          ],
          ['`metrics`', 'monitoring', 'read numbers; neither keys nor settings'],
          ['`admin`', 'people in an emergency', 'everything'],
          ['`replication`', 'replicas', 'copy the data'],
          ...(sentinels > 0 ? [['`sentinel`', 'Sentinels', 'make another server the primary']] : []),
          ...(proxy ? [['`proxy`', 'HAProxy', 'ask the Sentinels for the primary']] : []),
        )
      : 'There is one user with one password, which may do everything. Give it to your application alone.',
    isOwn ? 'Nobody gets in without a password: the default user is off.' : '',
    '## Where the passwords are',
    list(
      `Your application logs in ${isOwn ? 'as `app`' : 'without a user name'}. ${passwordIn(deployment)}`,
      "On a developer's machine they are in `.rediscue/`, and are different ones.",
      'Git has none of them. `rediscue audit` finds one that got there, and exits with 1.',
    ),
    '## Who can reach it',
    isOwn ? reachable : reachableAt[cloud.provider],
    '## Encryption',
    tls || !isOwn
      ? 'Every connection is encrypted.'
      : 'Connections are not encrypted. That is safe only in a network that nobody else uses. To encrypt them, set ' +
          '`stack.tls: true` in rediscue.yaml and render again with `--stopped`: the stack has to stop once.',
    '## When a password got out',
    newPassword(deployment),
    'Then give it to your application and deploy that. Connections that were open before stay open until their ' +
      'server restarts.',
  );
}

const reachableAt = {
  upstash: 'It has a public address: the password is all that protects it.',
  aws: 'Only your private network reaches it.',
  google: 'Only your private network reaches it.',
};

/** How to replace the application's password. */
function newPassword({ cloud, app }: Deployment): string {
  if (cloud?.provider === 'aws')
    return (
      `${commands('terraform -chdir=deploy/terraform apply -replace=random_password.redis')}\n\n` +
      'ElastiCache still accepts the old password. To end that, set the new one once more in the console of AWS, ' +
      'with the strategy SET.'
    );
  if (cloud !== null)
    return (
      'Replace it in the console of ' +
      `${cloud.provider === 'google' ? 'Google Cloud (AUTH off, then on)' : 'Upstash'}, and run \`terraform ` +
      'refresh`.'
    );
  const format = app.runsOn ?? 'kubernetes';
  return commands(
    `rm deploy/${format}/secrets/app`,
    `rediscue render ${format}`,
    format === 'compose' ? 'deploy/compose/restart.sh' : 'kubectl apply --kustomize deploy/kubernetes',
  );
}
