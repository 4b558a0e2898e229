import { mayHavePassword } from '../../../../common/secrets/without-password.ts';
import type { ConsumerFact } from '../../../../facts/index.ts';
import type { Target } from '../../../../redis/target/index.ts';
import type { Use } from '../reading.ts';
import { settingsFile } from './code-of-program.ts';
import type { Consumer } from './consumer.ts';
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
    if (isOfImage) return use.form ? [{ name, form: use.form, ...defaultUrl(use) }] : [];
    const isDefault =
      use.fallback !== null &&
      place?.file === use.place.file &&
      place.line === use.place.line &&
      !settingsFile.test(place.file);
    const form = use.form ?? (/_(URL|HOST)$/.exec(use.means)?.[1]?.toLowerCase() as 'url' | 'host' | undefined);
    return isDefault && form && ['compose', 'gitlab-ci', 'kubernetes'].includes(program?.format ?? '')
      ? [{ name, form, ...defaultUrl(use) }]
      : [];
  });
  return unset.filter((each, index) => unset.findIndex(({ name }) => name === each.name) === index);
}

/** What a new value has to keep. Without it, the app would silently use database 0. */
function defaultUrl({ fallback }: Use): Pick<ConsumerFact['unset'][number], 'url'> {
  const [, scheme, credentials = '', path = '', query = ''] =
    /^([a-z+]+):\/\/(?:(.*)@)?[^/?]*(\/[\w/.:-]*)?(?:\?([^\s#]*))?$/.exec(fallback ?? '') ?? [];
  if (scheme === undefined) return {};
  // Some clients take a single word before the `@` for the password.
  const user = /^([\w.%-]*):/.exec(credentials)?.[1] ?? '';
  const options = query.split('&').filter((option) => option !== '' && !mayHavePassword(option));
  return { url: { scheme, user, rest: options.length === 0 ? path : `${path}?${options.join('&')}` } };
}
