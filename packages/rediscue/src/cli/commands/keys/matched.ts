import { grouped, reportWithoutTokens, toPlanText } from '../../../data/keys/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { matchingKeys } from '../../../run/keys/matching.ts';
import { oneTarget } from '../../../stack/one-target.ts';
import type { World } from '../../command.ts';

/** What a pattern means on a target: counted on a replica where there is one. */
export interface Matched {
  target: Target;
  database: number;
  keys: number;
  bytes: number;
  /** The same for a person. */
  text: string;
}

export async function matchedBy(pattern: string, text: string | undefined, world: World): Promise<Matched> {
  const target = await oneTarget(text, world);
  let seen = 0;
  using _ = world.progress(() => `counting ${pattern}: ${grouped(seen)} keys`);
  const report = await matchingKeys(pattern, target, world.signal, (keys) => {
    seen = keys;
  });
  return {
    target,
    database: target.fact.database ?? 0,
    keys: report.keys,
    bytes: report.bytes,
    text: toPlanText(reportWithoutTokens(report), world.stdout),
  };
}
