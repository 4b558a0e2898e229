import type { Container } from '../container.ts';
import type { Deployment } from '../deployment.ts';
import type { RenderedFile } from '../format.ts';
import { serverContainers } from '../server/containers.ts';
import { proxyName, proxyPorts } from '../server/proxy.ts';
import {
  agentByHand,
  agentFolder,
  agentImage,
  agentMemory,
  agentSettings,
  archiveCommand,
  healthCommand,
  stackVariables,
  watchCommand,
} from './settings.ts';

const files = { password: '/run/secrets/admin', authority: '/run/tls/ca.crt' };

/** For the user to fill in. They are files, because everybody who may inspect a container sees its variables. */
export const agentSecretFiles = (): RenderedFile[] => [
  { path: 'secrets/agent.env', text: '# The variables that stack.deploy.agent.notify names.\n', secret: true },
  {
    path: 'secrets/agent-aws',
    text: '# For stack.deploy.agent.store.\n# [default]\n# aws_access_key_id =\n# aws_secret_access_key =\n',
    secret: true,
  },
];

export const agentFiles = (deployment: Deployment): RenderedFile[] =>
  deployment.agent === null
    ? []
    : [
        { path: 'agent/rediscue.yaml', text: agentSettings(deployment, deployment.agent, files) },
        ...agentSecretFiles(),
      ];

export const agentInComposeByHand = (deployment: Deployment): string[] => [
  ...agentByHand(
    deployment,
    `docker compose -f deploy/compose/compose.yaml exec ${deployment.name}-agent`,
    'secrets/agent-aws',
  ),
  ...(deployment.agent?.store === null ? ['`docker compose down --volumes` deletes the backups too.'] : []),
];

/** Empty when the description has no agent. */
export function agentContainers(deployment: Deployment): Container[] {
  const { name, agent, sentinels, tls } = deployment;
  if (agent === null) return [];
  const members = serverContainers(deployment);
  const entries = sentinels > 0 ? members.slice(-sentinels) : members;
  const addresses = entries.map((each) => `${each.name}:${each.ports[0]?.port}`);
  const shared = {
    image: agentImage(agent),
    user: '999:1000',
    environment: {
      ...stackVariables(deployment, addresses, [`${proxyName(deployment)}:${proxyPorts.clients}`]),
      AWS_SHARED_CREDENTIALS_FILE: '/run/secrets/agent-aws',
    },
    ports: [],
    secrets: ['admin', 'agent-aws'],
    files: [
      { source: 'agent/rediscue.yaml', target: `${agentFolder}/rediscue.yaml` },
      { source: 'secrets/agent.env', target: `${agentFolder}/.env` },
      ...(tls ? [{ source: 'secrets/ca.crt', target: files.authority }] : []),
    ],
    // An unpacked backup in a tmpfs would count as memory.
    volumes: [
      { name: `${name}-backups`, target: agentFolder },
      { name: `${name}-agent-scratch`, target: '/tmp' },
    ],
    memoryBytes: agentMemory(deployment),
    stopSeconds: 30,
  };
  // The archive exits if it finds no server at its start.
  const dependsOn = members.map((each) => each.name);
  return [
    { ...shared, name: `${name}-agent`, entrypoint: watchCommand, health: { command: healthCommand } },
    ...(agent.archive ? [{ ...shared, name: `${name}-archive`, entrypoint: archiveCommand, dependsOn }] : []),
  ];
}
