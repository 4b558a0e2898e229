import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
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

test.each([
  ['redis.conf', 'link.conf', true],
  ['link.conf', 'redis.conf', true],
  ['redis.conf', 'current/redis.conf', true],
  ['redis.conf', 'other.conf', undefined],
])('%s has another reader if a second container mounts %s: %s', (own, other, hasOtherReaders) => {
  const folder = mkdtempSync(join(tmpdir(), 'mounts-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const name of ['redis.conf', 'other.conf']) writeFileSync(join(folder, name), '');
  symlinkSync('redis.conf', join(folder, 'link.conf'));
  symlinkSync('.', join(folder, 'current'));
  const mounts = [{ type: 'bind', source: join(folder, own), destination: '/etc/redis.conf', sourceIs: null }];
  const listed = [{ id: '2', names: ['queue'], state: 'exited', readsFrom: [join(folder, other)] }];
  expect(sharedMounts({ id: '1', mounts }, listed)[0]?.hasOtherReaders).toBe(hasOtherReaders);
});
