import { numberText } from '../../../common/text/number-text.ts';
import { plural } from '../../../common/text/plural.ts';
import { until } from '../../../common/time/wait.ts';
import { type Answer, no, unknown, yes } from '../../../common/values/answer.ts';
import { infoNumber, isAbove } from '../../../facts/servers/info.ts';
import { type Ask, parseConfig, parseInfo, parseKeyspace } from '../../../redis/index.ts';

type Info = ReadonlyMap<string, string>;

const pollMs = 20;
/** A replica that is behind doesn't keep the next source waiting for long. */
const catchUpMs = 3000;
/** The fewest bytes of the stream that add or remove a key: a short name in a long DEL. */
const keyBytes = 7;

/** What a replica is compared with. */
export interface Original {
  /** Null: any, as for addresses that Sentinels and clusters announce. */
  replicationId: string | null;
  /** The primary's INFO now. Undefined if it doesn't answer: its replicas are all that is left of it then. */
  readInfo: () => Promise<Info | undefined>;
}

/**
 * Whether a replica holds what its primary holds. A good offset doesn't show that: a replica may evict keys, or have
 * taken writes of its own. And from here, another server may have its address.
 */
export async function holdsSameData(ask: Ask, primary: Original, signal: AbortSignal): Promise<Answer> {
  const both = await readBoth(ask, primary, signal);
  if ('is' in both) return both;
  const { info, original, changedKeys } = both;
  if (info.get('slave_read_only') === '0') return no('it takes writes of its own');
  if (await mayEvict(info, ask)) return no('it evicts keys by itself');
  if (original === undefined) return yes;
  const differing = countMissing(original, info) + countMissing(info, original);
  return differing <= changedKeys ? yes : no('it has other keys than the primary');
}

/** Whether a replica gets its primary's writes. It passes them on unchanged, whatever it does to its own keys. */
export async function followsPrimary(ask: Ask, primary: Original, signal: AbortSignal): Promise<Answer> {
  const both = await readBoth(ask, primary, signal);
  return 'is' in both ? both : yes;
}

/** Whether a replica has as many keys as its primary now, whatever it may do later. `why` follows its name. */
export async function holdsAllKeys(ask: Ask, primary: Original, signal: AbortSignal): Promise<Answer> {
  const both = await readBoth(ask, primary, signal);
  if ('is' in both || both.original === undefined) return unknown("it can't be compared with its primary");
  const missing = countMissing(both.original, both.info);
  const all = parseKeyspace(both.original).reduce((sum, { keys }) => sum + keys, 0);
  return missing <= both.changedKeys
    ? yes
    : no(`has only ${numberText(all - missing)} of its primary's ${plural(all, 'key')}`);
}

interface Both {
  info: Info;
  original: Info | undefined;
  /** How many keys the writes between the two answers can have added or removed. */
  changedKeys: number;
}

/** The INFO of a primary, and that of its replica once it has come as far. Else why there are none to compare. */
async function readBoth(ask: Ask, { replicationId, readInfo }: Original, signal: AbortSignal): Promise<Both | Answer> {
  const original = await readInfo();
  const written = infoNumber(original, 'master_repl_offset');
  let info: Info | undefined;
  const follows = () =>
    info?.get('role') === 'slave' &&
    info.get('master_link_status') === 'up' &&
    (replicationId === null || info.get('master_replid') === replicationId);
  const isDecided = async () => {
    info = parseInfo((await ask([['INFO']]))[0] ?? null);
    return !follows() || written === undefined || isAbove(infoNumber(info, 'slave_repl_offset'), written - 1);
  };
  // On a busy machine, the last answer may have been old when it was read.
  const hasCaughtUp = (await until(isDecided, catchUpMs, { signal, everyMs: pollMs })) || (await isDecided());
  if (info === undefined) return unknown('it refuses INFO');
  if (!follows()) return no("it doesn't follow the primary");
  if (!hasCaughtUp) return no('it is behind the primary');
  if (written === undefined) return { info, original: undefined, changedKeys: 0 };
  return { info, original, changedKeys: ((infoNumber(info, 'slave_repl_offset') ?? written) - written) / keyBytes };
}

/** A replica leaves eviction to its primary, unless it is configured otherwise. */
async function mayEvict(info: Info, ask: Ask): Promise<boolean> {
  if (!isAbove(infoNumber(info, 'maxmemory'), 0) || info.get('maxmemory_policy') === 'noeviction') return false;
  const name = 'replica-ignore-maxmemory';
  const ignores = parseConfig((await ask([['CONFIG', 'GET', name]]))[0] ?? null)?.get(name);
  return ignores === undefined ? isAbove(infoNumber(info, 'evicted_keys'), 0) : ignores === 'no';
}

/** How many keys of one server the other lacks at least. */
function countMissing(one: Info, other: Info): number {
  const counts = new Map(parseKeyspace(one).map(({ database, keys }) => [database, keys]));
  for (const { database, keys } of parseKeyspace(other)) counts.set(database, (counts.get(database) ?? 0) - keys);
  return counts.values().reduce((sum, keys) => sum + Math.max(0, keys), 0);
}
