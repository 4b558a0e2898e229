import type { Questions } from '../../../common/command/consent.ts';
import type { Context, Progress } from '../../../common/command/context.ts';
import { explainRights } from '../../../data/group/missing-right.ts';
import { grouped, type KeysReport } from '../../../data/keys/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { oneTarget } from '../../../stack/one-target.ts';
import type { Verdict } from '../../harms/verdict.ts';
import { matchingKeys } from '../../keys/matching.ts';

/** A change to all keys that match a pattern. The person is asked with the report on them. */
export interface KeysChange extends Progress, Questions<KeysReport> {
  pattern: string;
  /** Default: the Redis that the project uses. */
  target?: string | undefined;
  dryRun?: boolean;
  yes?: boolean;
}

export interface ChangedKeys<Document> {
  document: Document;
  matched: KeysReport;
  /** What the guard saw. Null: nothing was changed. */
  verdict: Verdict | null;
}

/** What the pattern matches now. */
export async function matchedBy(
  { pattern, target: named, progress }: KeysChange,
  context: Context,
): Promise<{ target: Target; database: number; matched: KeysReport }> {
  const target = await oneTarget(named, context);
  let seen = 0;
  using _ = progress?.(() => `counting ${pattern}: ${grouped(seen)} keys`);
  const matched = await matchingKeys(pattern, target, context.signal, (keys) => {
    seen = keys;
  }).catch(explainRights(target));
  return { target, database: target.fact.database ?? 0, matched };
}
