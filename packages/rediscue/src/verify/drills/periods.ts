import type { WritablePeriod } from '../../redis/checks/writer.ts';

/** The longest time between the first and the last write in which no node took a write; 0 when there was none. */
export function longestGap(periods: readonly WritablePeriod[]): number {
  let [gap, until] = [0, Number.POSITIVE_INFINITY];
  for (const { from, to } of periods.toSorted((a, b) => a.from - b.from)) {
    gap = Math.max(gap, from - until);
    until = until === Number.POSITIVE_INFINITY ? to : Math.max(until, to);
  }
  return gap;
}

/** The longest time in which two nodes took writes at once. One list for each node. */
export function longestOverlap(nodes: readonly (readonly WritablePeriod[])[]): number {
  const overlaps = nodes.flatMap((periods, index) =>
    nodes
      .slice(index + 1)
      .flatMap((others) =>
        periods.flatMap((one) => others.map((other) => Math.min(one.to, other.to) - Math.max(one.from, other.from))),
      ),
  );
  return Math.max(0, ...overlaps);
}
