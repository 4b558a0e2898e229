import type { Profile } from '../profiles.ts';
import { hanging, isHanging, wakeAfter } from './hanging.ts';
import { hasNotAnswered, holdsMore, tooManyDeaths } from './replicated.ts';
import type { NodeView } from './view.ts';

/** One row of a node's cluster table. */
export interface ClusterEntry {
  id: string;
  /** 0 when the address is no longer known, because another node uses it now. */
  port: number;
  role: 'primary' | 'replica';
  primaryId: string | null;
  /** The number of slots that it serves. */
  slots: number;
}

/** One node's view of the cluster. */
export interface ClusterTable {
  self: ClusterEntry;
  others: readonly ClusterEntry[];
  /** It answers commands for keys, or redirects them. */
  isServing: boolean;
}

export interface ClusterNodeView extends NodeView {
  /** Null until it has answered. */
  table: ClusterTable | null;
  /**
   * The table in its file until it has answered; null without a file. Only a replica itself surely knows its primary: a
   * primary may have been stopped before it heard of a new replica.
   */
  saved: ClusterTable | null;
}

export interface ClusterView {
  profile: Profile;
  /** When the cluster is created, this many nodes get slots. */
  primaries: number;
  nodes: readonly ClusterNodeView[];
}

export type ClusterAction =
  | { do: 'start'; member: string; of: null }
  | { do: 'kill'; member: string; why: string }
  | { do: 'wake'; member: string }
  | { do: 'restart'; member: string }
  /** Set a config epoch on a node that knows no other node yet. */
  | { do: 'rank'; node: string; epoch: number }
  /** Introduce `node` to the node on `port`, and so to all others. */
  | { do: 'meet'; node: string; port: number }
  /** Assign slots `from` to `to` for the first time. */
  | { do: 'serve'; node: string; from: number; to: number }
  | { do: 'forget'; node: string; id: string }
  | { do: 'replicate'; node: string; id: string }
  /** Take over at once from a primary that can no longer serve. */
  | { do: 'take-over'; node: string; why: string }
  /** Take over from a healthy primary without losing a write. */
  | { do: 'relieve'; node: string; why: string };

const allSlots = 16_384;

/**
 * Creates a cluster once, and repairs it from then on. When a process has exited, it acts without waiting for the nodes
 * to vote. Pure: no I/O, no clock.
 */
export function decideCluster(view: ClusterView): ClusterAction[] {
  const entries = known(view.nodes);
  const care = view.nodes.flatMap((node) => careFor(node, entries, view));
  // Wait for missing answers: they may change the decision.
  if (
    care.length > 0 ||
    view.nodes.some(({ process, table, state }) => process !== 'running' || table === null || state !== 'ready')
  )
    return care;
  const lost = lostShares(view.nodes, entries);
  if (lost !== null) return lost;
  const gone = ghosts(view.nodes);
  if (gone.length > 0) return gone;
  const joining = introductions(view.nodes);
  if (joining.length > 0) return [...ranks(view.nodes, entries), ...joining];
  const serving = entries.reduce((sum, { slots }) => sum + slots, 0);
  if (serving < allSlots) return firstSlots(view);
  const followers = newReplicas(view.nodes, entries);
  // Two nodes claim the same slots: they will settle that themselves.
  const moved = followers.length > 0 || serving > allSlots ? followers : fairShare(view.nodes, entries);
  return moved.length > 0 ? moved : renewal(view.nodes, entries);
}

/** Every node of the cluster: from its own answer, else from another node's, else from its file. */
function known(nodes: readonly ClusterNodeView[]): ClusterEntry[] {
  const entries = [
    ...nodes.flatMap(({ saved }) => saved?.others ?? []),
    ...nodes.flatMap(({ saved }) => saved?.self ?? []),
    ...nodes.flatMap(({ table }) => table?.others ?? []),
    ...nodes.flatMap(({ table }) => table?.self ?? []),
  ];
  return [...new Map(entries.map((entry) => [entry.id, entry])).values()].toSorted((a, b) => a.port - b.port);
}

/**
 * A primary that lost its files returns with a new ID, while its slots still belong to the old ID. The address answers,
 * so no node reports a failure. Its replica takes over the slots, whatever data it has. Without a replica the slots
 * become free. Null: there is no such primary.
 */
