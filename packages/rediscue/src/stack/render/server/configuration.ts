import { type Directive, writtenDirectives } from '../../files/directives.ts';
import { patience } from '../../files/sentinel-configuration.ts';
import { isSince } from '../../files/server-program.ts';
import { defaultUserOff, rightsOf } from '../../files/users.ts';
import { cacheDirectives, memoryText, usualDirectives } from '../../files/usual-directives.ts';
import type { Deployment } from '../deployment.ts';
import { isValkey, versionOf } from './version.ts';

/**
 * The rest of a container's memory is for copies during snapshots, buffers of clients and replicas, and fragmentation.
 */
export const memoryShare = 0.75;

/** The settings that all servers share. The start script adds addresses, passwords and the role. */
export const serverConfiguration = (deployment: Deployment): string => writtenDirectives(serverDirectives(deployment));

export function serverDirectives(deployment: Deployment): Directive[] {
  const { primaries, replicas, memoryBytes, cache, directives } = deployment;
  const nodes = Array.from({ length: primaries * (1 + replicas) }, (_, index) => ({
    name: `node-${index + 1}`,
    port: 0,
  }));
  const own: Directive[] = Object.entries({
    maxmemory: memoryText(memoryBytes * memoryShare),
    // A replica would keep the snapshot of its last full copy, and bring those old values back after a restart.
    ...(cache ? { ...cacheDirectives, 'rdb-del-sync-files': 'yes' } : {}),
    ...directives,
  });
  // Containers share the machine's cores with others, so each can only rely on one thread.
  const usual = usualDirectives({ nodes, primaries }, versionOf(deployment), { memoryBytes, cores: nodes.length });
  return [
    ['bind', '* -::*'],
    ['protected-mode', 'yes'],
    ...(deployment.topology === 'cluster' ? clusterDirectives(deployment) : []),
    ...usual.filter(([name]) => !own.some((each) => each[0] === name)),
    ...own,
  ];
}

const clusterDirectives = ({ profile }: Deployment): Directive[] => [
  ['cluster-enabled', 'yes'],
  ['cluster-config-file', 'nodes.conf'],
  ['cluster-node-timeout', String(profile.silentMs)],
  // Clients are redirected to names, because addresses change.
  ['cluster-preferred-endpoint-type', 'hostname'],
];

export const sentinelConfiguration = ({ profile }: Deployment): string =>
  writtenDirectives([['bind', '* -::*'], ...patience(profile)]);

/** The users' rights. The start script adds the passwords. A user without one can't log in. */
export function usersOf(member: 'node' | 'sentinel', deployment: Deployment): string {
  // Only `rediscue up` has a supervisor.
  const users = rightsOf(member, versionOf(deployment), deployment.topology).filter(([name]) => name !== 'supervisor');
  // Since 1.87, redis_exporter reads Valkey's log of commands, and a refusal would look like an attack. Redis does not
  // start with that right.
  const more = (name: string) =>
    name === 'metrics' && member === 'node' && hasCommandLog(deployment) ? ' +commandlog|len' : '';
  const lines = users.map(([name, rights]) => `user ${name} on ${rights}${more(name)}`);
  const proxy = member === 'sentinel' && deployment.proxy ? [proxyRule] : [];
  return `${[defaultUserOff, ...lines, ...proxy].join('\n')}\n`;
}

/** The two questions of start-proxy.sh. The servers don't have this user. */
const proxyRule = 'user proxy on resetkeys resetchannels -@all +sentinel|get-master-addr-by-name +sentinel|replicas';

const hasCommandLog = (deployment: Deployment): boolean =>
  isValkey(deployment) && isSince(versionOf(deployment), '8.1');
