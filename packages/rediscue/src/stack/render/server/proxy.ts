import type { Container } from '../container.ts';
import type { Deployment } from '../deployment.ts';
import type { EarlierStack, SecretReader, StackFormat } from '../format.ts';
import { proxyImage } from '../images.ts';
import { secretFilesOf } from '../passwords.ts';
import { serverContainers } from './containers.ts';

/** The first is also that of `rediscue up`. A pod has an address of its own, and uses the port of the servers. */
export const proxyPorts = { clients: 16_379, status: 16_378 } as const;

/** Ten thousand busy clients need two buffers each. */
export const proxyMemory = 384 * 1024 ** 2;

/** The user of the official image. */
const user = '99:99';

export const proxyName = ({ name }: Pick<Deployment, 'name'>): string => `${name}-proxy`;

/** Whether the stack in an output folder was rendered with the proxy. The files of former Sentinels stay there. */
export const hasProxy = ({ serverFolder }: StackFormat, earlier: EarlierStack, existing: SecretReader): boolean =>
  earlier.servers > 1 &&
  !/^cluster-enabled yes$/m.test(existing(`${serverFolder}/redis.conf`) ?? '') &&
  /^user proxy /m.test(existing(`${serverFolder}/sentinel-users.acl`) ?? '');

/** Empty when the stack has no proxy. */
export function proxyContainers(deployment: Deployment): Container[] {
  const [server] = serverContainers(deployment);
  if (!deployment.proxy || server === undefined) return [];
  const { REDISCUE_NODES = '', REDISCUE_SENTINELS = '', REDISCUE_TLS } = server.environment ?? {};
  const status = `127.0.0.1:${proxyPorts.status}`;
  return [
    {
      name: proxyName(deployment),
      image: proxyImage,
      user,
      entrypoint: ['sh', '/etc/rediscue/start-proxy.sh'],
      environment: {
        REDISCUE_PORT: String(proxyPorts.clients),
        REDISCUE_STATUS: status,
        REDISCUE_NODES,
        REDISCUE_SENTINELS,
        ...(REDISCUE_TLS !== undefined && { REDISCUE_TLS }),
        REDISCUE_DATA: '/tmp',
      },
      ports: [{ port: proxyPorts.clients, published: proxyPorts.clients }],
      needsAddresses: true,
      secrets: secretFilesOf(deployment, 'proxy'),
      files: server.files.filter(({ source }) => !source.startsWith('secrets/tls.')),
      volumes: [],
      scratch: ['/tmp'],
      memoryBytes: proxyMemory,
      health: { command: ['wget', '-q', '-O', '/dev/null', `http://${status}/`], startSeconds: 60 },
    },
  ];
}
