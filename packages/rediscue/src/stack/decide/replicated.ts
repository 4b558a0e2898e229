import { hanging, isHanging, wakeAfter } from './hanging.ts';
import type { Action, Leader, NodeView, SentinelView, View } from './view.ts';

/** A healthy node answers within this time. */
const soonMs = 500;
/**
 * After this many crashes in a minute a node cannot be the primary: something is wrong with its files or its machine.
 */
export const tooManyDeaths = 3;

/** Decides what to do next for a primary, with or without replicas and Sentinels. Pure: no I/O, no clock. */
export function decideReplicated(view: View): Action[] {
  const { leader } = view;
  if (leader === null) return first(view);
  const changed = byOthers(view, leader);
  if (changed !== null) return changed;
  const lead = view.nodes.find(({ name }) => name === leader.name);
  if (lead === undefined) return first({ ...view, leader: null });
  if (lead.process === 'ended') return succeed(view, leader, lead);
  const successor = bestReplica(view, leader);
  if (successor !== null && isHanging(lead, successor, view))
    return [{ do: 'kill', member: lead.name, why: hanging(lead) }];
  const isUp = lead.state !== 'silent';
  const urgent: Action[] = [
    ...(lead.stoppedMs > view.profile.stoppedMs * wakeAfter ? [{ do: 'wake', member: lead.name } as const] : []),
    ...view.nodes.filter((node) => node !== lead).flatMap((node) => asReplica(node, lead, isUp, view)),
    ...(isUp ? view.sentinels.flatMap((sentinel) => asSentinel(sentinel, view)) : []),
    ...(lead.replication?.role === 'primary' ? announcement(view, leader, lead) : []),
    ...(lead.replication?.role === 'replica' && isFree(lead, view)
      ? [{ do: 'promote', node: lead.name, why: null } as const]
      : []),
  ];
  return urgent.length > 0 ? urgent : renewal(view, lead);
}

/** Only one node may take writes: other primaries become replicas first. */
const isFree = (lead: NodeView, { nodes, sentinels }: View): boolean =>
  lead.state === 'ready' &&
  haveAnswered(sentinels) &&
  !nodes.some((node) => node !== lead && node.replication?.role === 'primary');

/** Restarts one outdated member while all others are healthy. The primary comes last, after a failover. */
function renewal({ nodes, sentinels }: View, lead: NodeView): Action[] {
  const isLinked = ({ state, replication }: NodeView) =>
    state === 'ready' && replication?.role === 'replica' && replication.isLinked;
  if ([...nodes, ...sentinels].some(({ process }) => process === 'ending')) return [];
  // A node whose folder was removed has also lost its socket, and will not answer before a restart.
  const isHealthy = (node: NodeView) =>
    node === lead
      ? lead.state === 'ready'
      : isLinked(node) || (node.isOutdated && node.state === 'silent' && node.silentMs > soonMs);
  if (!nodes.every(isHealthy) || !sentinels.every(({ answer }) => answer !== null)) return [];
  const outdated = [...nodes.filter((node) => node !== lead), ...sentinels].find(({ isOutdated }) => isOutdated);
  if (outdated !== undefined) return [{ do: 'restart', member: outdated.name }];
  if (!lead.isOutdated) return [];
  return [nodes.length > 1 ? { do: 'hand-over' } : { do: 'restart', member: lead.name }];
}

/** There is no primary yet. Choose a running primary, the one that the Sentinels name, or the first node with data. */
function first({ nodes, sentinels }: View): Action[] {
  const newest = newestOf(sentinels);
  const epoch = (newest?.epoch ?? 0) + 1;
  if (nodes.some(hasNotAnswered) || !haveAnswered(sentinels)) return [];
  const primaries = nodes.filter(({ replication }) => replication?.role === 'primary');
  const running = primaries.find(({ port }) => port === newest?.port) ?? primaries.toSorted(byOffset)[0];
  if (running !== undefined) return [{ do: 'accept', node: running.name, epoch, why: null }];
  const replica = nodes.find(({ replication }) => replication?.role === 'replica');
  const named =
    nodes.find(
      ({ port }) =>
        port === (newest?.port ?? (replica?.replication?.role === 'replica' ? replica.replication.of : undefined)),
    ) ?? nodes[0];
  return named === undefined ? [] : [{ do: 'accept', node: named.name, epoch, why: null }];
}

