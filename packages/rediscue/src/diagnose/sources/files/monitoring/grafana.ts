import type { FilePlace, ObjectOf } from '../../../../facts/index.ts';
import { child, has, items, type Tree, text } from './tree.ts';

type Dashboard = ObjectOf<'grafana-dashboard'>;
type Panel = Dashboard['data']['panels'][number];

/** Provisioning files: datasources and folders of dashboards. */
export function provisioningOf(file: string, tree: Tree): ObjectOf<'grafana-dashboards' | 'grafana-datasource'>[] {
  if (!has(tree, 'apiVersion') || has(tree, 'kind')) return [];
  const providers = items(child(tree, 'providers')).flatMap((each): ObjectOf<'grafana-dashboards'>[] => {
    const isOfFiles =
      text(child(each, 'type')) === 'file' ||
      ['path', 'folder'].some((name) => text(child(each, 'options', name)) !== null);
    const name = text(child(each, 'name')) ?? file;
    return isOfFiles ? [{ kind: 'grafana-dashboards', name, place: each.place, data: { file } }] : [];
  });
  const sources = items(child(tree, 'datasources')).flatMap((each): ObjectOf<'grafana-datasource'>[] => {
    const name = text(child(each, 'name'));
    if (name === null || text(child(each, 'type')) === null) return [];
    const data = { name, uid: text(child(each, 'uid')), ...redisOf(each) };
    return [{ kind: 'grafana-datasource', name, place: each.place, data }];
  });
  return [...providers, ...sources];
}

/** The plugin takes TLS from `tlsAuth` alone, whatever the URL begins with. Source: its pkg/redis-client.go. */
function redisOf(source: Tree): Pick<ObjectOf<'grafana-datasource'>['data'], 'redis'> {
  const url = child(source, 'url');
  if (text(child(source, 'type')) !== 'redis-datasource' || url === null) return {};
  const variable = /^\$\{?(\w+)\}?$/.exec(text(url) ?? '')?.[1] ?? null;
  const settings = child(source, 'jsonData');
  const tls = text(child(settings, 'tlsAuth'));
  // A variable may turn it on.
  const hasTls = tls !== null && tls !== 'false';
  return { redis: { place: url.place, variable, hasTls, settings: settings?.place ?? url.place } };
}

/** A dashboard, bare or as the API takes it. */
export function dashboardOf(
  file: string,
  tree: Tree | null,
  posted: boolean,
  broken: FilePlace | null,
): Dashboard | null {
  const inner = child(tree, 'dashboard');
  const wrapped = inner !== null && isModel(inner) && !has(tree, 'panels');
  const model = wrapped ? inner : tree;
  if (!model || !isModel(model)) return null;
  const panels = [
    ...items(child(model, 'panels')),
    ...items(child(model, 'rows')).flatMap((row) => items(child(row, 'panels'))),
  ];
  const title = text(child(model, 'title'));
  const data: Dashboard['data'] = {
    file,
    title,
    wrapped,
    posted,
    inputs: items(child(model, '__inputs')).flatMap((each) => text(child(each, 'name')) ?? []),
    variables: items(child(model, 'templating', 'list')).flatMap((each) => text(child(each, 'name')) ?? []),
    panels: panels.flatMap((panel) => panelsOf(panel)),
    broken,
  };
  return { kind: 'grafana-dashboard', name: title ?? file, place: model.place, data };
}

/** Other tools have panels too: a dashboard of Grafana has some of its own words beside them. */
function isModel(tree: Tree): boolean {
  const panels = child(tree, 'panels') ?? child(tree, 'rows');
  if (panels?.kind !== 'list') return false;
  const own = [
    'schemaVersion',
    'templating',
    'annotations',
    'timezone',
    'refresh',
    'time',
    'uid',
    'editable',
    'graphTooltip',
    '__inputs',
    'tags',
  ].filter((name) => has(tree, name)).length;
  const looksLike = panels.items.some(
    (panel) =>
      (has(panel, 'targets') &&
        items(child(panel, 'targets')).some((target) => has(target, 'expr') || has(target, 'refId'))) ||
      has(panel, 'gridPos'),
  );
  return own >= 1 ? has(tree, 'schemaVersion') || looksLike : looksLike && has(tree, 'title');
}

function panelsOf(panel: Tree): Panel[] {
  if (panel.kind !== 'map') return [];
  const source = child(panel, 'datasource');
  const own: Panel = {
    title: text(child(panel, 'title')),
    type: text(child(panel, 'type')) ?? (has(panel, 'libraryPanel') ? 'library' : null),
    datasource: source?.kind === 'map' ? text(child(source, 'uid')) : text(source),
    queries: items(child(panel, 'targets')).flatMap((target) => {
      const expr = text(child(target, 'expr'));
      return expr === null ? [] : [{ expr }];
    }),
    place: panel.place,
  };
  return [
    own,
    ...items(child(panel, 'panels')).flatMap((inner) =>
      inner.kind === 'map'
        ? panelsOf({ ...inner, entries: new Map([...inner.entries].filter(([name]) => name !== 'panels')) })
        : [],
    ),
  ];
}