function lostShares(nodes: readonly ClusterNodeView[], entries: readonly ClusterEntry[]): ClusterAction[] | null {
  const living = new Set(nodes.map(({ table }) => table?.self.id));
  if (nodes.reduce((sum, { table }) => sum + (table?.self.slots ?? 0), 0) >= allSlots) return null;
  const ports = new Set([0, ...nodes.map(({ port }) => port)]);
  const lost = entries.filter(({ id, port, slots }) => slots > 0 && !living.has(id) && ports.has(port));
  if (lost.length === 0) return null;
  return lost.flatMap(({ id }): ClusterAction[] => {
    const offset = ({ replication }: ClusterNodeView) => replication?.offset ?? 0;
    const replicas = nodes.filter(({ table }) => table?.self.role === 'replica' && table.self.primaryId === id);
    const [successor] = replicas.toSorted((a, b) => Number(b.hasData) - Number(a.hasData) || offset(b) - offset(a));
    // Perhaps only its ID was lost. Then it still has the data, and a person has to decide.
    if (successor?.hasData === false && nodes.some((node) => node.hasData && isStranger(node, nodes))) return [];
    if (successor !== undefined)
      return [{ do: 'take-over', node: successor.name, why: 'The files of the old primary are gone' }];
    return nodes.flatMap(({ name, table }) =>
      table?.others.some((other) => other.id === id) ? [{ do: 'forget', node: name, id }] : [],
    );
  });
}

/** A primary that no other node knows. */
const isStranger = ({ table }: ClusterNodeView, nodes: readonly ClusterNodeView[]): boolean =>
  table?.self.role === 'primary' && !nodes.some((other) => other.table?.others.some(({ id }) => id === table.self.id));

/**
 * A node that lost its files returns with a new ID. The other nodes keep the old one until they get CLUSTER FORGET.
 */
function ghosts(nodes: readonly ClusterNodeView[]): ClusterAction[] {
  const living = new Set(nodes.map(({ table }) => table?.self.id));
  // A node with an address outside the stack was added by a person.
  const ports = new Set([0, ...nodes.map(({ port }) => port)]);
  return nodes.flatMap(({ name, table }) =>
    (table?.others ?? [])
      .filter(({ id, port, slots }) => slots === 0 && !living.has(id) && ports.has(port))
      .map(({ id }): ClusterAction => ({ do: 'forget', node: name, id })),
  );
}

function careFor(
  node: ClusterNodeView,
  entries: readonly ClusterEntry[],
  { nodes, profile }: ClusterView,
): ClusterAction[] {
  const serving = entries.find(({ port, slots }) => port === node.port && slots > 0);
  const isLost = node.process === 'ended' && (!node.hasData || !node.isWhole || node.deaths >= tooManyDeaths);
  const successor = serving === undefined ? null : bestReplica(nodes, serving.id, isLost);
  if (node.process === 'ended') {
    if (successor !== null) return [{ do: 'take-over', node: successor.name, why: `${node.name} died` }];
    const replicas = serving === undefined ? [] : replicasOf(serving.id, nodes, entries);
    if (replicas.some(hasNotAnswered)) return [];
    // An empty primary would empty its replicas. So a replica with data starts first, and takes over.
    const isEmptied = replicas.some((replica) => holdsMore(replica, node));
    return node.waitMs > 0 || isEmptied ? [] : [{ do: 'start', member: node.name, of: null }];
  }
  if (node.process === 'ending') return [];
  if (successor !== null && isHanging(node, successor, { profile }))
    return [{ do: 'kill', member: node.name, why: hanging(node) }];
  return node.stoppedMs > profile.stoppedMs * wakeAfter ? [{ do: 'wake', member: node.name }] : [];
}

const replicasOf = (
  id: string,
  nodes: readonly ClusterNodeView[],
  entries: readonly ClusterEntry[],
): ClusterNodeView[] =>
  nodes.filter(
    ({ port, saved }) =>
      // Other nodes may have been stopped before they heard of it, too.
      saved?.self.primaryId === id || entries.some((entry) => entry.port === port && entry.primaryId === id),
  );

/**
 * The replica of this primary with the newest data, without those that are still copying. The data in a replica's own
 * files may be older than what the primary can load. `isLost`: the primary has nothing to load.
 */
function bestReplica(nodes: readonly ClusterNodeView[], id: string, isLost = false): ClusterNodeView | null {
  const offset = ({ replication }: ClusterNodeView) => replication?.offset ?? 0;
  const able = nodes.filter(({ process, state, table, replication, hasData }) => {
    const isOfIt = table?.self.role === 'replica' && table.self.primaryId === id && table.self.slots === 0;
    return (
      isOfIt &&
      process === 'running' &&
      state === 'ready' &&
      replication?.role === 'replica' &&
      !replication.isCopying &&
      (replication.offset > 1 || (isLost && hasData))
    );
  });
  return able.toSorted((a, b) => offset(b) - offset(a))[0] ?? null;
}

/**
 * The cluster is still being created. When two primaries have the same epoch, the server raises one of them at any
 * time. So a primary that was just replaced could return with the higher epoch, take back its slots, and make its
 * successor drop acknowledged writes. Source: cluster.c, `clusterHandleConfigEpochCollision`.
 */
