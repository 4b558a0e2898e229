import { plural } from '../../common/text/plural.ts';
import { keysIn, whyOnlyCopy } from '../../diagnose/judge/causes/replication/only-copy.ts';
import { parseKeyspace, RedisError } from '../../redis/index.ts';
import { runErrors } from '../contract/errors.ts';
import { redisCliFor } from '../servers/by-hand.ts';
import type { RunServer } from '../servers/server.ts';
import type { Tools } from '../servers/tools.ts';

interface Pair {
  server: string;
  primary: string;
}
type Servers = Pick<Tools, 'server'>;

const sampledKeys = 100;

/** The keys of a replica without a link, if its primary may not have them; null if it loses nothing by logging in. */
export async function onlyCopyOn(
  { server, primary }: Pair,
  tools: Servers,
): Promise<{ keys: number; why: string } | null> {
  const replica = await tools.server(server);
  const own = await replica.info();
  const keys = keysIn(own);
  if (own.get('master_link_status') === 'up' || keys === 0) return null;
  const source = await tools.server(primary);
  const theirs = await source.info();
  const why = whyOnlyCopy(own, theirs) ?? ((await missedFlush(replica, source)) ? 'was flushed' : null);
  if (why === null) return null;
  const loses = keysIn(theirs) === 0 ? 'would lose' : 'may lose';
  return { keys, why: `${primary} ${why}, so ${server} ${loses} its ${plural(keys, 'key')} as soon as it logs in` };
}

/** Throws `run/not-possible` if the replica may have the only copy. */
export async function refuseOnlyCopy(pair: Pair, tools: Servers & Pick<Tools, 'target'>): Promise<void> {
  const copy = await onlyCopyOn(pair, tools);
  if (copy === null) return;
  const save = redisCliFor(tools.target, pair.server, 'SAVE');
  throw runErrors.notPossible({
    why: copy.why,
    instead:
      `To keep them, run \`${save}\`, and copy its snapshot file to another folder.\n` +
      "Then, or if the primary's data is right, run set-replica-password with --set accept-data-loss=yes",
  });
}

/** A flush keeps the replication history. Only the keys show whether it came before or after the link broke. */
async function missedFlush(replica: RunServer, primary: RunServer): Promise<boolean> {
  const [counts] = await primary.all([['INFO', 'commandstats']]);
  if (!/^cmdstat_flush(all|db):calls=[1-9]/m.test(String(counts))) return false;
  for (const { database } of parseKeyspace(await replica.info())) {
    const ask = async ({ connection }: RunServer, commands: (string | Buffer)[][]) =>
      (
        await connection.pipeline([['SELECT', String(database)], ...commands, ['SELECT', '0']], { timeoutMs: 5000 })
      ).slice(1, -1);
    const drawn = await ask(
      replica,
      Array.from({ length: sampledKeys }, () => ['RANDOMKEY']),
    );
    if (drawn.some((reply) => reply instanceof RedisError)) return true;
    const keys = drawn.filter((key) => Buffer.isBuffer(key));
    const found = await ask(
      primary,
      keys.map((key) => ['EXISTS', key]),
    );
    if (found.filter((reply) => reply === 1).length < keys.length / 2) return true;
  }
  return false;
}
