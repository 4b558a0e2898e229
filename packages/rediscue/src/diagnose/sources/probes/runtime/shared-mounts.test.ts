import { expect, test } from 'vitest';
import { sharedMounts } from './shared-mounts.ts';

test.each([
  ['/srv/shop', 'app'],
  ['/srv/shop/redis', 'app'],
  ['/srv/shop/red', undefined],
  ['/', undefined],
])('beside a mount of %s, the data folder is shared with %s', (source, name) => {
  const mounts = [{ type: 'bind', source: '/srv/shop/redis', destination: '/data', sourceIs: null }];
  const listed = [
    { id: '1', names: ['redis'], state: 'running', writesTo: ['/srv/shop/redis'] },
    { id: '2', names: ['app'], state: 'running', writesTo: [source] },
  ];
  expect(sharedMounts({ id: '1', mounts }, listed)[0]?.sharedWith?.name).toBe(name);
});
