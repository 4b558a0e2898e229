import { isOwnName } from '../../diagnose/sources/probes/server/own-traces.ts';
import type { ClientLine } from '../../redis/index.ts';

export type ClientKind = 'application' | 'primary' | 'replica' | 'sentinel' | 'rediscue';

/** Connections of one name, user and address. Names are what clients call themselves: text of others. */
export interface ClientGroup {
  kind: ClientKind;
  name: string;
  user: string;
  /** Without the port; empty for a unix socket. */
  address: string;
  connections: number;
  /** The total of the open connections, since each was opened. Null if this server version doesn't report it. */
  bytesReceived: number | null;
  bytesSent: number | null;
  commands: number | null;
  memoryBytes: number | null;
  /** The age of its oldest connection. */
  ageSeconds: number;
}

/** Applications that give each connection a name of its own must not fill the memory. */
const maxGroups = 50;

/** CLIENT LIST, shortened: clients with the most connections come first, and the last group sums up all others. */
export function clientGroups(lines: readonly ClientLine[]): ClientGroup[] {
  const hostOf = (address: string) => (address.startsWith('/') ? '' : address.replace(/:\d+$/, ''));
  const groups = Map.groupBy(lines, (line) =>
    JSON.stringify([kindOf(line), line.name, line.user, hostOf(line.address)]),
  );
  const bySize = [...groups].toSorted(([, one], [, other]) => other.length - one.length);
  const named = bySize.slice(0, maxGroups).map(([key, all]) => {
    const [kind, name, user, address] = JSON.parse(key) as [ClientKind, string, string, string];
    return groupOf({ kind, name, user, address }, all);
  });
  const rest = bySize.slice(maxGroups).flatMap(([, all]) => all);
  return rest.length === 0
    ? named
    : [...named, groupOf({ kind: 'application', name: otherClients, user: '', address: '' }, rest)];
}

/** Other servers say what they are by flags: `M` is our primary, `S` a replica. */
function kindOf({ name, flags }: ClientLine): ClientKind {
  if (flags.includes('M')) return 'primary';
  if (flags.includes('S')) return 'replica';
  if (/^sentinel-[0-9a-f]+-(cmd|pubsub)$/.test(name)) return 'sentinel';
  return isOwnName(name) ? 'rediscue' : 'application';
}

/** No client can have this name: it has a space. */
export const otherClients = 'all others';

/** The name of a client group for people. */
export function clientName({ name, address }: Pick<ClientGroup, 'name' | 'address'>): string {
  if (name === otherClients) return 'Other clients';
  return queueIn(name) ?? (name || `${unnamedClient}, ${address || 'on this machine'}`);
}

/** BullMQ names a worker's connection after its queue: `bull:bWFpbA==`, perhaps with `:w:NAME` or `:qe` after it. */
function queueIn(name: string): string | null {
  const [, encoded = ''] = /^\{?bull\}?:([\w+/]+={0,2})(?::w:.*|:qe)?$/.exec(name) ?? [];
  const queue = Buffer.from(encoded, 'base64').toString();
  const isName = /^[^\p{C}\ufffd]+$/u.test(queue) && Buffer.from(queue).toString('base64') === encoded;
  return isName ? `BullMQ queue ${queue}` : null;
}

/** No client can begin its name like this: it has a space. */
const unnamedClient = 'No name';
export const isUnnamed = (name: string): boolean => name.startsWith(unnamedClient);

const groupOf = (
  about: Pick<ClientGroup, 'kind' | 'name' | 'user' | 'address'>,
  lines: readonly ClientLine[],
): ClientGroup => {
  const total = (field: 'bytesReceived' | 'bytesSent' | 'commands' | 'totalBytes') =>
    lines.reduce<number | null>(
      (sum, { [field]: value }) => (sum === null || value === undefined ? null : sum + value),
      0,
    );
  return {
    ...about,
    connections: lines.length,
    bytesReceived: total('bytesReceived'),
    bytesSent: total('bytesSent'),
    commands: total('commands'),
    memoryBytes: total('totalBytes'),
    ageSeconds: Math.max(...lines.map(({ ageSeconds = 0 }) => ageSeconds)),
  };
};
