import { z } from 'zod';
import { plural } from '../../common/text/plural.ts';
import { quoted } from '../../common/text/quoted.ts';
import { expireKeys, grouped, keysErrors, restoreExpiry } from '../../data/keys/index.ts';
import { newCopy } from '../keys/copies.ts';
import { withPrimaries } from '../keys/primaries.ts';
import { restoreSaved } from '../keys/restore-saved.ts';
import { defineOperation } from '../plan/operation.ts';

const Input = z.object({
  pattern: z.string(),
  database: z.number(),
  /** When the plan was made. */
  keys: z.number(),
  /** As the person wrote it: `1d`. */
  within: z.string(),
  withinMs: z.number(),
  jitter: z.number(),
});

/** Where the old expiry of the keys is saved. */
const copy = { file: 'expiry.resp', in: 'run' } as const;

/** Lets all keys that match a pattern expire soon, on every primary of the target. It only shortens. */
export const shortenExpiryStep = defineOperation('shorten-expiry', Input, {
  describe: ({ pattern, database, keys, within }) => ({
    title: `Let ${plural(keys, 'key')} like ${pattern} expire within ${within}`,
    changes: [
      { what: `expiry of keys like ${pattern} in database ${database}`, from: 'later', to: `within ${within}` },
    ],
    effect: 'destructive',
    saves: 'the present expiry of each key',
    undo: 'Give the keys that still exist their old expiry',
    commands: [`rediscue keys expire ${quoted(pattern)} --in ${within}`],
    // On a server that others use.
    seconds: Math.ceil(keys / 4000),
  }),
  // To let them expire is what the user asks for.
  writesKeys: true,
  loses: (_, way) => (way === 'do' ? { keys: 'on-request', gone: 'keys that have expired' } : { keys: 'stay' }),
  do: async ({ pattern, database, keys, within, withinMs, jitter }, tools) => {
    const total = { shortened: 0, left: 0, failed: 0, firstFailure: null as string | null };
    await using file = await newCopy(copy, tools, Buffer.alloc(0));
    let sofar = 0;
    const count = () => total.shortened + total.left + sofar;
    const onProgress = (done: number) => {
      sofar = done;
      tools.progress(`setting TTLs of ${pattern}: ${grouped(count())} of ${grouped(keys)} keys`);
    };
    try {
      await withPrimaries(tools.target, database, tools.signal, async (servers) => {
        for (const { server } of servers) {
          const how = { match: pattern, withinMs, jitter };
          const done = await expireKeys(server, how, file.add, tools.signal, onProgress);
          total.shortened += done.shortened;
          total.left += done.left;
          total.failed += done.failed;
          total.firstFailure ??= done.firstFailure;
          sofar = 0;
        }
      });
    } catch (error) {
      if (!tools.signal.aborted) throw error;
      throw keysErrors.interrupted({ done: `${plural(count(), 'key')} done` }, { cause: error });
    }
    const { shortened, left, failed, firstFailure } = total;
    const text =
      `${plural(shortened, 'key')} now ${shortened === 1 ? 'expires' : 'expire'} within ${within}` +
      (left === 0 ? '' : `. ${plural(left, 'key')} did so already`);
    const failure = failed === 0 ? null : `${text}. The server refused ${plural(failed, 'command')}: ${firstFailure}`;
    return { text, failure, data: total };
  },
  // Keys that match may have been written since.
  check: async () => null,
  undo: ({ database }, tools) => restoreSaved(copy, database, restoreExpiry, tools),
});
