import { similarWords } from '../../../common/text/nearest-word.ts';
import { printable } from '../../../common/text/printable.ts';
import { connectFailure } from '../../../diagnose/judge/causes/live/reach.ts';
import type { EndpointView } from '../../../diagnose/judge/causes/view.ts';
import { runErrors } from '../../contract/errors.ts';

export interface PromotionOptions {
  /** The new primary. */
  to: string | null;
  /** A person has made sure that the old primary stays off. */
  isFenced: boolean;
  /** Also a replica that lacks keys, or has no copy of the data. */
  acceptsDataLoss: boolean;
  /** Also a replica whose new role can't be saved. */
  isTemporary?: boolean;
}

/** The named one of the servers that can become the primary. Throws `run/bad-parameter`. */
export function named<Replica extends { name: string }>(to: string, replicas: readonly Replica[]): Replica {
  const names = replicas.map(({ name }) => name);
  const found = replicas.find(({ name }) => name === to);
  if (found !== undefined) return found;
  const [nearest = names[0]] = similarWords(to, names);
  throw runErrors.badParameter({
    why: `${printable(to)} is not a replica that can become the primary`,
    right: nearest === undefined ? 'No replica can.' : `For example: rediscue run promote-replica --set to=${nearest}`,
  });
}

/** Nothing listens at its address: it accepts no writes now. */
export const isStopped = (at: EndpointView | undefined): boolean =>
  at !== undefined && ['refused', 'no-socket'].includes(connectFailure(at) ?? '');

/** The old primary may still accept writes, or start again: with a second one, writes would be lost. */
export const notFenced = (primary: string, why: string) =>
  runErrors.notPossible({
    why: `${primary} ${why}. There would be two primaries, and writes would be lost`,
    instead: 'Make sure that it is off and stays off. Then: rediscue run promote-replica --set fenced=yes',
  });
