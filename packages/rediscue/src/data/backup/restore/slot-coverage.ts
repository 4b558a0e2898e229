import { numberText } from '../../../common/text/number-text.ts';
import { plural } from '../../../common/text/plural.ts';
import { slotCount, slotOf } from '../../../redis/index.ts';
import { readSnapshot } from '../../../redis/rdb/index.ts';
import type { Shard } from '../format/manifest.ts';
import { shardContent } from '../format/shard-content.ts';
import type { BackupToRead } from './dumps.ts';
import { isIn } from './stray-keys.ts';

export interface SlotCoverage {
  /** The number of shards of the target; null if it is no cluster. */
  shards: number | null;
  /** How many of them get no key. Only counted for a file. */
  emptyShards: number;
  /** Slots in a row in which a file has no key, if there are too many for chance. */
  emptySlots: number | null;
}

/** Less likely than this, a range of slots without keys is no accident. */
const chance = 1e-6;
/** Names that count upwards don't spread evenly, and leave smaller gaps than this. */
const minGap = slotCount / 4;

/** The longest range without a key, where the last slot is followed by the first. Null if chance explains it. */
export function unlikelyGap(slots: ReadonlySet<number>): number | null {
  const used = [...slots].sort((a, b) => a - b);
  const gap = Math.max(0, ...used.map((slot, at) => (used[at + 1] ?? (used[0] as number) + slotCount) - slot - 1));
  return gap >= minGap && used.length * (1 - gap / slotCount) ** (used.length - 1) < chance ? gap : null;
}

/** A snapshot file doesn't say which slots its server owned, so its keys have to show it. */
export async function slotCoverage(
  { readable, manifest, signal }: BackupToRead,
  servers: readonly Pick<Shard, 'slots'>[],
  isFile: boolean,
): Promise<SlotCoverage> {
  const owned = servers.flatMap(({ slots }) => (slots === null ? [] : [slots]));
  const used = new Set<number>();
  for (const shard of isFile ? manifest.shards : [])
    await readSnapshot(shardContent(readable, shard, signal), { onKey: ({ key }) => used.add(slotOf(key)), signal });
  const isUnused = (slots: (typeof owned)[number]) => ![...used].some((slot) => isIn(slots, slot));
  return {
    shards: shardsOf(servers),
    emptyShards: isFile ? owned.filter(isUnused).length : 0,
    emptySlots: unlikelyGap(used),
  };
}

export const shardsOf = (servers: readonly Pick<Shard, 'slots'>[]): number | null =>
  servers.some(({ slots }) => slots !== null) ? servers.length : null;

/** The URL of one node stands for its whole cluster, which not everybody expects. */
export const wholeClusterLines = (shards: number | null): string[] =>
  shards === null ? [] : [`This is a restore of the whole cluster (${plural(shards, 'shard')}), not of one node.`];

export function coverageLines({ shards, emptyShards, emptySlots }: SlotCoverage): string[] {
  const seen = [
    ...(emptySlots === null ? [] : [`in ${numberText(emptySlots)} of the ${numberText(slotCount)} slots in a row`]),
    ...(emptyShards === 0 ? [] : [`for ${emptyShards} of the ${plural(shards ?? 0, 'shard')}, which will be empty`]),
  ];
  const beside = shards === null ? '' : " To keep the other shards' data, add --keys '*' --overwrite.";
  return [
    ...wholeClusterLines(shards),
    ...(seen.length === 0
      ? []
      : [
          `Warning: this file ${emptySlots === null ? 'may hold' : 'probably holds'} only some slots of a cluster. ` +
            `It has no key ${seen.join(', and none ')}.${beside}`,
        ]),
  ];
}
