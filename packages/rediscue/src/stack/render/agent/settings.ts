import type { AgentDeployment, Deployment } from '../deployment.ts';
import { renderErrors } from '../errors.ts';
import { yamlText } from '../yaml.ts';
import { agentTarget, proxyVariable } from './names.ts';

/** The agent's project folder in a container. It has its settings, its history, and the backups. */
export const agentFolder = '/var/lib/rediscue';

export const watchCommand = ['rediscue', 'watch'] as const;
/** The scheduled `verify` needs as much memory as this test, so once a day is enough. */
export const archiveCommand = ['rediscue', 'archive', agentTarget, '--test-every', '24h'] as const;
/** The agent only listens on its own loopback address. */
export const healthCommand = ['wget', '-q', '-O', '/dev/null', 'http://127.0.0.1:7379/metrics'] as const;

/** Room for a temporary server with all data of one primary, and for Rediscue itself. */
export const agentMemory = ({ memoryBytes }: Deployment): number => memoryBytes + 512 * 1024 ** 2;

/** Throws `render/cannot-work` when there is none. */
export function agentImage({ image }: AgentDeployment): string {
  if (image !== null) return image;
  throw renderErrors.cannotRender({
    setting: 'stack.deploy.agent',
    why: 'the agent needs an image, and none is published',
    right: "Build one from Rediscue's Dockerfile, push it to your registry, and set stack.deploy.agent.image.",
  });
}

/** `addresses`: those of the Sentinels, if the stack has any, and of the servers otherwise. */
function stackUrl({ topology, tls }: Deployment, addresses: readonly string[]): string {
  const scheme = { standalone: 'redis', replicated: 'sentinel', cluster: 'cluster' }[topology];
  return `${scheme}${tls ? 's' : ''}://${addresses.join(',')}${topology === 'replicated' ? '/primary' : ''}`;
}

/** The variables that tell the agent where the stack is. `proxies` count only if the stack has the proxy. */
export const stackVariables = (
  deployment: Deployment,
  addresses: readonly string[],
  proxies: readonly string[],
): Record<string, string> => ({
  REDISCUE_STACK_URL: stackUrl(deployment, addresses),
  ...(deployment.proxy && { [proxyVariable]: proxies.join(',') }),
});

/**
 * The agent's rediscue.yaml. The address of the stack is in REDISCUE_STACK_URL, because a chart only knows it when it
 * is installed. A restore replaces all data, so the user is `admin`.
 */
export function agentSettings(
  { tls, cache }: Deployment,
  { store, schedule, notify }: AgentDeployment,
  files: { password: string; authority: string },
): string {
  const target = { urlEnv: 'REDISCUE_STACK_URL', username: 'admin', passwordFile: files.password };
  const usual = cache ? undefined : { backup: '02:00', verify: '03:00', prune: '04:00' };
  return yamlText(
    {
      targets: { [agentTarget]: { ...target, ...(tls && { tls: { caFile: files.authority } }) } },
      backup: cache && store === null && schedule === undefined ? undefined : { store: store ?? 'backups' },
      watch: { schedule: schedule === undefined ? usual : { ...usual, ...schedule }, notify },
    },
    "From `stack.deploy.agent` in your project's rediscue.yaml.",
  );
}

/** Instructions for the user. `run` is the prefix for `rediscue` to run it as the agent does. */
export function agentByHand({ agent, cache }: Deployment, run: string, variables: string): string[] {
  if (agent === null) return [];
  const backups = [
    `When the stack runs, make the first backup: \`${run} rediscue backup create\`.`,
    agent.store === null
      ? "The backups are on the agent's own volume. To keep them if its disk is lost, set stack.deploy.agent.store."
      : `Put the credentials for the bucket into ${variables}.`,
  ];
  return [
    ...(cache ? [] : backups),
    ...(agent.notify === undefined ? ['To hear of an outage or a failed backup, set stack.deploy.agent.notify.'] : []),
  ];
}
