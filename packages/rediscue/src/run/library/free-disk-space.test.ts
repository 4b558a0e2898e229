import { expect, test } from 'vitest';
import { freeDiskSpace } from './free-disk-space.ts';

test('the data folder of a container is in its innermost mount', async () => {
  const mounts = [
    { source: '/srv/shop', destination: '/shop' },
    { source: '/mnt/redis', destination: '/shop/data' },
  ];
  const at = new Map<string, object>([
    ['data', { state: 'ok', directory: '/shop/data', writableByUs: false }],
    ['containers', { containers: [{ part: 'server', tiedBy: ['name'], mounts }] }],
  ]);
  const situation = { view: { endpoints: [at] }, causes: [] };
  await expect(freeDiskSpace.plan(situation as never, {})).rejects.toThrow('/mnt/redis');
});
