import { networkInterfaces } from 'node:os';
import { isIpAddress } from '../../common/network/address.ts';
import { isOwnMachine } from '../../common/network/own-machine.ts';
import { isPlaceholder } from '../../facts/servers/info.ts';
import { configuredName } from '../../facts/targets/source-name.ts';
import { type Endpoint, endpointAt, reachedPort, type Target } from '../../redis/target/index.ts';
import type { ProjectTarget } from '../../run/diagnose/find-targets.ts';
import { type ProxyAddress, proxiesOf, throughSentinels } from '../proxy/planned.ts';
import type { Subject } from '../subject.ts';
import { type KnownTargets, nothingKnown } from './known-targets.ts';

/** A server that is watched. It holds secrets. */
export interface PlannedServer {
  subject: Subject;
  endpoint: Endpoint;
  target: Target;
  isSentinel: boolean;
  /** Nothing of the project runs there, so it counts as down and isn't probed. */
  isAbsent: boolean;
  /** Others named it once, and no longer do: another server may have its address by now. */
  isMissed: boolean;
  /** Targets of the report that lead to it. */
  targets: string[];
  /** Their names in rediscue.yaml. The group has only the first. */
  names?: string[];
  /** Set for an address that should lead to the primary of this group and target. */
  proxyOf?: { group: string; target: string };
}

/** The identity of one server. */
interface ServerIdentity extends Omit<PlannedServer, 'subject'> {
  runId: string | null;
  addresses: readonly string[];
  host: string;
}

/**
 * Every server that a diagnosis went to, once, however many names and variables lead there. Targets that share a server
 * are one group. `machine` is what people call this computer.
 */
export function plan(
  found: readonly ProjectTarget[],
  known: KnownTargets,
  machine: string,
  variable: (name: string) => string | undefined = () => undefined,
): PlannedServer[] {
  const proxies: ProxyAddress[] = [];
  const hosts = new Map<string, string>();
  const groups: { name: string; members: ServerIdentity[] }[] = [];
  for (const declared of found) {
    const { at, announced, runIds, addresses, behind } = known[declared.target.fact.name] ?? nothingKnown;
    const { target, entries, isAbsent } = behind ? throughSentinels(declared, behind) : declared;
    proxies.push(...proxiesOf(declared, behind, variable));
    const others = Object.values(announced).map(({ host, port, by, isSentinel, at: namedAt }) => {
      const endpoint = endpointAt(host, port);
      const via = target.routes?.[endpoint.subject];
      return { endpoint: { ...endpoint, announcedBy: by, ...(via && { via }) }, isSentinel, isMissed: namedAt < at };
    });
    const isSentinel = target.fact.kind === 'sentinel';
    const given = configuredName(target.fact);
    const members = [...entries.map((endpoint) => ({ endpoint, isSentinel, isMissed: false })), ...others].map(
      (each): ServerIdentity => {
        const { subject, path, via, host } = each.endpoint;
        const own = addresses[subject] ?? [];
        const isHere = path !== null || via !== undefined || isOwnAddress(own[0] ?? host);
        const name = own.map((address) => hosts.get(address)).find((one) => one !== undefined) ?? host;
        for (const address of own) hosts.set(address, name);
        const runId = runIds[subject] ?? null;
        return {
          ...each,
          target,
          isAbsent,
          runId,
          addresses: own,
          host: isHere ? machine : name,
          targets: [target.fact.name],
          names: given === null ? [] : [given],
        };
      },
    );
    if (members.length === 0) continue;
    const same = groups.filter((group) => group.members.some((one) => members.some((other) => isSame(one, other))));
    const [group = { name: nameOf(target, groups), members: [] }, ...merged] = same;
    if (same.length === 0) groups.push(group);
    for (const other of merged) groups.splice(groups.indexOf(other), 1);
    for (const member of [...merged.flatMap((other) => other.members), ...members]) {
      const twin = group.members.find((one) => isSame(one, member));
      if (twin === undefined) group.members.push(member);
      else merge(twin, member);
    }
  }
  const servers = groups.flatMap(({ name, members }): PlannedServer[] =>
    members.map(({ runId: _, addresses: __, host, ...member }) => {
      const kind = member.isSentinel ? 'sentinel' : 'server';
      return { ...member, subject: { kind, group: name, host, instance: member.endpoint.subject } };
    }),
  );
  const hostOf = ({ endpoint: { host, via } }: ProxyAddress) =>
    via !== undefined || isOwnAddress(host) ? machine : (hosts.get(host) ?? host);
  return [...servers, ...plannedProxies(proxies, servers, hostOf)];
}

