import { basename, dirname } from 'node:path/posix';
import type { FilePlace, ObjectOf } from '../../../../facts/index.ts';
import { isTemplateName } from '../path-kinds.ts';
import type { Files } from '../reading.ts';
import { misfitOf } from '../settings/form.ts';
import { isWithin } from './app-root.ts';
import { isSetIn } from './clients-apart.ts';
import { platformsIn } from './clients-of-code.ts';
import type { Consumer } from './consumer.ts';

type AddressForm = ObjectOf<'address-form'>;

/** These platforms set a URL with credentials. */
const givesUrl = /Heroku|Scalingo/;

/**
 * Variables whose value only a template or the platform shows, in a form that the client doesn't take: following that
 * template breaks the connection.
 */
export function documentedForms(consumers: readonly Consumer[], files: Files): AddressForm[] {
  const platforms = platformsIn(files).filter(({ name }) => givesUrl.test(name));
  const found = consumers.flatMap(({ given, uses }) =>
    uses.flatMap(({ variable, form, library, place }): AddressForm[] => {
      if (variable === null || form === undefined || library === null || isSetIn(variable, given)) return [];
      const template = inTemplate(variable, place.file, files);
      const platform = platforms.find(({ path }) => variable === 'REDIS_URL' && isWithin(place.file, dirname(path)));
      const text = template?.text ?? (platform ? 'redis://h:p@host:6379' : '');
      const shape = misfitOf(text, form);
      if (shape !== 'has-scheme' && shape !== 'no-scheme') return [];
      const shown = /@/.test(text) ? null : text;
      const data = { library, shape, text: shown, shownAt: template?.place ?? null, platform: platform?.name ?? null };
      return [{ kind: 'address-form', name: variable, place, data }];
    }),
  );
  return found.filter(({ place }, index) => found.findIndex((each) => each.place === place) === index);
}

/** The value of a variable in the nearest template of an env file. */
function inTemplate(variable: string, file: string, files: Files): { text: string; place: FilePlace } | null {
  const line = new RegExp(`^\\s*(?:export\\s+)?${variable}\\s*=\\s*(["']?)([^\\s"'#]+)\\1`);
  const templates = files.paths
    .filter((path) => /env/i.test(basename(path)) && isTemplateName(basename(path)) && isWithin(file, dirname(path)))
    .toSorted((one, other) => other.length - one.length);
  for (const path of templates)
    for (const [index, text] of (files.text(path) ?? '').split('\n').entries()) {
      const value = line.exec(text)?.[2];
      if (value !== undefined) return { text: value, place: { file: path, line: index + 1 } };
    }
  return null;
}