/**
 * The Sentinels cannot reach our primary, or have chosen another one. If we cannot reach it over the network either,
 * its best replica (or the Sentinels' choice) takes over without waiting for their election. Otherwise the Sentinels
 * were late: their choice is demoted, and they are informed. Both happen with stock servers, and then there are two
 * primaries for ten seconds or longer. Only when the replicas already follow the Sentinels' choice does it have the
 * writes that clients were promised. Empty: wait for the next check. Null: nothing has changed.
 */
function byOthers(view: View, leader: Leader): Action[] | null {
  const { nodes, sentinels } = view;
  const newest = newestOf(sentinels);
  const named =
    newest !== null && newest.epoch > leader.epoch ? nodes.find(({ port }) => port === newest.port) : undefined;
  if (newest !== null && named?.name === leader.name)
    return [{ do: 'accept', node: leader.name, epoch: newest.epoch, why: '' }];
  const ours = nodes.find(({ name }) => name === leader.name);
  const ofOurs = sentinels.flatMap(({ answer }) => (answer?.port === ours?.port ? (answer ?? []) : []));
  // One Sentinel that cannot reach it is enough: we are the second witness.
  const isInDoubt = ofOurs.some((answer) => answer.isInDoubt);
  const isFailingOver = ofOurs.some((answer) => answer.isFailingOver);
  if (named === undefined && !isInDoubt && !isFailingOver) return null;
  if (ours !== undefined && hasNotAnswered(ours)) return null;
  const isHealthy = ours?.state === 'ready' && ours.replication?.role === 'primary' && ours.silentMs <= soonMs;
  // The election is still running. Its result will be there when it matters.
  if (isHealthy && ours.isReachable === null) return [{ do: 'connect', node: ours.name }];
  const theirs =
    named ??
    (isFailingOver
      ? nodes.find(({ name, replication }) => name !== leader.name && replication?.role === 'primary')
      : undefined);
  if (isHealthy && ours.isReachable) {
    if (theirs === undefined) return null;
    // The primary that the replicas follow decides which writes are lost.
    if (nodes.some(hasNotAnswered)) return [];
    if (followersOf(theirs, nodes) <= followersOf(ours, nodes)) {
      // A decision that was undone must not count again after our primary has exited.
      return named === undefined || newest === null
        ? null
        : [{ do: 'accept', node: leader.name, epoch: newest.epoch + 1, why: '' }];
    }
  }
  if (theirs !== undefined)
    return [
      {
        do: 'accept',
        node: theirs.name,
        epoch: Math.max(leader.epoch + 1, newest?.epoch ?? 0),
        why: 'The Sentinels decided',
      },
    ];
  const successor = isHealthy && isInDoubt ? (justPromoted(ours, nodes) ?? bestReplica(view, leader)) : null;
  // An election that has begun uses the next epoch.
  const epoch = Math.max(leader.epoch, newest?.epoch ?? 0) + 2;
  return (
    successor && [
      { do: 'accept', node: successor.name, epoch, why: `${leader.name} can't be reached over the network` },
    ]
  );
}

/**
 * A replica of our primary that the Sentinels have promoted since their last answer. They chose the one with the most
 * data, so the remaining replicas may lack confirmed writes. A former primary has an older history, and doesn't count.
 */
function justPromoted(ours: NodeView, nodes: readonly NodeView[]): NodeView | undefined {
  const [id = ''] = ours.replication?.history ?? [];
  return nodes.find(
    ({ name, state, replication }) =>
      name !== ours.name && state === 'ready' && replication?.role === 'primary' && replication.history[1] === id,
  );
}

/** Replicas that receive the writes that this node acknowledges. */
const followersOf = ({ port }: NodeView, nodes: readonly NodeView[]): number =>
  nodes.filter(({ replication }) => replication?.role === 'replica' && replication.of === port && replication.isLinked)
    .length;

/** The primary's process has exited. */
function succeed(view: View, leader: Leader, lead: NodeView): Action[] {
  // The Sentinels may be electing a primary, or have elected one that already takes writes.
  if (!haveAnswered(view.sentinels)) return [];
  const best = bestReplica(view, leader);
  if (best !== null) return [{ do: 'promote', node: best.name, why: `${lead.name} died` }];
  const others = view.nodes.filter((node) => node !== lead);
  if (others.some(hasNotAnswered)) return [];
  const isDoomed = lead.deaths >= tooManyDeaths;
  const successors = others.filter(
    (other) => other.deaths < tooManyDeaths && (holdsMore(other, lead) || (isDoomed && other.hasData)),
  );
  const [successor] = successors.toSorted(
    (a, b) =>
      Number(b.process !== 'ended') - Number(a.process !== 'ended') ||
      Number(b.isWhole) - Number(a.isWhole) ||
      byOffset(a, b) ||
      b.heldOffset - a.heldOffset,
  );
  if (successor !== undefined) {
    const isGone = `the data of ${lead.name} is ${lead.hasData ? 'damaged' : 'gone'}, and its replicas would copy that`;
    const why = isDoomed && lead.hasData ? `${lead.name} keeps crashing` : isGone;
    return [{ do: 'accept', node: successor.name, epoch: leader.epoch + 1, why }];
  }
  return lead.waitMs > 0 ? [] : [{ do: 'start', member: lead.name, of: null }];
}

