import { rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { addressText } from '../../../common/network/address.ts';
import { until } from '../../../common/time/wait.ts';
import { parseClusterInfo, parseClusterNodes, text } from '../../../redis/index.ts';
import { parseOwnEpoch, parsePrimarySilence } from '../../../redis/replies/cluster-nodes.ts';
import { runErrors } from '../../contract/errors.ts';
import { defineOperation } from '../../plan/operation.ts';
import { redisCli } from '../../servers/by-hand.ts';
import { writePrivately } from '../../servers/private-file.ts';
import { hasHistoryOf, onlyOn, primaryOf } from '../../servers/role.ts';
import { type RunServer, refusalIn } from '../../servers/server.ts';
import type { Tools } from '../../servers/tools.ts';
import { lockOutByUndo } from './app-login.ts';

const Input = z.object({
  from: z.string(),
  to: z.string(),
  /**
   * `planned`: the primary works, and stops writes first. `voted`: it is down, and the other primaries vote, so there
   * are never two. `alone`: too few are left to vote, and somebody has made sure that the old primary stays off.
   */
  how: z.enum(['planned', 'voted', 'alone']),
  /** By hand, `voted` waits this long first. The run asks the replica instead. */
  waitSeconds: z.number().exactOptional(),
  /** The user accepts that the new primary lacks keys. */
  mayDelete: z.literal(true).exactOptional(),
});
type How = z.infer<typeof Input>['how'];

const option: Record<How, string[]> = { planned: [], voted: ['FORCE'], alone: ['TAKEOVER'] };
const linkMs = 20_000;
/** A replica gives up after five seconds. */
const attemptMs = 6000;
/** A primary that was in the minority refuses keys this much longer. Source: `CLUSTER_MAX_REJOIN_DELAY`. */
const rejoinMs = 5000;

/** A replica of a cluster takes over the slots of its primary. */
export const clusterFailover = defineOperation('cluster-failover', Input, {
  describe: ({ from, to, how, waitSeconds }) => ({
    title: `Make ${to} the primary instead of ${from}`,
    changes: [{ what: 'primary of these slots', from, to }],
    effect: 'disruptive',
    undo: `Make ${from} the primary again`,
    commands: [...(waitSeconds ? [`sleep ${waitSeconds}`] : []), redisCli(to, 'CLUSTER', 'FAILOVER', ...option[how])],
    seconds: 3,
  }),
  loses: ({ from, how }, way) => ({ keys: 'stay', ...(way === 'do' && how !== 'planned' && { gone: onlyOn(from) }) }),
  foresee: async ({ from, to }, tools, way) => (way === 'undo' ? lockOutByUndo(from, to, tools) : []),
  observe: async ({ from, to }, tools) => {
    const replica = await tools.server(to);
    await untilDecided(replica, tools);
    const now = await primaryOf(replica);
    if (now === null) return { is: 'after' };
    if (now === from) return { is: 'before' };
    // A node may have several addresses, so another address alone doesn't prove another primary.
    const old = await tools.server(from).catch(() => null);
    const isThird = old === null || (await primaryOf(old)) !== null || !(await hasHistoryOf(replica, old));
    return isThird ? { is: 'changed', what: `${now} has become the primary since` } : { is: 'before' };
  },
  do: async ({ from, to, how }, tools) => {
    await takeOver(to, how, tools);
    if (how !== 'planned') await untilAllHaveHeard(to, tools);
    const follows = how === 'planned' && (await becomesReplica(from, tools));
    return `${to} is the primary now${follows ? `, and ${from} copies it` : ''}`;
  },
  undo: async ({ from, to }, tools) => {
    const isReplica = async (name: string) => (await primaryOf(await tools.server(name))) !== null;
    // Until an old primary has heard of the new one, both say that they are the primary.
    if (!(await until(async () => (await isReplica(from)) || (await isReplica(to)), linkMs, tools)))
      throw runErrors.notPossible({ why: `${from} and ${to} both say that they are the primary`, instead: null });
    await takeOver(from, 'planned', tools);
    const failure = (await becomesReplica(to, tools)) ? null : `${to} still says that it is a primary, too`;
    return { text: `${from} is the primary again`, failure };
  },
});

/** It exists while a request to take over may be open. */
const requestFile = ({ name }: RunServer): string => `asked-${name.replace(/\W/g, '-')}`;

/** A replica that was asked right before an interruption still takes over. No command shows that it is trying. */
async function untilDecided(replica: RunServer, tools: Tools): Promise<void> {
  const asked = tools.folder && statSync(join(tools.folder, requestFile(replica)), { throwIfNoEntry: false });
  if (!asked) return;
  const leftMs = Math.min(attemptMs, asked.mtimeMs + attemptMs - Date.now());
  if (leftMs > 0) await until(async () => (await primaryOf(replica)) === null, leftMs, tools);
}

/** The old primary hears of the new one a moment later. Until then, it takes no writes. */
const becomesReplica = async (name: string, tools: Tools): Promise<boolean> => {
  const server = await tools.server(name);
  return until(async () => (await primaryOf(server)) !== null, attemptMs, tools);
};

/** Until a node hears of the new primary, it sends clients to the dead one, or refuses them. */
async function untilAllHaveHeard(primary: string, tools: Tools): Promise<void> {
  const nodesOf = async (name: string) =>
    parseClusterNodes(await (await tools.server(name)).call('CLUSTER', 'NODES')) ?? [];
  const nodes = await nodesOf(primary).catch(() => []);
  const id = nodes.find(({ myself }) => myself)?.id;
  const others = nodes.filter(({ myself, flags }) => !myself && flags.every((flag) => flag === 'nofailover'));
  const hasHeard = async (name: string) => {
    const owners = (await nodesOf(name)).filter(({ slots }) => slots > 0);
    if (!owners.some((node) => node.id === id)) return false;
    // With another shard down, it goes on refusing keys.
    if (owners.some(({ flags }) => flags.includes('fail') || flags.includes('fail?'))) return true;
    return parseClusterInfo(await (await tools.server(name)).call('CLUSTER', 'INFO'))?.state !== 'fail';
  };
  const names = [primary, ...others.map(addressText)];
  await Promise.allSettled(names.map((name) => until(() => hasHeard(name), attemptMs + rejoinMs, tools)));
}

/** Makes a replica the primary of its slots. */
export async function takeOver(name: string, how: How, tools: Tools): Promise<void> {
  const server = await tools.server(name);
  const isPrimary = async () => (await primaryOf(server)) === null;
  const isLinked = async () => (await server.info()).get('master_link_status') === 'up';
  if (how === 'planned' && !(await isPrimary())) await until(isLinked, linkMs, tools);
  // Votes count for two node timeouts, and a replica asks for them once in four. Source: clusterHandleSlaveFailover.
  const votesCountMs = 2 * Math.max(1000, Number((await server.setting('cluster-node-timeout')) ?? 15_000));
  const votesAgainMs = 2 * votesCountMs + 1000;
  if (how === 'voted') await untilOldVotesExpire(server, votesCountMs, tools);
  // A replica that won an election a moment ago counts those votes again. It then says that it is a primary, with its
  // old epoch, until its primary corrects it.
  const epochToBeat = how === 'alone' ? undefined : await epochAs('replica', server);
  const hasWon =
    epochToBeat === undefined ? isPrimary : async () => ((await epochAs('primary', server)) ?? 0) > epochToBeat;
  let votesAgainAt = 0;
  for (let isLast = false; !(await hasWon()); isLast = true) {
    // After a failover, the other primaries refuse their votes for a while. Each attempt pauses writes: two are enough.
    if (isLast) await until(hasWon, votesAgainAt - performance.now(), tools);
    await ask(server, how, tools);
    votesAgainAt = performance.now() + votesAgainMs;
    if ((await until(hasWon, attemptMs, tools)) || !isLast) continue;
    throw runErrors.notPossible({
      why:
        how === 'voted'
          ? `too few primaries agreed to make ${name} a primary. If the old one is off and stays off, use ` +
            '--set fenced=yes'
          : `${name} is still a replica: the other primaries didn't agree`,
      instead: null,
    });
  }
  if (tools.folder) rmSync(join(tools.folder, requestFile(server)), { force: true });
}

/**
 * A dead primary can't correct a replica that wins with old votes: it would take writes, while the others go on
 * refusing its slots. No command shows when it got those votes, but it was before its primary fell silent.
 */
async function untilOldVotesExpire(replica: RunServer, votesCountMs: number, tools: Tools): Promise<void> {
  const read = (what: string) => replica.call('CLUSTER', what).catch(() => null);
  // Without its counters, it may have had some.
  const hasHadVotes = text(await read('INFO'))?.includes('auth-ack_received') ?? true;
  // The cluster may promote it meanwhile.
  const isOver = async () =>
    (await primaryOf(replica)) === null || parsePrimarySilence(await read('NODES')) > votesCountMs;
  if (!hasHadVotes || (await isOver())) return;
  tools.progress('Waiting until the votes of its last election have expired');
  await until(isOver, votesCountMs, { signal: tools.signal, everyMs: 200 });
}

/** The epoch of a node's shard. Undefined if the node has another role, or doesn't say. */
async function epochAs(role: 'primary' | 'replica', server: RunServer): Promise<number | undefined> {
  // One reply has both, so the role can't change in between.
  const own = parseOwnEpoch(await server.call('CLUSTER', 'NODES').catch(() => null));
  return own?.role === role ? own.epoch : undefined;
}

/** A replica also says that its primary is down while it only connects to it again, as after a slow answer. */
async function ask(server: RunServer, how: How, tools: Tools): Promise<void> {
  let refusal: unknown;
  const isAccepted = async () => {
    if (tools.folder) writePrivately(tools.folder, requestFile(server), '');
    try {
      if ((await primaryOf(server)) !== null) await server.call('CLUSTER', 'FAILOVER', ...option[how]);
      return true;
    } catch (error) {
      if (!/is down or failed|to a replica/.test(refusalIn(error))) throw error;
      refusal = error;
      return false;
    }
  };
  if (!(await until(isAccepted, attemptMs, tools))) throw refusal;
}
