import { alignedTable, commands } from '../../../common/text/markdown.ts';
import type { Deployment } from '../deployment.ts';
import { isValkey } from '../server/version.ts';
import { renderedPage } from './page.ts';

/** Messages in an application's log, their meaning for this stack, and the page of the cause. */
const messages = ({ topology, tls, cache, cloud, replicas }: Deployment): string[][] => [
  ['`ECONNREFUSED`', 'Nothing is running at that address.', 'network/nothing-listening'],
  ['`NOAUTH`', '`REDIS_PASSWORD` is not set where the application runs.', 'auth/password-missing'],
  ['`WRONGPASS`', '`REDIS_PASSWORD` or `REDIS_USERNAME` is wrong.', 'auth/password-wrong'],
  ...(cloud === null ? [['`NOPERM`', 'The user `app` may not run this command.', 'auth/command-denied']] : []),
  ...(topology === 'standalone'
    ? []
    : [
        [
          '`READONLY`',
          'The application writes to a replica: it must ask for the primary.',
          'replication/write-to-replica',
        ],
      ]),
  ...(replicas > 1 && !cache && cloud === null
    ? [['`NOREPLICAS`', 'The primary has lost its replicas, and takes no writes.', 'replication/not-enough-replicas']]
    : []),
  ...(cache ? [] : [['`OOM`', 'The memory is full.', 'memory/full-noeviction']]),
  ...(cloud === null && !cache ? [['`MISCONF`', "Redis can't write to its disk.", 'persistence/writes-blocked']] : []),
  ...(tls || cloud?.provider === 'google'
    ? [['`unable to verify`', '`REDIS_TLS_CA_FILE` is missing or of another stack.', 'tls/untrusted-issuer']]
    : []),
];

export function troublePage(deployment: Deployment): string {
  return renderedPage(
    'Troubleshooting',
    'Ask Rediscue first. It names the cause, the file and line, and a command that fixes it:',
    commands('rediscue diagnose'),
    '## What your application says',
    alignedTable(
      ['message', 'meaning', 'more'],
      ...messages(deployment).map(([message = '', meaning = '', code = '']) => [
        message,
        meaning,
        `\`rediscue explain ${code}\``,
      ]),
    ),
    '## Production',
    production(deployment),
  );
}

function production({ name, image, tls, sentinels, topology, cloud, app }: Deployment): string {
  const { runsOn = 'kubernetes', name: appName = 'app' } = app;
  if (cloud !== null)
    return [
      `See whether somebody has changed it by hand, and whether ${appName} is set up for it:`,
      commands('terraform -chdir=deploy/terraform plan', 'rediscue audit'),
    ].join('\n\n');
  const watcher = `${name}-sentinel`;
  const program = isValkey({ image }) ? 'valkey-cli' : 'redis-cli';
  const encrypted = tls ? ` --tls --cacert ${runsOn === 'compose' ? '/run/tls' : '/run/certificate'}/ca.crt` : '';
  const ask = `sh -c 'REDISCLI_AUTH=$(cat /run/secrets/app) ${program} --user app${encrypted}`;
  if (runsOn === 'compose')
    return [
      commands('cd deploy/compose', 'docker compose ps', `docker compose logs --tail 50 ${name}-1`),
      sentinels > 0 && topology === 'replicated'
        ? 'Which server is the primary:\n\n' +
          `${commands(`docker compose exec ${watcher}-1 ${ask} -p 26379 sentinel get-master-addr-by-name primary'`)}`
        : '',
    ]
      .filter((each) => each !== '')
      .join('\n\n');
  const inSentinel = `kubectl --namespace ${name} exec ${watcher}-0 --`;
  const findPrimary = `${inSentinel} ${ask} -p 26379 sentinel get-master-addr-by-name primary'`;
  return [
    commands(
      `rediscue diagnose --context production --namespace ${name}`,
      `kubectl --namespace ${name} get pods`,
      `kubectl --namespace ${name} logs ${name}-0 --tail 50`,
    ),
    sentinels > 0 && topology === 'replicated' ? `Which server is the primary:\n\n${commands(findPrimary)}` : '',
  ]
    .filter((each) => each !== '')
    .join('\n\n');
}
