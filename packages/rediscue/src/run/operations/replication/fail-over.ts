import { z } from 'zod';
import { until } from '../../../common/wait.ts';
import { redisCli } from '../../by-hand.ts';
import { runErrors } from '../../errors.ts';
import { clientsLeftOn } from '../../guard/readonly.ts';
import { defineOperation, losesNothing } from '../../operation.ts';
import { steadily } from '../../steadily.ts';
import type { Tools } from '../../tools.ts';
import { disconnectByHand, disconnectClients } from './clients.ts';
import { hostAndPort, keepRole, primaryOf } from './role.ts';

const Input = z.object({
  from: z.string(),
  to: z.string(),
});

/** How long the primary pauses writes for a replica that lags. Then it continues as if nothing had happened. */
const pauseMs = 10_000;

/**
 * A running primary and its replica exchange their roles. The primary itself does it: it stops writes, waits until the
 * replica has them all, and becomes a replica before the other becomes the primary.
 */
export const failOver = defineOperation('fail-over', Input, {
  describe: ({ from, to }) => ({
    title: `Make ${to} the primary instead of ${from}`,
    changes: [{ what: 'primary', from, to }],
    effect: 'disruptive',
    undo: `Make ${from} the primary again`,
    commands: [
      redisCli(from, 'FAILOVER', 'TO', ...hostAndPort(to), 'TIMEOUT', String(pauseMs)),
      ...disconnectByHand(from),
    ],
    seconds: 2,
  }),
  // Writes pause until the replica has them all.
  loses: losesNothing,
  observe: async ({ from, to }, tools) => {
    await settled(from, tools);
    const [old, next] = [await primaryOf(await tools.server(from)), await primaryOf(await tools.server(to))];
    if (next === null && old !== null) return { is: 'after' };
    if (old === null && next !== null) return { is: 'before' };
    return {
      is: 'changed',
      what: old === null ? `${from} and ${to} are both primaries now` : `neither ${from} nor ${to} is the primary now`,
    };
  },
  // The roles may have been exchanged, and not be saved yet.
  isRepeatable: true,
  do: ({ from, to }, tools) => exchange(from, to, tools),
  undo: async ({ from, to }, tools) => ({
    text: await exchange(to, from, tools),
    failure: await clientsLeftOn(to, tools),
  }),
});

async function exchange(from: string, to: string, tools: Tools): Promise<string> {
  const [old, next] = [await tools.server(from), await tools.server(to)];
  let connected: string;
  try {
    if ((await primaryOf(next)) !== null) {
      const isLinked = async () => (await next.info()).get('master_link_status') === 'up';
      await until(isLinked, pauseMs, tools);
      // The pause of FAILOVER ends before we can disconnect the clients, and their writes would get READONLY. Since 7.0
      // this one outlasts it.
      await old.all([['CLIENT', 'PAUSE', String(pauseMs), 'WRITE']]);
      await old.call('FAILOVER', 'TO', ...hostAndPort(to), 'TIMEOUT', String(pauseMs));
      await settled(from, tools);
    }
    if ((await primaryOf(next)) !== null)
      throw runErrors.notPossible({
        why: `${to} didn't receive all writes within ${pauseMs / 1000} s, so ${from} is still the primary`,
        instead: null,
      });
    connected = await steadily(from, tools, disconnectClients);
  } finally {
    // Without the signal, because an interruption must end the pause, too.
    await old.connection.call(['CLIENT', 'UNPAUSE'], { timeoutMs: 1000 }).catch(() => undefined);
  }
  const kept =
    [await steadily(to, tools, keepRole), await steadily(from, tools, keepRole)].find((text) => text !== '') ?? '';
  return `${to} is the primary now, and ${from} copies it${kept}${connected}`;
}

/** Waits until no failover is going on: the old primary knows how it ended. */
async function settled(primary: string, tools: Tools): Promise<void> {
  const isOver = () =>
    steadily(primary, tools, async (server) => (await server.info()).get('master_failover_state') === 'no-failover');
  await until(isOver, pauseMs * 2, tools);
}
