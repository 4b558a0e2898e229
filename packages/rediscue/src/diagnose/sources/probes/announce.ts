import { networkInterfaces } from 'node:os';
import { isOwnMachine } from '../../../common/network/own-machine.ts';
import { otherUserAdvice } from '../../../facts/diagnosis/not-checked.ts';
import type { Answer } from '../../../facts/index.ts';
import { isAddress, membersOf } from '../../../redis/cluster-members.ts';
import { needsOtherUser } from '../../../redis/errors/reply.ts';
import { numberOf, parseInfoReplicas } from '../../../redis/index.ts';
import { endpointAt } from '../../../redis/target/render.ts';
import type { Endpoint, Target } from '../../../redis/target/types.ts';
import type { ProbeContext } from './context.ts';
import type { AnnouncedEndpoint, Announcements } from './interface.ts';

/** Replicas or Sentinels that one server may send us to. */
export const maxNodes = 32;
export const maxPrimaries = 4;

/**
 * The servers that a server's facts name. Addresses from Sentinel and cluster are taken as they are, because clients
 * use them too. Addresses from replication are between servers, so a loopback address there means that machine, not
 * ours.
 */
export const announcements: Announcements = (endpoint, target, context) => {
  const name = target.fact.name;
  const value = <K extends 'sentinel' | 'cluster' | 'role' | 'info'>(probe: K): Answer<K> | undefined => {
    const fact = context.get(probe, endpoint.subject, name) as { state: string; value?: Answer<K> } | undefined;
    return fact?.state === 'ok' ? fact.value : undefined;
  };
  const announced = (): AnnouncedEndpoint[] => {
    const sentinel = value('sentinel');
    if (sentinel !== undefined) return ofSentinel(sentinel, target.fact.primaryName);
    const cluster = value('cluster');
    if (cluster !== undefined) return ofCluster(cluster, endpoint);
    const listing = context.get('cluster', endpoint.subject, name);
    if (listing?.state === 'refused' && needsOtherUser(listing.reply) && endpoint.announcedBy === undefined)
      context.skip(
        { what: `other cluster nodes of ${name}`, target: name },
        `the user may not list them. ${otherUserAdvice('+cluster|info +cluster|nodes')}`,
      );
    const replication = ofReplication(value('role'), value('info'));
    return [
      ...ofName(endpoint, target, context),
      ...(isHere(endpoint, name, context)
        ? replication
        : replication.filter((each) => !isOwnMachine(each.endpoint.host))),
    ];
  };
  return announced().map((each) => ({ ...each, endpoint: { ...each.endpoint, announcedBy: endpoint.subject } }));
};

function ofSentinel({ primaries }: Answer<'sentinel'>, wanted: string | null): AnnouncedEndpoint[] {
  const chosen =
    wanted === null ? primaries.slice(0, maxPrimaries) : primaries.filter((primary) => primary.name === wanted);
  const found: AnnouncedEndpoint[] = [];
  const add = (as: AnnouncedEndpoint['as'], host: string, port: number) => {
    const endpoint = announcedAt(host, port);
    if (endpoint !== null) found.push({ endpoint, as, from: 'sentinel' });
  };
  for (const primary of chosen) {
    if (primary.answered !== null) add('primary', primary.answered.host, primary.answered.port);
    for (const { host, port } of primary.replicaList.slice(0, maxNodes)) add('replica', host, port);
    for (const { host, port } of primary.sentinelList.slice(0, maxNodes)) add('sentinel', host, port);
  }
  return found;
}

const ofCluster = ({ nodes }: Answer<'cluster'>, asked: Endpoint): AnnouncedEndpoint[] =>
  membersOf(nodes, asked).flatMap(({ endpoint, isAsked }): AnnouncedEndpoint[] =>
    endpoint === null || isAsked ? [] : [{ endpoint, as: 'node', from: 'cluster' }],
  );

/**
 * One name may have several servers, and each connection reaches another of them. The IPv4 and IPv6 address of one host
 * are no such case, and with TLS the name is needed.
 */
function ofName(endpoint: Endpoint, { fact }: Target, context: ProbeContext): AnnouncedEndpoint[] {
  const connect = context.get('connect', endpoint.subject, fact.name);
  const used = connect?.used;
  if (!connect || !used || fact.tls || fact.kind !== 'server' || endpoint.path !== null) return [];
  const others = connect.attempts.filter(
    ({ address, state }) => state === 'connected' && address !== used && address.includes(':') === used.includes(':'),
  );
  return others.flatMap(({ address }) => {
    const other = announcedAt(address, endpoint.port);
    return other === null ? [] : [{ endpoint: other, as: 'entry' as const, from: 'name' as const }];
  });
}

/** By ROLE and by INFO: INFO alone is what many accounts may ask. */
function ofReplication(role: Answer<'role'> | undefined, info: Answer<'info'> | undefined): AnnouncedEndpoint[] {
  const found: AnnouncedEndpoint[] = [];
  const add = (as: AnnouncedEndpoint['as'], host: string | undefined, port: number | undefined) => {
    const endpoint = host === undefined || port === undefined ? null : announcedAt(host, port);
    if (endpoint !== null && found.length < maxNodes) found.push({ endpoint, as, from: 'replication' });
  };
  if (role?.role === 'replica') add('primary', role.primaryHost, role.primaryPort);
  else add('primary', info?.master_host, numberOf(info?.master_port));
  // ROLE leaves out a replica until it has acknowledged for the first time.
  if (role?.role === 'primary') for (const { host, port } of role.replicas) add('replica', host, port);
  if (info !== undefined)
    for (const { host, port } of parseInfoReplicas(new Map(Object.entries(info))))
      if (!found.some(({ endpoint }) => endpoint.host === host && endpoint.port === port)) add('replica', host, port);
  return found;
}

/** Null for what is no address: an empty host, or the port 0 of a server without a plain port. */
export function announcedAt(host: string, port: number): Endpoint | null {
  return isAddress(host, port) ? endpointAt(host, port) : null;
}

/** Whether the server is on this machine, by the address that was connected to. */
function isHere(endpoint: Endpoint, target: string, context: ProbeContext): boolean {
  if (endpoint.path !== null) return true;
  const used = context.get('connect', endpoint.subject, target)?.used ?? endpoint.host;
  if (isOwnMachine(used)) return true;
  return Object.values(networkInterfaces()).some((addresses) => addresses?.some(({ address }) => address === used));
}
