import { dirname } from 'node:path/posix';
import type { ObjectOf } from '../../../../facts/index.ts';
import type { Files } from '../reading.ts';
import { isWithin } from './app-root.ts';
import { platformsIn } from './clients-of-code.ts';
import type { Consumer } from './consumer.ts';

/** Settings that say how Celery checks the certificate. */
const checked = /ssl_cert_reqs|redis_backend_use_ssl/i;

/**
 * Celery's store of results refuses a URL with `rediss://` that doesn't say how the certificate is checked: the worker
 * doesn't start. Its broker takes such a URL.
 */
export function celeryResults(consumers: readonly Consumer[], files: Files): ObjectOf<'address-form'>[] {
  const isStore = ({ library, means }: Consumer['uses'][number]) =>
    library === 'celery' && means === 'REDIS_RESULT_URL';
  const stores = consumers.filter(({ uses }) => uses.some(isStore));
  if (stores.length === 0 || files.paths.some((path) => !/\.md$/.test(path) && checked.test(files.text(path) ?? '')))
    return [];
  const heroku = platformsIn(files).filter(({ name }) => name.startsWith('Heroku'));
  const found = stores.flatMap(({ given, uses }): ObjectOf<'address-form'>[] => {
    const own = uses.filter(isStore);
    const all = given.flatMap(({ variables }) => variables);
    const set = own.flatMap(
      ({ variable }) => all.find(({ name, value }) => name === variable && value !== '') ?? [],
    )[0];
    const use = own.find(({ variable }) => variable === (set?.name ?? null)) ?? own[0];
    if (!use) return [];
    const text = set ? set.value : use.fallback;
    const isSecure = /^\s*rediss:/i.test(text ?? '');
    const platform = heroku.find(({ path }) => isWithin(use.place.file, dirname(path)));
    const isPlatform = !set && own.some(({ variable }) => /^REDIS(?:_TLS)?_URL$/.test(variable ?? '')) && platform;
    const isBound = !set && files.text(use.place.file)?.includes('VCAP_SERVICES') === true;
    if (!isSecure && !isPlatform && !isBound) return [];
    const data = {
      library: 'celery',
      shape: 'no-parameter' as const,
      text: null,
      shownAt: isSecure ? (set?.place ?? null) : null,
      platform: isBound ? 'Cloud Foundry' : (isPlatform && platform?.name) || null,
    };
    return [{ kind: 'address-form', name: use.variable ?? 'the URL', place: use.place, data }];
  });
  return found.filter(({ place }, index) => found.findIndex((each) => each.place === place) === index);
}
