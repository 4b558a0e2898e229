import { z } from 'zod';
import { redisCli } from '../../by-hand.ts';
import { clientsLeftOn } from '../../guard/readonly.ts';
import { defineOperation } from '../../operation.ts';
import { lockOutByUndo } from './app-login.ts';
import { currentPrimary, onlyOn, refuseReturned } from './role.ts';
import { failBack } from './sentinel-fail-back.ts';
import { failOver, finish, relieve, untilActive } from './sentinel-switch.ts';

const Input = z.object({
  sentinel: z.string(),
  /** The name that the Sentinels use for the primary. */
  name: z.string(),
  from: z.string(),
  /** The primary is down, and can't be asked to stop writes. */
  isStopped: z.boolean(),
});

/** Sentinel makes a replica the primary. Until the old one is a replica, it accepts no writes. */
export const sentinelFailover = defineOperation('sentinel-failover', Input, {
  describe: ({ sentinel, name, from }) => ({
    title: `Let Sentinel make a replica the primary instead of ${from}`,
    changes: [{ what: `primary of ${name}`, from, to: 'the replica with the newest data' }],
    effect: 'disruptive',
    undo: `Let Sentinel fail over again, until ${from} is the primary`,
    commands: [redisCli(sentinel, 'SENTINEL', 'FAILOVER', name)],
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
  do: async ({ sentinel, name, from, isStopped }, tools) => {
    const watcher = await tools.server(sentinel);
    const now = await currentPrimary(watcher, name);
    if (now !== from) return isStopped ? `${now} is the primary now` : finish(from, now, tools);
    if (isStopped) {
      await untilActive(watcher, tools);
      await refuseReturned(from, tools);
      return `${await failOver(watcher, name, from, tools)} is the primary now`;
    }
    const { to, connected } = await relieve(watcher, name, from, tools);
    return `${to} is the primary now, and ${from} copies it${connected}`;
  },
  check: async ({ sentinel, name, from, isStopped }, tools) => {
    if ((await currentPrimary(await tools.server(sentinel), name)) === from) return 'it had no effect';
    return isStopped ? null : clientsLeftOn(from, tools);
  },
  undo: failBack,
});
