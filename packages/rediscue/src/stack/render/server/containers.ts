import type { Container } from '../container.ts';
import type { Deployment } from '../deployment.ts';
import { secretFilesOf } from '../passwords.ts';
import { startSeconds, stopSeconds } from './times.ts';

/** The user of the official images, who owns their data folder. */
const user = '999:1000';
const configuration = '/etc/rediscue';
const certificates = '/run/tls';

export const sentinelMemory = 128 * 1024 ** 2;

/**
 * Servers and Sentinels on one machine. Each has its own port, so that the same addresses are valid inside and outside.
 */
export function serverContainers(deployment: Deployment): Container[] {
  const { name, subnet, image, primaries, replicas, sentinels, quorum, tls, memoryBytes, storageBytes } = deployment;
  const nodes = members(name, primaries * (1 + replicas), 6379);
  const watchers = members(`${name}-sentinel`, sentinels, 26_379);
  const shared = {
    image,
    user,
    files: [
      { source: 'server', target: configuration },
      ...(tls
        ? ['ca.crt', 'tls.crt', 'tls.key'].map((file) => ({
            source: `secrets/${file}`,
            target: `${certificates}/${file}`,
          }))
        : []),
    ],
    health: { command: ['sh', `${configuration}/probe.sh`, 'ready'] },
  };
  const environment = {
    REDISCUE_NODES: nodes.map(address).join(' '),
    ...(sentinels > 0 ? { REDISCUE_SENTINELS: watchers.map(address).join(' '), REDISCUE_QUORUM: String(quorum) } : {}),
    ...(tls ? { REDISCUE_TLS: certificates } : {}),
  };
  const member = ({ host, port }: Member, script: string, number: number) => ({
    ...shared,
    name: host,
    entrypoint: ['sh', `${configuration}/${script}`],
    environment: { REDISCUE_HOST: host, REDISCUE_PORT: String(port), ...environment },
    ports: [{ port, published: port }],
    // The first addresses belong to the network itself.
    address: subnet.replace('0/24', String(10 + number)),
  });
  return [
    ...nodes.map((node, index) => ({
      ...member(node, 'start-node.sh', index),
      secrets: secretFilesOf(deployment, 'node'),
      volumes: [{ name: `${node.host}-data`, target: '/data', sizeBytes: storageBytes }],
      memoryBytes,
      health: { ...shared.health, startSeconds: startSeconds(deployment) },
      stopSeconds,
    })),
    ...watchers.map((watcher, index) => ({
      ...member(watcher, 'start-sentinel.sh', nodes.length + index),
      secrets: secretFilesOf(deployment, 'sentinel'),
      volumes: [{ name: `${watcher.host}-data`, target: '/data' }],
      memoryBytes: sentinelMemory,
    })),
  ];
}

interface Member {
  host: string;
  port: number;
}

const members = (name: string, count: number, port: number): Member[] =>
  Array.from({ length: count }, (_, index) => ({ host: `${name}-${index + 1}`, port: port + index }));

const address = ({ host, port }: Member): string => `${host}:${port}`;
