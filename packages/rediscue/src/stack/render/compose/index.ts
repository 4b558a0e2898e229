import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { agentContainers, agentFiles, agentInComposeByHand } from '../agent/containers.ts';
import { certificateFiles } from '../certificates.ts';
import type { Container } from '../container.ts';
import type { Deployment } from '../deployment.ts';
import type { Format } from '../format.ts';
import { imageIn } from '../images.ts';
import { monitoringByHand, monitoringContainers, monitoringFiles } from '../monitoring/index.ts';
import { passwordFiles, secretsIgnored } from '../passwords.ts';
import { postgresContainers, postgresFiles } from '../postgres/index.ts';
import { urlByHand } from '../reach.ts';
import { serverContainers } from '../server/containers.ts';
import { serverFiles } from '../server/index.ts';
import { proxyContainers } from '../server/proxy.ts';
import { composeFile } from './project.ts';

export const compose: Format = {
  name: 'compose',
  what: 'The stack for Docker Compose or Podman, on one machine',
  folder: 'deploy/compose',
  render: (deployment, existing) => ({
    files: [
      {
        path: 'compose.yaml',
        text: composeFile(deployment, keepAddresses(containersOf(deployment), existing?.('compose.yaml') ?? '')),
      },
      {
        path: 'restart.sh',
        text: readFileSync(join(import.meta.dirname, 'restart.sh'), 'utf8'),
        executable: true as const,
      },
      ...serverFiles(deployment),
      ...agentFiles(deployment),
      ...postgresFiles(deployment),
      ...(deployment.monitoring ? monitoringFiles(deployment) : []),
      ...passwordFiles(deployment),
      secretsIgnored,
    ].map((file) => ('secret' in file ? { ...file, mounted: true as const } : file)),
    byHand: [
      ...urlByHand(deployment, 'compose'),
      ...agentInComposeByHand(deployment),
      ...(deployment.monitoring ? monitoringByHand(deployment) : []),
    ],
    next: ['docker compose -f deploy/compose/compose.yaml up -d --wait'],
  }),
  stack: {
    serverFolder: 'server',
    withoutSecrets: 'render',
    isNewHere: async (deployment, context) => (await import('./new-here.ts')).isNewHere(deployment, context),
    earlier: (existing) => {
      const text = existing('compose.yaml') ?? '';
      const servers = text.match(/\/start-node\.sh/g)?.length ?? 0;
      return servers === 0 ? null : { servers, tls: text.includes('REDISCUE_TLS'), image: imageIn(text) };
    },
    stop: () => ['docker compose -f deploy/compose/compose.yaml down --remove-orphans'],
    // `up` would restart all Sentinels at once, and no server whose only change is in a mounted file.
    restart: ['sh deploy/compose/restart.sh'],
  },
  certificates: async (deployment, kept) =>
    deployment.tls ? certificateFiles(deployment.name, namesOf(membersOf(deployment)), kept) : [],
};

const membersOf = (deployment: Deployment): Container[] => [
  ...serverContainers(deployment),
  ...proxyContainers(deployment),
];

const containersOf = (deployment: Deployment): Container[] => [
  ...membersOf(deployment),
  ...agentContainers(deployment),
  ...postgresContainers(deployment),
  ...(deployment.monitoring ? monitoringContainers(deployment) : []),
];

/** A running container holds its address until it restarts. So each keeps its own, and new ones get unused ones. */
function keepAddresses(containers: readonly Container[], earlier: string): Container[] {
  const lines = [...earlier.matchAll(/^ {2}- ([\w-]+):\d+\.\d+\.\d+\.(\d+)$/gm)];
  const numbers = new Map(lines.map(([, name, number]) => [name, Number(number)]));
  return containers.map((each) => {
    if (each.address === undefined) return each;
    const address = each.address.replace(/\d+$/, (usual) => {
      for (let free = Number(usual); !numbers.has(each.name); free += 1)
        if (![...numbers.values()].includes(free)) numbers.set(each.name, free);
      return String(numbers.get(each.name));
    });
    return { ...each, address };
  });
}

const namesOf = (containers: readonly Container[]): string[] => containers.map(({ name }) => name);
