import { dirname, join, relative } from 'node:path';
import { plural } from '../../common/plural.ts';
import { keysIn } from '../../diagnose/causes/replication/only-copy.ts';
import { infoNumber, sumOfReported } from '../../facts/info.ts';
import { readablePart } from '../../redis/rdb/index.ts';
import { type CountAnswer, fadingIn, judgeCounts, lastingKeys, removalsIn, shortfall } from '../guard/lost-keys.ts';
import type { Info } from '../guard/reading.ts';
import { readLive } from '../operations/processes/live-settings.ts';
import type { RunServer } from '../server.ts';
import type { Tools } from '../tools.ts';
import type { Before, LastSeen } from './before.ts';
import { newCopyFolder } from './copies.ts';
import { copySnapshot } from './files.ts';
import { filesOf, placeOf } from './keep.ts';
import { allInfo, missingOf } from './keys.ts';
import type { PlannedStart } from './start.ts';

/** `text`: what was seen, without a full stop. `keys`: how many the server had. */
export interface DataAnswer {
  is: CountAnswer;
  text: string;
  keys: number;
}

/** What the last snapshot that it loaded had in it. Undefined before Redis 7.0. */
const loadedKeys = (info: Info): number | undefined =>
  info.has('rdb_last_load_keys_loaded')
    ? sumOfReported(info, 'rdb_last_load_keys_loaded') + sumOfReported(info, 'rdb_last_load_keys_expired')
    : undefined;

/** Whether a primary has its keys again. */
export async function compareKeys(
  start: PlannedStart,
  last: LastSeen,
  at: RunServer,
  tools: Tools,
): Promise<DataAnswer> {
  const then = new Map(Object.entries(last.info));
  // The counts come second, so that they include each deletion that the sample shows.
  const sampled = await missingOf(last.sample, at, tools.target.fact.database ?? 0);
  const now = await allInfo(at);
  const keys = keysIn(then);
  const text = `${at.name} had ${plural(keys, 'key')} before the restart, and has ${plural(keysIn(now), 'key')} now`;
  if (keys === 0) return { is: 'clear', text, keys };

  const hasLog = now.get('aof_enabled') === '1';
  const file = filesOf(await readLive(at))[hasLog ? 'log' : 'snapshot'];
  const isMoved = start.running?.data !== undefined;
  if (!isMoved && !last.wholeFiles.includes(file))
    return { is: 'lost', keys, text: `${text}: it has started from ${file}, which wasn't up to date` };

  const missing = Math.max(shortfall([then], [now]), sampled - fadingIn(then)) - sumOfReported(now, 'evicted_keys');
  const [had, has] = hasLog ? [then, now].map((info) => infoNumber(info, 'aof_current_size')) : [keys, loadedKeys(now)];
  const removals = removalsIn(now);
  const isMeasured = had !== undefined && has !== undefined && !isMoved;
  // An append-only file also shrinks by a rewrite.
  const isShort = isMeasured && last.isExact && (hasLog ? has < had && missing > 0 : has < had - fadingIn(then));
  if (isShort) return { is: 'lost', text, keys };
  if (missing <= 0 || (!hasLog && has === had && removals > 0)) return { is: 'clear', text, keys };
  const is = judgeCounts({ missing, lasting: lastingKeys([then]), removals, isAllCounted: last.isExact });
  // It has loaded as much as it had written, so the app may have deleted many keys at once.
  if (is === 'lost' && isMeasured && has >= had && removals > 0) return { is: 'unsure', text, keys };
  return { is: keysIn(now) === 0 && removals === 0 ? 'lost' : is, text, keys };
}

/** The same for a server that couldn't be asked before. Null: its files don't say what it had. */
export async function compareWithFiles(
  start: PlannedStart,
  before: Before,
  at: RunServer,
  tools: Tools,
): Promise<DataAnswer | null> {
  const now = await allInfo(at);
  const has = `${at.name} has ${plural(keysIn(now), 'key')}`;
  const { files } = before;
  const isIgnored = now.get('aof_enabled') === '1';
  const isLogNew = isIgnored && files?.lackedLog === true && !loadedKeys(now);
  const place = isLogNew && files.wasRunning ? await placeOf(start, tools) : null;
  // It has saved when it stopped.
  const newer = place && (await copySnapshot(place, newCopyFolder(tools.folder, 'snapshot')));
  const file = newer ? relative(tools.folder, newer) : files?.snapshot;
  const unloaded = file && isIgnored ? await keysInSnapshot(join(tools.folder, file), tools) : 0;
  if (file && isLogNew && unloaded > 0) {
    before.copy = { file, isLatest: true };
    const text = `${has}: it has begun a new append-only file, and ignored its snapshot of ${plural(unloaded, 'key')}`;
    return { is: 'lost', keys: unloaded, text };
  }
  // A snapshot with more keys than the append-only file may be the only copy of them.
  if (file && keysIn(now) > 0 && unloaded <= keysIn(now)) before.spare.push(dirname(file));
  const keys = start.files?.keys ?? 0;
  const missing = keys - keysIn(now) - sumOfReported(now, 'evicted_keys');
  if (missing <= 0) return null;
  const is = judgeCounts({ missing, lasting: keys, removals: removalsIn(now), isAllCounted: true });
  return is === 'clear' ? null : { is, keys, text: `${has}, and its files had at least ${plural(keys, 'key')}` };
}

async function keysInSnapshot(file: string, { signal }: Tools): Promise<number> {
  const part = await readablePart(file, 'snapshot', signal);
  return part?.isWhole ? part.keys : 0;
}

/** The newest copy that has this server's data. A replica may have replaced the last snapshot before we read it. */
export async function newestCopy({ copy }: Before, keys: number, tools: Tools): Promise<Before['copy']> {
  if (copy?.atStop === undefined) return copy;
  const isOwn = (await keysInSnapshot(join(tools.folder, copy.atStop), tools)) === keys;
  return isOwn ? { file: copy.atStop, isLatest: true } : copy;
}
