import type { RootCause } from './contract.ts';
import { type CauseItem, firstFix } from './same-cause.ts';

/** One thing to do, and the further causes that it fixes. */
export interface FixItem extends CauseItem {
  also: CauseItem[];
}

/** Causes with the same first fix become one item, at the place of the first. */
export const byFix = (items: readonly CauseItem[]): FixItem[] =>
  [...Map.groupBy(items, (item) => fixKey(item.root) ?? item).values()].flatMap(([first, ...also]) =>
    first === undefined ? [] : [{ ...first, also }],
  );

/** Null for general advice, whose words may mean another change for each cause. */
function fixKey(root: RootCause): string | null {
  const fix = firstFix(root);
  if (fix === undefined || !fix.changes) return null;
  const { title, commands, places, edits = [] } = fix;
  if (commands.length + places.length + edits.length === 0) return null;
  return JSON.stringify([edits.length > 0 ? edits : [title, places], commands, root.question]);
}
