import { readRenamed } from '../commands/renamed-commands.ts';
import { listTimelines } from '../format/timeline.ts';
import type { Accident } from './accident.ts';
import { keysAfter, type PlacedAccident } from './levels.ts';
import { type ReadRequest, ShardReader } from './read-shard.ts';

export interface AccidentsRequest extends ReadRequest {
  target: string;
}

export interface Accidents {
  /** In the order of time. */
  accidents: Accident[];
  /** More were found than are kept: the smallest ones are missing. */
  left: number;
  /** Under how many IDs the servers had their offsets, at any time: a restore searches the whole archive. */
  replicationIds: number;
}

/** Of so many, the smaller half is dropped: an archive may hold years. */
const maxAccidents = 2000;

/** Finds the writes in the archive that a user may want to undo. Only one segment is in memory at a time. */
export async function findAccidents(request: AccidentsRequest): Promise<Accidents> {
  const { readable, target, since, until, signal } = request;
  const renamed = await readRenamed(readable, target, signal);
  const { timelines } = await listTimelines(readable.store, signal);
  const all = timelines.filter((timeline) => timeline.target === target);
  const own = all.filter((timeline) => Date.parse(timeline.startedAt) <= until);
  const jumps = all.filter((timeline) => timeline.clockWas !== undefined);
  const replicationIds = new Set(all.map((timeline) => timeline.replicationId)).size;
  const found: Accidents = { accidents: [], left: 0, replicationIds };
  const add = (accident: Accident) => {
    if (accident.until < since || accident.at > until) return;
    found.accidents.push(accident);
    if (found.accidents.length < maxAccidents) return;
    found.accidents.sort(byWeight);
    found.left += found.accidents.splice(maxAccidents / 2).length;
  };
  const shards = Map.groupBy(own, ({ slot }) => slot);
  for (const shard of shards.values()) {
    const reader = new ShardReader({
      ...request,
      timelines: shard,
      jumps,
      isAlone: shards.size === 1,
      usual: (name) => renamed.get(name) ?? name,
    });
    await reader.read();
    for (const each of reader.accidents) add(counted(each));
    // A swap leaves the number of keys as it is, so it explains no drop.
    const losses = reader.accidents.filter(({ accident }) => accident.kind !== 'swapdb');
    for (const drop of reader.levels.drops(losses)) add(drop);
  }
  // Several may have come in the same tenth of a second.
  found.accidents.sort(
    (one, other) => one.at - other.at || (one.position?.offset ?? 0) - (other.position?.offset ?? 0),
  );
  return found;
}

function counted({ accident, first, last }: PlacedAccident): Accident {
  const counts = { keysBefore: first.before, keysAfter: keysAfter(last) };
  // Its command says what a FLUSHALL leaves. A restore still writes when the next count comes.
  if (accident.kind === 'flushall') counts.keysAfter = 0;
  if (accident.kind === 'restore') counts.keysAfter = null;
  return { ...accident, ...counts };
}

/** The heaviest first. Of several that weigh the same, the last one matters most. */
export const byWeight = (one: Accident, other: Accident): number =>
  weightOf(other) - weightOf(one) || other.at - one.at;

/** A sudden loss ranks higher than deletions spread over the day. */
function weightOf({ kind, at, until, named, keysBefore, keysAfter }: Accident): number {
  if (kind === 'flushall' || kind === 'flushdb') return 1e12 + Math.max(0, (keysBefore ?? 0) - (keysAfter ?? 0));
  if (kind === 'failover' || kind === 'gap' || kind === 'swapdb') return 1e9;
  if (kind === 'restore') return 1e6;
  const keys = named ?? (keysBefore ?? 0) - (keysAfter ?? 0);
  return keys / Math.max(1, (until - at) / 1000);
}
