import type { ObjectOf } from '../../../../facts/index.ts';
import { at, itemsAt, type Node, textAt } from '../kubernetes/tree.ts';
import { parseChunk } from '../kubernetes/yaml.ts';
import { isForeign } from '../path-kinds.ts';
import type { Reader } from '../reading.ts';

const plugin = 'redis-datasource';

/** Grafana is a client of Redis where a provisioning file gives it a Redis data source. */
export const grafanaReader: Reader = {
  id: 'grafana',
  detect: (path) => /\.ya?ml$/i.test(path) && !isForeign(path),
  read: (paths, files) => ({
    objects: paths.flatMap((path) => {
      const text = files.text(path);
      const root = text?.includes(plugin) ? parseChunk(path, { text, line: 1 }, []) : null;
      return itemsAt(root ?? undefined, 'datasources').flatMap((source) => readDataSource(source) ?? []);
    }),
    problems: [],
  }),
};

/** The plugin takes TLS from `tlsAuth` alone, whatever the URL begins with. Source: its pkg/redis-client.go. */
function readDataSource(source: Node): ObjectOf<'grafana-datasource'> | null {
  const [name, url] = [textAt(source, 'name'), at(source, 'url')];
  if (textAt(source, 'type') !== plugin || name === null || url === undefined) return null;
  const variable = /^\$\{?(\w+)\}?$/.exec(textAt(url) ?? '')?.[1] ?? null;
  const settings = at(source, 'jsonData');
  // A variable may turn it on.
  const hasTls = (textAt(settings, 'tlsAuth') ?? 'false') !== 'false';
  const redis = { place: url.place, variable, hasTls, settings: settings?.place ?? url.place };
  return { kind: 'grafana-datasource', name, place: source.place, data: { redis } };
}
