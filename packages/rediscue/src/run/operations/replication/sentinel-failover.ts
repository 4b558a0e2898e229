import { z } from 'zod';
import { quoted } from '../../../common/text/quoted.ts';
import { parseSentinelPrimaries } from '../../../redis/index.ts';
import { runErrors } from '../../contract/errors.ts';
import { clientsLeftOn } from '../../harms/readonly.ts';
import { defineOperation } from '../../plan/operation.ts';
import { redisCli } from '../../servers/by-hand.ts';
import { currentPrimary, hostAndPort, onlyOn, refuseReturned } from '../../servers/role.ts';
import type { RunServer } from '../../servers/server.ts';
import type { Tools } from '../../servers/tools.ts';
import { lockOutByUndo } from './app-login.ts';
import { disconnectByHand } from './clients.ts';
import { failBack, prefer, restorePriority } from './sentinel-fail-back.ts';
import { candidatesOf, failOver, finish, lostRole, pauseMs, relieve, untilActive } from './sentinel-switch.ts';

const Input = z.object({
  sentinel: z.string(),
  /** The name that the Sentinels use for the primary. */
  name: z.string(),
  from: z.string(),
  /** Sentinel must choose this replica, because another one lacks keys. */
  to: z.string().exactOptional(),
  /** The primary is down, and can't be asked to stop writes. */
  isStopped: z.boolean(),
  /** Raised during the failover, so that Sentinel accepts a replica that was cut off for long. */
  downAfterMs: z.object({ usual: z.number(), raised: z.number() }).exactOptional(),
  /** The user accepts that the new primary lacks keys. */
  mayDelete: z.literal(true).exactOptional(),
});
type Input = z.infer<typeof Input>;

const setDownAfter = (name: string, ms: number): string[] => [
  'SENTINEL',
  'SET',
  name,
  'down-after-milliseconds',
  String(ms),
];

/**
 * After SENTINEL FAILOVER alone, the old primary accepts writes for ten more seconds, and then loses them. A pause
 * isn't enough, because it also delays Sentinel's REPLICAOF.
 */
const relieveByHand = (sentinel: string, name: string, from: string): string[] => [
  redisCli(from, 'CLIENT', 'PAUSE', String(pauseMs), 'WRITE'),
  'sleep 1',
  redisCli(sentinel, 'SENTINEL', 'FAILOVER', name),
  'sleep 5',
  // If Sentinel still names the old primary, that one must not copy itself.
  `${redisCli(sentinel, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', name)} | xargs | ` +
    `grep -vxF ${quoted(hostAndPort(from).join(' '))} | xargs -r ${redisCli(from, 'REPLICAOF')}`,
  ...disconnectByHand(from),
  redisCli(from, 'CLIENT', 'UNPAUSE'),
];

const answerMs = 5000;

/** Also after an interruption: a Sentinel with the raised value wouldn't notice the next failure. */
async function resetDownAfter({ name, downAfterMs }: Input, { connection }: RunServer): Promise<void> {
  if (downAfterMs === undefined) return;
  const primaries = parseSentinelPrimaries(await connection.call(['SENTINEL', 'MASTERS'], { timeoutMs: answerMs }));
  if (primaries?.find((each) => each.name === name)?.downAfterMs === downAfterMs.raised)
    await connection.call(setDownAfter(name, downAfterMs.usual), { timeoutMs: answerMs });
}

async function resetPriority({ to }: Input, tools: Tools): Promise<void> {
  if (to !== undefined) await restorePriority(to, 'do', tools);
}

/** Throws `run/not-possible` if Sentinel could still choose another replica than the planned one. */
async function steer({ name, to }: Input, sentinel: RunServer, tools: Tools): Promise<void> {
  if (to === undefined) return;
  await prefer(sentinel, name, to, 'do', tools);
  const able = await candidatesOf(sentinel, name, tools);
  const own = able.find(({ address }) => address === to);
  if (own === undefined || able.some((each) => each !== own && each.priority <= own.priority))
    throw runErrors.notPossible({
      why: `Sentinel can't be made to prefer ${to}, and may choose a replica that lacks keys`,
      instead: 'Set replica-priority to 0 on that replica, and run this again: rediscue run promote-replica',
    });
}

/** Sentinel makes a replica the primary. Until the old one is a replica, it accepts no writes. */
export const sentinelFailover = defineOperation('sentinel-failover', Input, {
  describe: ({ sentinel, name, from, to, isStopped, downAfterMs }) => ({
    title: `Let Sentinel make a replica the primary instead of ${from}`,
    changes: [{ what: `primary of ${name}`, from, to: to ?? 'the replica with the newest data' }],
    effect: 'disruptive',
    undo: `Let Sentinel fail over again, until ${from} is the primary`,
    commands: [
      ...(to ? [redisCli(to, 'CONFIG', 'SET', 'replica-priority', '1'), 'sleep 11'] : []),
      ...(downAfterMs ? [redisCli(sentinel, ...setDownAfter(name, downAfterMs.raised))] : []),
      ...(isStopped ? [redisCli(sentinel, 'SENTINEL', 'FAILOVER', name)] : relieveByHand(sentinel, name, from)),
      ...(downAfterMs ? ['sleep 5', redisCli(sentinel, ...setDownAfter(name, downAfterMs.usual))] : []),
    ],
    seconds: 5,
  }),
  loses: ({ from, isStopped }, way) => ({ keys: 'stay', ...(way === 'do' && isStopped && { gone: onlyOn(from) }) }),
  foresee: async ({ sentinel, name, from }, tools, way) =>
    way === 'undo' ? lockOutByUndo(from, await currentPrimary(await tools.server(sentinel), name), tools) : [],
  observe: async ({ sentinel, name, from }, tools) => ({
    is: (await currentPrimary(await tools.server(sentinel), name)) === from ? 'before' : 'after',
  }),
  // Sentinel may have failed over, while the old primary is still one.
  isRepeatable: true,
  do: async (input, tools) => {
    const { sentinel, name, from, isStopped, downAfterMs } = input;
    const watcher = await tools.server(sentinel);
    await resetDownAfter(input, watcher);
    await resetPriority(input, tools);
    await using _ = { [Symbol.asyncDispose]: () => resetPriority(input, tools) };
    const now = await currentPrimary(watcher, name);
    if (now !== from) return isStopped ? `${now} is the primary now` : await finish(from, now, tools);
    if (isStopped) {
      await untilActive(watcher, tools);
      await refuseReturned(from, tools);
      if (downAfterMs) await watcher.call(...setDownAfter(name, downAfterMs.raised));
      const to = await failOver(watcher, name, from, tools).catch(async (error: unknown) => {
        // If the connection is lost, the undo or the next attempt does it.
        await resetDownAfter(input, watcher).catch(() => undefined);
        throw error;
      });
      await resetDownAfter(input, watcher);
      return `${to} is the primary now`;
    }
    await steer(input, watcher, tools);
    const { to, connected } = await relieve(watcher, name, from, tools);
    return `${to} is the primary now, and ${from} copies it${connected}`;
  },
  check: async ({ sentinel, name, from, isStopped }, tools) => {
    const now = await currentPrimary(await tools.server(sentinel), name);
    if (now === from) return 'it had no effect';
    // Afterwards, because a late demotion may come while the clients are watched.
    const left = isStopped ? null : await clientsLeftOn(from, tools);
    return (await lostRole(now, tools)) ?? left;
  },
  undo: async (input, tools) => {
    await resetDownAfter(input, await tools.server(input.sentinel));
    await resetPriority(input, tools);
    return failBack(input, tools);
  },
});
