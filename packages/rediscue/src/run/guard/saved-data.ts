import { until } from '../../common/time/wait.ts';
import { diskOf, estimateSnapshot } from '../../data/backup/sources/server-disk.ts';
import { listed } from '../../diagnose/judge/causes/declared/server.ts';
import { namedFields, RedisError, text } from '../../redis/index.ts';
import type { Target } from '../../redis/target/index.ts';
import { redisCliFor } from '../servers/by-hand.ts';
import type { Info, Readers, Reading } from '../servers/reading.ts';

/** `later`: the server saves it with its next snapshot, or when it stops. */
type Saving = 'saved' | 'later' | 'never' | 'failed' | 'no-room' | 'unknown';

const snapshotMs = 600_000;

/**
 * Whether the primaries have restored or loaded keys again after a restart. `isReplaced`: all data was replaced. That
 * has emptied the snapshot on disk, so a server without an append-only file is asked for a new one.
 */
export async function dataAfterRestart(
  readings: readonly Reading[],
  isReplaced: boolean,
  readers: Readers,
  { target, signal }: { target: Target; signal: AbortSignal },
): Promise<{ failures: string[]; notes: string[] }> {
  const names = new Map<Saving, string[]>();
  // One at a time: several shards may share a machine, and each snapshot needs memory.
  for (const reading of readings.filter(({ info }) => info.get('role') !== 'slave')) {
    let saving = await savingOf(reading, readers);
    // A save that fails makes the server refuse all writes.
    if (saving === 'later' && (await lacksRoom(reading, readers))) saving = 'no-room';
    if (saving === 'later' && isReplaced) saving = await saveSnapshot(reading, readers, signal);
    names.set(saving, [...(names.get(saving) ?? []), reading.name]);
  }
  const about = (saving: Saving, sentence: (servers: string, first: string) => string): string[] => {
    const [first, ...others] = names.get(saving) ?? [];
    return first === undefined ? [] : [sentence(listed([first, ...others]), first)];
  };
  return {
    failures: about(
      'failed',
      (servers) => `A restart undoes this: saving fails on ${servers}. See why: rediscue diagnose`,
    ),
    notes: [
      ...about('no-room', (servers) => `A restart undoes this: the disk of ${servers} has no room for a snapshot.`),
      ...about('never', (servers) => `A restart undoes this: persistence is off on ${servers}.`),
      ...about(
        'later',
        (servers, first) =>
          `A crash undoes this until the next snapshot of ${servers}. To save now: ` +
          redisCliFor(target, first, 'BGSAVE'),
      ),
      ...about('unknown', (servers) => `Not checked: whether the data of ${servers} survives a restart.`),
    ],
  };
}

async function savingOf({ info, endpoint }: Reading, readers: Readers): Promise<Saving> {
  if (info.get('aof_enabled') === '1') return info.get('aof_last_write_status') === 'err' ? 'failed' : 'saved';
  if (info.get('aof_enabled') !== '0') return 'unknown';
  const replies = await readers.ask(endpoint, (at) => at.all([['CONFIG', 'GET', 'save']]));
  const savePoints = text(namedFields(replies?.[0] ?? null)?.get('save'));
  if (savePoints == null) return 'unknown';
  if (savePoints === '') return 'never';
  if (info.get('rdb_changes_since_last_save') === '0') return 'saved';
  return hasFailed(info) ? 'failed' : 'later';
}

async function lacksRoom({ info, endpoint }: Reading, readers: Readers): Promise<boolean> {
  const disk = await readers.ask(endpoint, (at) => diskOf(info, (commands) => at.all(commands)));
  return disk !== null && estimateSnapshot(disk, info) > disk.freeBytes;
}

const hasFailed = (info: Info): boolean => info.get('rdb_last_bgsave_status') === 'err';

async function saveSnapshot({ endpoint }: Reading, readers: Readers, signal: AbortSignal): Promise<Saving> {
  const infoNow = async () => (await readers.read(endpoint))?.info;
  const untilIdle = () =>
    until(async () => (await infoNow())?.get('rdb_bgsave_in_progress') !== '1', snapshotMs, { signal }).catch(
      (error: unknown) => {
        if (signal.aborted) return false;
        throw error;
      },
    );
  // A snapshot that is under way may have begun before the last key was written.
  if (!(await untilIdle())) return 'later';
  const replies = await readers.ask(endpoint, (at) => at.all([['BGSAVE']]));
  if (replies === null || replies[0] instanceof RedisError || !(await untilIdle())) return 'later';
  const info = await infoNow();
  if (info === undefined) return 'unknown';
  return hasFailed(info) ? 'failed' : 'saved';
}
