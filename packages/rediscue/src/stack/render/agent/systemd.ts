import { addressText } from '../../../common/network/address.ts';
import type { Deployment } from '../deployment.ts';
import type { RenderedFile } from '../format.ts';
import { proxyPorts } from '../server/proxy.ts';
import { always } from '../systemd/units.ts';
import { agentSecretFiles } from './containers.ts';
import { agentByHand, agentMemory, agentSettings, archiveCommand, stackVariables, watchCommand } from './settings.ts';

/** The last machine, because the first one has the first primary. */
export const agentHost = ({ hosts }: Deployment): string => hosts.at(-1) as string;

const folderOf = ({ name }: Deployment): string => `/var/lib/rediscue/${name}/agent`;

export const agentInSystemdByHand = (deployment: Deployment): string[] =>
  deployment.agent === null
    ? []
    : [
        `Install Node.js 26 and Rediscue on ${agentHost(deployment)}, ` +
          'so that `rediscue` is in /usr/local/bin or /usr/bin.',
        ...agentByHand(deployment, `sudo -iu ${userOf(deployment)}`, 'secrets/agent-aws'),
      ];

/** Not a dynamic user: people run commands as this user, to restore a backup. A name has at most 31 letters. */
export const userOf = ({ name }: Deployment): string => `rediscue-${name}`.slice(0, 31);

/** install.sh copies `agent/` and the secrets into the home folder of the agent's user. */
export function agentUnitFiles(deployment: Deployment, addresses: readonly string[]): RenderedFile[] {
  const { name, agent } = deployment;
  if (agent === null) return [];
  const settings = agentSettings(deployment, agent, { password: 'secrets/admin', authority: 'secrets/ca.crt' });
  const proxies = deployment.hosts.map((host) => addressText({ host, port: proxyPorts.clients }));
  const variables = Object.entries(stackVariables(deployment, addresses, proxies));
  return [
    { path: 'agent/rediscue.yaml', text: settings },
    { path: 'agent/stack.env', text: variables.map(([key, value]) => `${key}=${value}\n`).join('') },
    { path: `agent/${name}-agent.service`, text: unitText(deployment, 'agent', watchCommand) },
    ...(agent.archive
      ? [{ path: `agent/${name}-archive.service`, text: unitText(deployment, 'archive', archiveCommand) }]
      : []),
    ...agentSecretFiles(),
  ];
}

/** Node.js compiles code while it runs, and lists the machine's addresses through netlink. */
const rights = always
  .replace(/^(DynamicUser|MemoryDenyWriteExecute|StateDirectoryMode)=.*\n/gm, '')
  .replace(/^RestartSec=.*$/m, 'RestartSec=10')
  .replace('AF_INET6', 'AF_INET6 AF_NETLINK')
  .concat('\nSystemCallErrorNumber=EPERM');

const unitText = (deployment: Deployment, what: string, command: readonly string[]): string => `\
[Unit]
Description=Rediscue ${what} of the stack ${deployment.name}
Wants=network-online.target
After=network-online.target
StartLimitIntervalSec=0

[Service]
Type=exec
User=${userOf(deployment)}
WorkingDirectory=${folderOf(deployment)}
ReadWritePaths=${folderOf(deployment)}
ExecStart=/usr/bin/env ${command.join(' ')}
MemoryMax=${Math.floor(agentMemory(deployment) / 1024 ** 2)}M
${rights}

[Install]
WantedBy=multi-user.target
`;
