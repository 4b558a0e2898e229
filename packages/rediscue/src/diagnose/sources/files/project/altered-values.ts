import type { FilePlace } from '../../../../facts/index.ts';
import { problem, type Target } from '../../../../redis/target/index.ts';
import type { Layer } from '../environment/layers.ts';
import type { AlteredValue } from '../reading.ts';

/** Values that an application reads differently than they are written, by the variable's place. */
export const alteredIn = (stack: readonly Layer[]): ReadonlyMap<FilePlace, AlteredValue> =>
  new Map(stack.flatMap(({ altered }) => [...(altered ?? [])]));

export function markAltered({ fact }: Target, all: ReadonlyMap<FilePlace, AlteredValue>): void {
  for (const { name, place, part } of fact.sources) {
    const altered = place === null ? undefined : all.get(place);
    if (altered === undefined) continue;
    const isPassword = altered.part === 'password' || /PASS|AUTH|SECRET/i.test(name ?? '');
    fact.problems.push(
      problem('altered-value', part ?? (isPassword ? 'password' : 'url'), altered.why, {
        corrected: altered.instead,
        place,
      }),
    );
  }
}
