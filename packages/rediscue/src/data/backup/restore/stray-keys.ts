import { plural } from '../../../common/text/plural.ts';
import { slotOf } from '../../../redis/index.ts';
import { type KeyRecord, readSnapshot } from '../../../redis/rdb/index.ts';
import type { Manifest, Shard } from '../format/manifest.ts';
import { type ReadableStore, shardContent } from '../format/shard-content.ts';
import { addKey, type NamedKeys, namesText } from './key-names.ts';

/** Keys that a shard of a cluster held although it didn't own their slot. */
export type StrayKeys = {
  /** Another shard has the same key, so this copy is not restored. */
  skipped: NamedKeys;
  /** No other shard has them. While a slot moves, these are the keys that clients use, so they are restored. */
  restored: NamedKeys;
};

export interface Strays extends StrayKeys {
  isSkipped(shard: Shard, key: KeyRecord): boolean;
}

export const isIn = (slots: readonly (readonly [number, number])[], slot: number): boolean =>
  slots.some(([from, to]) => slot >= from && slot <= to);

const idOf = ({ db, key }: KeyRecord): string => `${db} ${key.toString('latin1')}`;
/** Each step of a restore needs them, and finding them reads the whole backup. */
const found = new WeakMap<Manifest, Strays>();

/** Only a backup of several shards is read for this. */
export async function findStrays(readable: ReadableStore, manifest: Manifest, signal: AbortSignal): Promise<Strays> {
  const known = found.get(manifest);
  if (known !== undefined) return known;
  const shards = manifest.shards.length > 1 ? manifest.shards : [];
  const eachKey = async (onKey: (shard: Shard, key: KeyRecord, isOwner: boolean) => void) => {
    for (const shard of shards)
      await readSnapshot(shardContent(readable, shard, signal), {
        onKey: (key) => onKey(shard, key, shard.slots === null || isIn(shard.slots, slotOf(key.key))),
        signal,
      });
  };
  /** For each stray key, the shard whose copy counts. */
  const winners = new Map<string, { shard: Shard; isOwner: boolean; copies: number; db: number; key: Buffer }>();
  await eachKey((shard, key, isOwner) => {
    if (!isOwner && !winners.has(idOf(key)))
      winners.set(idOf(key), { shard, isOwner, copies: 0, db: key.db, key: Buffer.from(key.key) });
  });
  if (winners.size > 0)
    await eachKey((shard, key, isOwner) => {
      const winner = winners.get(idOf(key));
      if (winner === undefined) return;
      winner.copies += 1;
      if (isOwner) Object.assign(winner, { shard, isOwner });
    });
  const strays: Strays = {
    skipped: { count: 0, names: [] },
    restored: { count: 0, names: [] },
    isSkipped: (shard, key) => winners.size > 0 && (winners.get(idOf(key))?.shard ?? shard) !== shard,
  };
  for (const winner of winners.values()) {
    if (!winner.isOwner && !winner.shard.hasEarlierSlots) addKey(strays.restored, winner);
    for (let copy = 1; copy < winner.copies; copy++) addKey(strays.skipped, winner);
  }
  found.set(manifest, strays);
  return strays;
}

/** For documents and journals. Null if there are none. */
export const strayDocument = ({ skipped, restored }: StrayKeys): StrayKeys | null =>
  skipped.count + restored.count === 0 ? null : { skipped, restored };

export function strayLines(strays: StrayKeys | null | undefined): string[] {
  if (!strays) return [];
  const { skipped, restored } = strays;
  const where = ({ count }: NamedKeys) =>
    `${plural(count, 'key')} on a shard that didn't own ${count === 1 ? 'its' : 'their'} slot`;
  return [
    skipped.count > 0 &&
      `The backup has a second copy of ${where(skipped)}: ${namesText(skipped)}. Clients never saw such a copy, and ` +
        'a restore to a running server leaves it out.',
    restored.count > 0 &&
      `The backup has ${where(restored)}: ${namesText(restored)}. The owner had no such key, as when a slot is ` +
        'being moved, so a restore includes it.',
  ].filter((line) => line !== false);
}
