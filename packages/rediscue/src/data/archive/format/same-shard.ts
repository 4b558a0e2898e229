import type { SourceGroup } from '../../backup/sources/find.ts';

const primaryOf = ({ candidates }: SourceGroup): string | undefined => candidates.at(-1)?.endpoint.subject;

/** What has become of a shard. Slots move, so it is known by its primary, and after a failover by most of its slots. */
export const sameShard = (before: SourceGroup, groups: readonly SourceGroup[]): SourceGroup | undefined =>
  groups.find((group) => primaryOf(group) === primaryOf(before)) ??
  groups.toSorted((one, other) => commonSlots(before, other) - commonSlots(before, one))[0];

function commonSlots(one: SourceGroup, other: SourceGroup): number {
  let count = 0;
  for (const [from, to] of one.slots ?? [])
    for (const [first, last] of other.slots ?? []) count += Math.max(0, Math.min(to, last) - Math.max(from, first) + 1);
  return count;
}
