import { itemsAt, type Node, textAt } from '../kubernetes/tree.ts';
import { parseChunk } from '../kubernetes/yaml.ts';
import { isForeign } from '../path-kinds.ts';
import type { Files, FilledTemplates } from '../reading.ts';
import { installOf } from './installs.ts';
import { memberOf, merged } from './template/functions.ts';
import { type RenderedFile, Renderer } from './template/render.ts';

/** Without a cluster to ask, a current one. */
const version = 'v1.33.0';
const capabilities = { KubeVersion: { Version: version, GitVersion: version }, APIVersions: { Has: () => false } };

/** Longer ones are not rendered: searching them could take seconds. */
const maxLength = 100_000;

/** `file`: where it comes from, if that isn't a template. */
type RenderedValue = RenderedFile & { file?: string };

/** The templates of the project's own charts, as `helm template` would print them. */
export function renderedCharts(files: Files): FilledTemplates | null {
  const rendered = new Map<string, RenderedValue>();
  for (const chart of files.paths)
    if (/(^|\/)Chart\.yaml$/.test(chart) && !isForeign(chart))
      for (const [path, text] of render(chart, files)) rendered.set(path, text);
  if (rendered.size === 0) return null;
  return {
    files: {
      ...files,
      paths: [...new Set([...files.paths, ...rendered.keys()])].toSorted(),
      text: (path) => rendered.get(path)?.text ?? files.text(path),
    },
    placeOf(place) {
      const { lines, file = place.file } = rendered.get(place.file) ?? {};
      return lines === undefined ? place : { file, line: lines[(place.line ?? 1) - 1] ?? 1 };
    },
  };
}

/**
 * The chart redis-ha puts a proxy before its servers, and applications connect to it. As manifests, with the line that
 * asks for the chart; null where it isn't there. Source: DandyDeveloper/charts, redis-haproxy-service.yaml.
 */
function proxyOf(chart: Node | undefined, values: unknown, release: string): { line: number; text: string } | null {
  for (const item of itemsAt(chart, 'dependencies')) {
    if (textAt(item, 'name') !== 'redis-ha') continue;
    const own = textAt(item, 'alias') ?? 'redis-ha';
    const condition = textAt(item, 'condition')?.split('.').reduce(memberOf, values);
    const proxy = memberOf(memberOf(values, own), 'haproxy');
    // Its own policy has rules of its own.
    const hasPolicy = memberOf(memberOf(proxy, 'networkPolicy'), 'enabled') === true;
    if (condition === false || memberOf(proxy, 'enabled') !== true || hasPolicy) continue;
    const name = `${release.includes(own) ? release : `${release}-${own}`}-haproxy`;
    const labels = { release, app: `${own}-haproxy` };
    const containers = [{ name: 'haproxy', image: 'haproxy', ports: [{ name: 'redis', containerPort: 6379 }] }];
    const objects = [
      { apiVersion: 'v1', kind: 'Service', spec: { selector: labels, ports: [{ port: 6379, targetPort: 'redis' }] } },
      {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } } },
      },
    ];
    const text = objects.map((each) => JSON.stringify({ ...each, metadata: { name } })).join('\n---\n');
    return { line: item.place.line ?? 1, text };
  }
  return null;
}

function render(chart: string, files: Files): [string, RenderedValue][] {
  const folder = chart.slice(0, -'Chart.yaml'.length);
  const paths = files.paths.filter((path) => path.startsWith(`${folder}templates/`) && /\.(ya?ml|tpl)$/.test(path));
  const texts = new Map(
    paths.flatMap((path): [string, string][] => {
      const text = files.text(path) ?? '';
      // Definitions of resources are long, and say nothing here.
      if (text.includes('kind: CustomResourceDefinition')) return [[path.slice(folder.length), '']];
      return text.length > maxLength ? [] : [[path.slice(folder.length), text]];
    }),
  );
  if (![...texts.values()].some((text) => /redis|valkey/i.test(text))) return [];
  const parse = (path: string) => parseChunk(path, { text: files.text(path) ?? '', line: 1 }, []) ?? undefined;
  const about = parse(chart);
  const name = textAt(about, 'name') ?? 'app';
  const install = installOf(folder, files);
  const values = [parse(`${folder}values.yaml`), ...(install?.values ?? [])]
    .map((node) => plain(node))
    .reduce(merged, {});
  const release = install !== null && /^[a-z0-9-]+$/.test(install.release) ? install.release : name;
  const renderer = new Renderer(texts, {
    Values: { global: {}, ...(values as object) },
    Release: { Name: release, Namespace: 'default', Service: 'Helm', IsInstall: true, IsUpgrade: false, Revision: 1 },
    Chart: { Name: name, Version: textAt(about, 'version') ?? '', AppVersion: textAt(about, 'appVersion') ?? '' },
    Template: { BasePath: 'templates', Name: 'templates' },
    Capabilities: capabilities,
  });
  const proxy = proxyOf(about, values, release);
  const own = paths.flatMap((path): [string, RenderedValue][] => {
    const found = path.endsWith('.tpl') ? null : renderer.render(path.slice(folder.length));
    return found ? [[path, found]] : [];
  });
  const isWhole = own.length === [...texts.keys()].filter((path) => !path.endsWith('.tpl')).length;
  return proxy === null || !isWhole
    ? own
    : [...own, [`${folder}templates/haproxy.yaml`, { text: proxy.text, lines: [proxy.line], file: chart }]];
}

/** Values as templates see them. */
function plain(node: Node | undefined): unknown {
  if (node?.is === 'list') return node.items.map(plain);
  if (node?.is === 'map') return Object.fromEntries([...node.entries].map(([key, value]) => [key, plain(value)]));
  return node?.value;
}
