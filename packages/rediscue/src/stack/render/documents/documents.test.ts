import { expect, test } from 'vitest';
import type { StackSettings } from '../../../config/schema/index.ts';
import { causes } from '../../../diagnose/judge/causes/generated/index.ts';
import { auditOf } from '../audited.fixture.ts';
import { deploymentOf } from '../deployment-of.ts';
import { documents } from './index.ts';

const rendered = (settings: StackSettings) => documents.render(deploymentOf(settings)).files;
const textOf = (settings: StackSettings): string =>
  rendered(settings)
    .map(({ text }) => text)
    .join('\n');

const topologies = ['standalone', 'replicated', 'cluster'] as const;
const places: Record<string, NonNullable<StackSettings['deploy']>> = {
  kubernetes: { name: 'shop' },
  compose: { name: 'shop', app: { name: 'web', runsOn: 'compose' } },
  aws: { name: 'shop', cloud: { provider: 'aws', region: 'eu-central-1' } },
  upstash: { name: 'shop', cloud: { provider: 'upstash', region: 'eu-central-1', readRegions: ['us-east-1'] } },
};

test.each(topologies.flatMap((topology) => Object.keys(places).map((place) => [topology, place] as const)))(
  '%s, %s: pages without gaps, with causes that exist',
  async (topology, place) => {
    const settings = { topology, tls: place === 'compose', deploy: places[place] };
    const text = textOf(settings);
    expect(text).not.toMatch(/undefined|null|NaN|\[object|<[A-Z]/);
    // Each row of a table has as many cells as its head.
    for (const block of text.split('\n\n').filter((each) => each.startsWith('|')))
      expect(new Set(block.split('\n').map((row) => row.split(' | ').length)).size).toBe(1);
    for (const [, code] of text.matchAll(/rediscue explain ([\w/-]+)/g))
      expect(causes.map((each) => each.code)).toContain(code);
    for (const line of text.split('\n').filter((each) => !/^[|]|^\w+ .*compose|kubectl|docker|terraform/.test(each)))
      expect(line.length).toBeLessThanOrEqual(220);
    expect(await auditOf(rendered(settings))).toEqual([]);
  },
);

test('pages name what exists, and nothing else', () => {
  expect(textOf({ deploy: places.kubernetes })).toContain('shop-sentinel-0.shop-sentinel.shop.svc:26379');
  expect(textOf({ deploy: places.compose })).toContain('up --detach --no-deps --wait web');
  const cloud = textOf({ deploy: places.aws });
  expect(cloud).toContain('`eu-central-1`');
  expect(cloud).not.toMatch(/NOREPLICAS|Sentinels make|deploy\/kubernetes/);
});