const ranks = (nodes: readonly ClusterNodeView[], entries: readonly ClusterEntry[]): ClusterAction[] =>
  entries.some(({ slots }) => slots > 0)
    ? []
    : nodes.flatMap(({ name, table }, index) =>
        table?.others.length === 0 ? [{ do: 'rank', node: name, epoch: index + 1 }] : [],
      );

/**
 * Nodes that are still unknown to the node that knows most, or don't know that node. Each side of an introduction gives
 * up after the node timeout, and a node ignores those that it doesn't know. Source: cluster.c, `handshake_timeout`.
 */
function introductions(nodes: readonly ClusterNodeView[]): ClusterAction[] {
  const [host] = nodes.toSorted((a, b) => (b.table?.others.length ?? 0) - (a.table?.others.length ?? 0));
  const knows = (one: ClusterNodeView, other: ClusterNodeView) =>
    one.table?.others.some(({ id }) => id === other.table?.self.id);
  return nodes.flatMap((node): ClusterAction[] => {
    if (host === undefined || node === host) return [];
    if (!knows(host, node)) return [{ do: 'meet', node: host.name, port: node.port }];
    return knows(node, host) ? [] : [{ do: 'meet', node: node.name, port: host.port }];
  });
}

/**
 * Each of the first nodes gets an equal share of the slots. A node that has keys but no slots lost them to others, and
 * gets none.
 */
function firstSlots({ nodes, primaries }: ClusterView): ClusterAction[] {
  const start = (index: number) => Math.round((index * allSlots) / primaries);
  return nodes.slice(0, primaries).flatMap(({ name, table, hasData }, index): ClusterAction[] => {
    const isFree = table?.self.slots === 0 && table.self.role === 'primary' && !hasData;
    return isFree ? [{ do: 'serve', node: name, from: start(index), to: start(index + 1) - 1 }] : [];
  });
}

/** Nodes without slots become replicas of the primary with the fewest replicas. */
function newReplicas(nodes: readonly ClusterNodeView[], entries: readonly ClusterEntry[]): ClusterAction[] {
  const serving = entries.filter(({ slots }) => slots > 0);
  const replicas = new Map(serving.map(({ id }) => [id, entries.filter(({ primaryId }) => primaryId === id).length]));
  return nodes.flatMap(({ name, table }): ClusterAction[] => {
    if (table?.self.role !== 'primary' || table.self.slots > 0) return [];
    const [id, count] = [...replicas].toSorted((a, b) => a[1] - b[1])[0] ?? [];
    // A node can only replicate a primary that it knows.
    if (id === undefined || count === undefined || !table.others.some((other) => other.id === id)) return [];
    replicas.set(id, count + 1);
    return [{ do: 'replicate', node: name, id }];
  });
}

/**
 * A primary without a replica gets one from a primary that has several. The replica with the newest data stays where it
 * is.
 */
function fairShare(nodes: readonly ClusterNodeView[], entries: readonly ClusterEntry[]): ClusterAction[] {
  const shares = entries
    .filter(({ slots }) => slots > 0)
    .map(({ id }) => ({ id, replicas: replicasOf(id, nodes, entries) }));
  const poor = shares.find(({ replicas }) => replicas.length === 0);
  const rich = shares.find(({ replicas }) => replicas.length > 1);
  if (poor === undefined || rich === undefined || !isWhole(nodes)) return [];
  const best = bestReplica(nodes, rich.id);
  const spare = rich.replicas.find((replica) => best !== null && replica !== best);
  return spare === undefined ? [] : [{ do: 'replicate', node: spare.name, id: poor.id }];
}

const isWhole = (nodes: readonly ClusterNodeView[]): boolean =>
  nodes.every(({ replication }) => replication?.role !== 'replica' || (replication.isLinked && !replication.isCopying));

/**
 * Restarts members with outdated settings one at a time while all are healthy. A primary is restarted after a replica
 * has taken over.
 */
function renewal(nodes: readonly ClusterNodeView[], entries: readonly ClusterEntry[]): ClusterAction[] {
  const old = nodes.filter(({ isOutdated }) => isOutdated);
  if (old.length === 0 || !isWhole(nodes)) return [];
  const replica = old.find(({ table }) => table?.self.role === 'replica');
  if (replica !== undefined) return [{ do: 'restart', member: replica.name }];
  const [primary] = old;
  const successor = bestReplica(nodes, entries.find(({ port }) => port === primary?.port)?.id ?? '');
  if (primary === undefined) return [];
  return successor === null
    ? [{ do: 'restart', member: primary.name }]
    : [{ do: 'relieve', node: successor.name, why: `${primary.name} restarts` }];
}
