/** After `php artisan config:cache`, Laravel reads this file, and no `.env`. */
export const cachedConfigFile = 'bootstrap/cache/config.php';

/** The settings of a Redis connection, or its `options`. PHP's `var_export` writes one a line, indented by two. */
export function cachedConnection(text: string, section = 'default'): Map<string, { value: string; line: number }> {
  const settings = new Map<string, { value: string; line: number }>();
  let path: string[] = [];
  for (const [index, line] of text.split(/\r?\n/).entries()) {
    const [, indent, key = '', rest = ''] = /^( +)'([^']*)' => ?(.*)$/.exec(line) ?? [];
    if (indent === undefined) continue;
    path = [...path.slice(0, indent.length / 2 - 1), key];
    if (path.join('.') !== `database.redis.${section}.${key}`) continue;
    const [found, quoted, number] = /^(?:'(.*)'|(\d+)|NULL),$/.exec(rest) ?? [];
    if (found) settings.set(key, { value: quoted?.replace(/\\([\\'])/g, '$1') ?? number ?? '', line: index + 1 });
  }
  return settings;
}
