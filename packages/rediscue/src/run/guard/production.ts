import { isLoopback } from '../../common/own-machine.ts';
import { loadConfig } from '../../config/load.ts';
import { comparable, type Target } from '../../redis/target/index.ts';

const placesOf = ({ fact }: Target): string[] =>
  fact.path
    ? [fact.path]
    : comparable(fact.addresses).map(({ host, port }) => `${isLoopback(host) ? 'localhost' : host} ${port}`);

/** One of several Sentinels or cluster nodes leads to the same data. Sentinels may watch other primaries, too. */
function isSame(one: Target, other: Target): boolean {
  const [name, otherName] = [one.fact.primaryName, other.fact.primaryName];
  if (name && otherName && name !== otherName) return false;
  return placesOf(one).some((place) => placesOf(other).includes(place));
}

/**
 * The name in rediscue.yaml of a target that is production, whatever the person called it; null for any other.
 * `targetNamed` finds the target of a name.
 */
export async function productionIn(
  project: string,
  target: Target,
  targetNamed: (name: string) => Promise<Target | null>,
): Promise<string | null> {
  for (const [name, settings] of Object.entries((await loadConfig(project))?.settings.targets ?? {})) {
    if (typeof settings === 'string' || settings.environment !== 'production') continue;
    const declared = await targetNamed(name);
    if (declared !== null && isSame(declared, target)) return name;
  }
  return null;
}
