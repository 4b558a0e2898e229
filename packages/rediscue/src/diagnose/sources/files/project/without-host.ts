import type { Source, Target } from '../../../../redis/target/index.ts';
import type { Use } from '../reading.ts';
import { readersOf } from './clients-of-target.ts';
import type { Consumer } from './consumer.ts';

const lacksHost = ({ fact }: Target): boolean =>
  fact.sources.every(({ part }) => part !== undefined && part !== 'host');

const isSameSetting = (one: Source, other: Source): boolean =>
  one.name === other.name && one.place?.file === other.place?.file && one.place?.line === other.place?.line;

/** A port alone means `localhost`, unless the app may take the host from elsewhere. `all`: the targets of this app. */
export function isHostInvented(target: Target, all: readonly Target[], { runs, uses, isUnknown }: Consumer): boolean {
  const [first] = target.fact.sources;
  // The host may have a name that only the program in the container knows.
  if (runs !== 'host' && ((isUnknown && lacksHost(target)) || (uses.length === 0 && first?.part === 'port')))
    return true;
  if (first?.part !== 'port' || !lacksHost(target)) return false;
  if (all.some((other) => !lacksHost(other) && other.fact.sources.some((each) => isSameSetting(each, first))))
    return true;
  // A client that is given no host at all has its library's default as a source.
  return runs !== 'host' && unsetHostOf(target, uses) === null;
}

/** The variable from which the code takes the host that this target lacks. */
export function unsetHostOf(target: Target, uses: readonly Use[]): string | null {
  const port = lacksHost(target) ? readersOf(target, uses).find(({ means }) => means.endsWith('_PORT')) : undefined;
  return (
    uses.find(({ means, variable }) => variable && means === port?.means.replace(/PORT$/, 'HOST'))?.variable ?? null
  );
}