/** Each proxy is a group of its own, because its apps have no Redis when it fails, however healthy the servers are. */
function plannedProxies(
  proxies: readonly ProxyAddress[],
  servers: readonly PlannedServer[],
  hostOf: (proxy: ProxyAddress) => string,
): PlannedServer[] {
  const planned = new Map<string, PlannedServer>();
  for (const proxy of proxies) {
    const { of, ...reached } = proxy;
    const instance = proxy.endpoint.subject;
    const group = servers.find(({ targets }) => targets.includes(of))?.subject.group;
    if (group === undefined || planned.has(instance) || servers.some((each) => each.subject.instance === instance))
      continue;
    const subject = { kind: 'server', group: `proxy ${instance}`, host: hostOf(proxy), instance } as const;
    const proxyOf = { group, target: of };
    planned.set(instance, { ...reached, subject, isSentinel: false, isMissed: false, targets: [], proxyOf });
  }
  return [...planned.values()];
}

/** The group of a target in rediscue.yaml. Without a name, it is the only group, if there is just one. */
export function groupOfTarget(name: string | null, planned: readonly PlannedServer[]): string | null {
  const meant = planned.filter(({ names, proxyOf }) => !proxyOf && (name === null || names?.includes(name)));
  const [group = name, ...others] = new Set(meant.map(({ subject }) => subject.group));
  return others.length === 0 ? group : name;
}

function merge(first: ServerIdentity, other: ServerIdentity): void {
  const targets = [...new Set([...first.targets, ...other.targets])];
  const names = [...new Set([first, other].flatMap((each) => each.names ?? []))];
  const isMissed = first.isMissed && other.isMissed;
  // A replica may refuse its primary's credentials, and have a target with its own.
  const isOnlyWayIn = first.endpoint.announcedBy !== undefined && first.runId === null && other.runId !== null;
  Object.assign(first, isOnlyWayIn && other, { targets, names, isMissed });
}

/** A TLS proxy may choose the server by the name that a client asks for. */
const hasTlsName = ({ target, endpoint }: ServerIdentity): boolean => target.fact.tls && !isIpAddress(endpoint.host);

/** Also under another name. One that has never answered is known by its address alone. */
const isSame = (one: ServerIdentity, other: ServerIdentity): boolean =>
  one.endpoint.subject === other.endpoint.subject ||
  (one.runId !== null && !isPlaceholder('run_id', one.runId) && one.runId === other.runId) ||
  (one.endpoint.path === null &&
    !(hasTlsName(one) && hasTlsName(other)) &&
    reachedPort(one.endpoint) === reachedPort(other.endpoint) &&
    one.addresses.some((each) => other.addresses.includes(each)));

/** The name that people gave it, or its first address. */
function nameOf({ fact }: Target, taken: readonly { name: string }[]): string {
  const [address] = fact.addresses;
  const where = fact.path ?? (address === undefined ? fact.name : endpointAt(address.host, address.port).subject);
  const name = configuredName(fact) ?? fact.primaryName ?? where;
  return taken.some((other) => other.name === name) ? `${name} (${where})` : name;
}

/** Whether it is one of this machine. */
export function isOwnAddress(address: string): boolean {
  if (isOwnMachine(address)) return true;
  return Object.values(networkInterfaces()).some((all) => all?.some((each) => each.address === address));
}
