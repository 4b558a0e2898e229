import { relative } from 'node:path';
import { isRediscueError } from '../../common/errors/errors.ts';
import { plural } from '../../common/text/plural.ts';
import { type KeyServers, keysErrors, type RestoreResult } from '../../data/keys/index.ts';
import { runErrors } from '../contract/errors.ts';
import type { Result } from '../plan/operation.ts';
import type { Tools } from '../servers/tools.ts';
import { type Copy, pathsOf, savedIn } from './copies.ts';
import { withPrimaries } from './primaries.ts';

type Restore = (
  content: AsyncIterable<Buffer>,
  servers: KeyServers,
  onProgress: (done: number) => void,
) => Promise<RestoreResult>;

const listFiles = async (copy: Copy, tools: Tools): Promise<string> =>
  (await pathsOf(copy, tools)).map((path) => relative(tools.project, path)).join(', ');

/** Restores what a step has saved, and says how much of it. Throws `run/refused` if a server refuses something. */
export async function restoreSaved(copy: Copy, database: number, restore: Restore, tools: Tools): Promise<Result> {
  const total = { restored: 0, left: 0 };
  await withPrimaries(tools.target, database, tools.signal, async (servers) => {
    for await (const content of savedIn(copy, tools)) {
      const onProgress = (done: number) => tools.progress(`restoring: ${plural(total.restored + done, 'key')}`);
      const { restored, left, failed, firstFailure } = await restore(content, servers, onProgress);
      total.restored += restored;
      total.left += left;
      if (failed > 0)
        throw runErrors.refused({
          server: tools.target.fact.name,
          command: `to restore ${plural(failed, 'key')} from ${await listFiles(copy, tools)}`,
          reply: firstFailure ?? '',
        });
    }
  }).catch((error: unknown) => {
    if (!isRediscueError(error) || error.code !== keysErrors.table.shortFile.code) throw error;
    const why = `only ${plural(total.restored, 'key')} restored. ${error.message}`;
    throw runErrors.notPossible({ why: `${why}. ${error.hint?.replace(/\.$/, '')}`, instead: null });
  });
  const { restored, left } = total;
  const changed = `${plural(left, 'key')} changed since, and ${left === 1 ? 'stays as it is' : 'stay as they are'}`;
  return { text: `${plural(restored, 'key')} restored`, failure: left === 0 ? null : changed };
}
