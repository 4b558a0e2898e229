import { isRediscueError } from '../../../common/errors.ts';
import { isPlanted } from '../../../diagnose/causes/security/planted-names.ts';
import { infoNumber, isAbove } from '../../../facts/info.ts';
import { ConnectionLost, parseConfig, parseInfo } from '../../../redis/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { backupErrors } from '../errors.ts';
import { askPrimaries } from './ask-primaries.ts';
import type { SourceGroup } from './source-group.ts';

/** Clocks differ, and servers give their start in whole seconds. */
const clockToleranceSeconds = 60;

/**
 * A server with `repl-diskless-sync no`, the default before 7.0, writes what it sends into its own snapshot file first.
 * One that keeps a log and came up empty, as that was missing, has not read the file: its data may lie there and
 * nowhere else. Throws `backup/server-empty` where nothing else is there to be saved.
 */
export async function assertNoneLost(
  target: Target,
  groups: readonly SourceGroup[],
  signal: AbortSignal,
): Promise<void> {
  if (groups.some(({ holdsKeys }) => holdsKeys)) return;
  let endangered: string | null = null;
  try {
    for await (const { endpoint, replies, usedDatabases } of askPrimaries(
      target,
      [['INFO'], ['CONFIG', 'GET', 'repl-diskless-sync']],
      signal,
      groups,
    )) {
      const info = parseInfo(replies[0] ?? null);
      if (info === undefined || (await usedDatabases())?.length) return;
      const uptime = infoNumber(info, 'uptime_in_seconds');
      const savedAt = infoNumber(info, 'rdb_last_save_time');
      const hasSaved = uptime !== undefined && isAbove(savedAt, Date.now() / 1000 - uptime + clockToleranceSeconds);
      const isDiskless = parseConfig(replies[1] ?? null)?.get('repl-diskless-sync') !== 'no';
      if (info.get('aof_enabled') === '1' && !hasSaved && !isDiskless) endangered ??= endpoint.subject;
    }
  } catch (error) {
    // If a primary does not answer, its replicas may still be backed up.
    if (signal.aborted || !(isRediscueError(error) || error instanceof ConnectionLost)) throw error;
    return;
  }
  if (endangered !== null) throw backupErrors.serverEmpty({ server: endangered });
}

/** Such a server would also write an intruder's file. Throws `backup/planted-file`, unless a replica can be used. */
export async function assertNotPlanted(
  target: Target,
  groups: readonly SourceGroup[],
  signal: AbortSignal,
): Promise<void> {
  const names = ['dir', 'dbfilename', 'repl-diskless-sync'];
  const alone = groups.filter(({ candidates }) => candidates.length === 1);
  try {
    for await (const { endpoint, replies } of askPrimaries(
      target,
      names.map((name) => ['CONFIG', 'GET', name]),
      signal,
      alone,
    )) {
      const [folder = '', file = '', diskless] = names.map((name, at) => parseConfig(replies[at] ?? null)?.get(name));
      if (diskless === 'no' && isPlanted(folder, file))
        throw backupErrors.plantedFile({ server: endpoint.subject, file: `${folder}/${file}` });
    }
  } catch (error) {
    // Some proxies close the connection for CONFIG.
    if (signal.aborted || !(error instanceof ConnectionLost)) throw error;
  }
}
