import { z } from 'zod';
import { isRediscueError } from '../../common/errors.ts';
import { plural } from '../../common/plural.ts';
import { endpointsOf, openServer } from '../../diagnose/probes/open-server.ts';
import { parseSentinelPeers } from '../../redis/index.ts';
import { announcedAt, type Target } from '../../redis/target/index.ts';
import { redisCliWithPassword } from '../by-hand.ts';
import { runErrors } from '../errors.ts';
import { defineOperation, losesNothing } from '../operation.ts';
import { askingPassword, newPassword, PasswordSource, passwordsBefore } from '../passwords.ts';
import { RunServer } from '../server.ts';
import type { Tools } from '../tools.ts';

const Input = z.object({
  /** One of the Sentinels. It knows the others. */
  sentinel: z.string(),
  /** As they call the group: `mymaster`. */
  group: z.string(),
  /** The user that they log in as on the servers. */
  user: z.string(),
  /** They had no password to give, as the servers asked for none. */
  isFirst: z.boolean(),
  source: PasswordSource,
});

/** Gives all Sentinels of a group the new password. Without it, they would soon take a healthy primary for dead. */
export const updateSentinels = defineOperation('update-sentinels', Input, {
  describe: ({ sentinel, group, isFirst }) => ({
    title: `Give the new password to the Sentinels of ${group}`,
    changes: [],
    effect: 'safe',
    undo: isFirst ? 'Let them log in without a password again' : 'Give them the old password again',
    commands: [askingPassword(redisCliWithPassword(sentinel, '', 'SENTINEL', 'SET', group, 'auth-pass'))],
    seconds: 1,
  }),
  loses: losesNothing,
  // They don't show the password that they have, so it may be set again at any time.
  do: async ({ group, user, source }, tools) => setAll(group, newPassword(tools, user, source), tools),
  undo: async ({ group, user, isFirst }, tools) => {
    if (isFirst) return setAll(group, '', tools);
    const old = passwordsBefore(tools).find((known) => known.user === user);
    if (old === undefined)
      throw runErrors.notPossible({
        why: `the old password of ${user}, which the Sentinels use, isn't known`,
        instead: null,
      });
    return setAll(group, old.password, tools);
  },
});

async function setAll(group: string, password: string, { target, signal }: Tools): Promise<string> {
  let count = 0;
  for await (const sentinel of sentinelsOf(group, target, signal)) {
    await sentinel.call('SENTINEL', 'SET', group, 'auth-pass', password);
    count += 1;
  }
  return `${plural(count, 'Sentinel')} changed`;
}

/**
 * All of them. One that can't be reached is an error, as it would later vote with the old password. It is thrown last:
 * without the new password, the others would start a failover.
 */
async function* sentinelsOf(group: string, target: Target, signal: AbortSignal): AsyncGenerator<RunServer> {
  const known = new Map(endpointsOf(target).map((endpoint) => [endpoint.subject, endpoint]));
  let unreachable: unknown = null;
  // A Sentinel may be known by its name and by its address: it gets the password twice then.
  for (const endpoint of known.values()) {
    const opened = await openServer(endpoint, target, signal).catch((error: unknown) => {
      if (!isRediscueError(error)) throw error;
      unreachable ??= error;
    });
    if (opened === undefined) continue;
    const { connection } = opened;
    try {
      const sentinel = new RunServer(endpoint.subject, connection, signal);
      const peers = await sentinel.call('SENTINEL', 'SENTINELS', group);
      for (const { host, port } of parseSentinelPeers(peers) ?? []) {
        const peer = announcedAt(host, port, endpoint);
        if (!known.has(peer.subject)) known.set(peer.subject, peer);
      }
      yield sentinel;
    } finally {
      connection.close();
    }
  }
  if (unreachable !== null) throw unreachable;
}