/** Whether a stopped node's files have data that is missing in those of another stopped node. */
export const holdsMore = (node: NodeView, than: NodeView): boolean =>
  node.hasData && (!than.hasData || (node.isWhole && !than.isWhole));

/**
 * Also demotes a second primary. The Sentinels of Redis 7.0 can create one in two ways (sentinel.c):
 * - After `sentinelResetMaster`, reports that the old primary is down count against the new one for up to 5 s. If the
 *   new one first answers later than `down-after`, the other replica is promoted too.
 * - SENTINEL FAILOVER takes the next epoch without a vote. An election at the same time takes the same epoch, and each
 *   side promotes a replica.
 */
function asReplica(node: NodeView, lead: NodeView, isUp: boolean, { profile, sentinels }: View): Action[] {
  if (node.process === 'ended')
    return isUp && node.waitMs <= 0 ? [{ do: 'start', member: node.name, of: lead.name }] : [];
  if (node.stoppedMs > profile.stoppedMs * wakeAfter) return [{ do: 'wake', member: node.name }];
  if (node.process === 'ending') return [];
  const { replication } = node;
  // The second primary may be the Sentinels' choice.
  const isAstray =
    replication?.role === 'primary' ? haveAnswered(sentinels) : replication !== null && replication.of !== lead.port;
  return isAstray && isUp ? [{ do: 'follow', node: node.name, leader: lead.name }] : [];
}

function asSentinel({ name, process, waitMs, stoppedMs }: SentinelView, { profile }: View): Action[] {
  if (process === 'ended') return waitMs <= 0 ? [{ do: 'start', member: name, of: null }] : [];
  return stoppedMs > profile.stoppedMs * wakeAfter ? [{ do: 'wake', member: name }] : [];
}

/** Sentinels that name another primary, have an older decision, or don't know each other yet. */
function announcement({ sentinels }: View, leader: Leader, lead: NodeView): Action[] {
  const living = sentinels.filter(({ process }) => process === 'running');
  const to = living.filter(
    ({ answer }) =>
      answer !== null &&
      (answer.port !== lead.port || answer.epoch < leader.epoch || answer.others < living.length - 1),
  );
  return to.length > 0 ? [{ do: 'announce', to: to.map(({ name }) => name) }] : [];
}

/** The replica with the newest data that could take over now; null without one. */
export function bestReplica({ nodes }: View, leader: Leader): NodeView | null {
  const able = nodes.filter(({ name, process, state, silentMs, replication }) => {
    if (
      name === leader.name ||
      process !== 'running' ||
      state !== 'ready' ||
      silentMs > soonMs ||
      replication?.role !== 'replica'
    )
      return false;
    // A replica that is copying, or never finished, has no data to offer. What it read from its own files may be old.
    const isSameData = leader.history.length === 0 || replication.history.some((id) => leader.history.includes(id));
    return isSameData && !replication.isCopying && replication.offset > 1;
  });
  return able.toSorted((a, b) => byOffset(a, b) || a.answerMs - b.answerMs)[0] ?? null;
}

const haveAnswered = (sentinels: readonly SentinelView[]): boolean =>
  sentinels.every(({ process, hasAnswered, silentMs }) => process !== 'running' || hasAnswered || silentMs > soonMs);

/** It will answer in a moment, and may be the better choice. */
export const hasNotAnswered = ({ process, replication, silentMs }: NodeView): boolean =>
  process === 'running' && replication === null && silentMs <= soonMs;

const byOffset = (a: NodeView, b: NodeView): number => (b.replication?.offset ?? 0) - (a.replication?.offset ?? 0);

/** The Sentinels' last decision: the one with the highest epoch. */
function newestOf(sentinels: readonly SentinelView[]): SentinelView['decided'] {
  const all = sentinels.flatMap(({ decided }) => decided ?? []);
  return all.toSorted((a, b) => b.epoch - a.epoch)[0] ?? null;
}
