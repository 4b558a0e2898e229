import type { ConsumerFact } from '../../../facts/index.ts';
import type { Target } from '../../../redis/target/index.ts';
import { settingsFile } from './code-of-program.ts';
import type { Consumer } from './consumers.ts';
import { unsetHostOf } from './without-host.ts';

/** The variables that would replace an address that is the default of a published image or of code. */
export function unsetOf(target: Target, { program, uses }: Consumer): ConsumerFact['unset'] {
  const host = program?.format === 'compose' ? unsetHostOf(target, uses) : null;
  if (host !== null) return [{ name: host, form: 'host' }];
  const image = program?.image?.place;
  const unset = target.fact.sources.flatMap(({ name, place }): ConsumerFact['unset'] => {
    const use = uses.find(({ variable }) => variable === name);
    // A variable that only the library reads doesn't explain an address that is fixed in code.
    if (name === null || !use || use.implicit === 'name') return [];
    const isOfImage = place?.file === image?.file && place?.line === image?.line;
    if (isOfImage) return use.form ? [{ name, form: use.form }] : [];
    const isDefault =
      use.fallback !== null &&
      place?.file === use.place.file &&
      place.line === use.place.line &&
      !settingsFile.test(place.file);
    const form = use.form ?? (/_(URL|HOST)$/.exec(use.means)?.[1]?.toLowerCase() as 'url' | 'host' | undefined);
    return isDefault && form && ['compose', 'gitlab-ci', 'kubernetes'].includes(program?.format ?? '')
      ? [{ name, form }]
      : [];
  });
  return unset.filter((each, index) => unset.findIndex(({ name }) => name === each.name) === index);
}
