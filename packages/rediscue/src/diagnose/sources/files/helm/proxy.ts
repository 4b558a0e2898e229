import type { FilePlace } from '../../../../facts/index.ts';
import { itemsAt, type Node, textAt } from '../kubernetes/tree.ts';

/**
 * The chart redis-ha puts a proxy before its servers, and applications connect to it. As manifests, with the place that
 * asks for the chart; null where it isn't there. Source: DandyDeveloper/charts, redis-haproxy-service.yaml.
 */
export function findProxy(
  chart: Node | undefined,
  values: readonly (Node | undefined)[],
  release: string,
): { place: FilePlace; text: string } | null {
  const readValue = (path: string) =>
    values.map((each) => textAt(each, ...path.split('.'))).findLast((text) => text !== null);
  for (const item of itemsAt(chart, 'dependencies')) {
    if (textAt(item, 'name') !== 'redis-ha') continue;
    const own = textAt(item, 'alias') ?? 'redis-ha';
    const isOff = readValue(textAt(item, 'condition') ?? '') === 'false';
    // Its own policy has rules of its own.
    const hasPolicy = readValue(`${own}.haproxy.networkPolicy.enabled`) === 'true';
    if (isOff || readValue(`${own}.haproxy.enabled`) !== 'true' || hasPolicy) continue;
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
    return { place: item.place, text };
  }
  return null;
}
