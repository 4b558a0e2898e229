import { wordpress } from '../../clients/php.ts';
import { usesOfFound } from '../code/client-uses.ts';
import type { Evaluator } from '../code/evaluate.ts';
import { optionParts } from '../code/options.ts';
import { type Argument, calledPath, type Source } from '../code/syntax/tree.ts';
import type { Files, Use } from '../reading.ts';
import { forms } from './forms.ts';

/** WordPress' object cache is set by constants: `define('WP_REDIS_HOST', 'redis')`. */
export function definedSettings(source: Source, own: Evaluator): Use[] {
  const entries = source.calls.flatMap((call): Argument[] => {
    const [name, value] = call.given;
    const key = calledPath(call) === 'define' && name?.value.kind === 'text' ? name.value.text : '';
    return key.startsWith('WP_REDIS_') && value ? [{ ...value, key: key.slice('WP_REDIS_'.length) }] : [];
  });
  const table = own.table({ entries, from: entries[0]?.from ?? 0, scope: source.scope });
  const parts = table.kind === 'table' ? optionParts(table, wordpress, forms) : [];
  const library = { id: 'wordpress', use: 'CACHE' };
  return usesOfFound({ library, parts, isOpen: true, place: source.at({ from: 0 }), holder: null });
}

/** The file by which plugins take over the object cache. Its own code says nothing that the constants don't. */
export const dropIn = /(?:^|\/)wp-content\/object-cache\.php$/;
/** Files that may define a constant; those of Compose give the official image lines for its wp-config.php. */
const definers = /(?:^|\/)(?:[^/]+\.(?:php|ya?ml|sh|tpl|conf)|\.env[^/]*|Dockerfile[^/]*)$/;
const loads = /^[ \t]*(?:require|include)(?:_once)?\b.*$/gm;
const unset = { id: 'wordpress', use: 'CACHE', alone: { address: 'redis://127.0.0.1:6379' } };

/** The object cache of a site that sets no Redis host. If wp-config.php loads other files, they may set one. */
export function cacheWithoutHost(files: Files): Use[] {
  return files.paths.flatMap((path) => {
    const folder = path.replace(dropIn, '');
    const file = `${folder}${folder === '' ? '' : '/'}wp-config.php`;
    const text = folder === path || !files.text(path)?.includes('WP_REDIS_HOST') ? null : files.text(file);
    const loaded = [...(text ?? '').matchAll(loads)];
    const [last] = loaded;
    if (!text || !last || loaded.some(([line]) => !line.includes('wp-settings.php')) || isNamed(files)) return [];
    const place = { file, line: text.slice(0, last.index).split('\n').length };
    return usesOfFound({ library: unset, parts: [], place, holder: null });
  });
}

const isNamed = (files: Files): boolean =>
  files.paths.some(
    (path) =>
      definers.test(path) &&
      !/(?:^|\/)wp-content\/(?:plugins\/|object-cache\.php$)/.test(path) &&
      /WP_REDIS_(?:HOST|SERVERS|CLUSTER|SHARDS|SENTINEL|PATH|CONFIG|URL)/.test(files.text(path) ?? ''),
  );
