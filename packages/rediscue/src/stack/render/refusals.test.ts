import { expect, test } from 'vitest';
import type { StackSettings } from '../../config/schema/index.ts';
import { deploymentOf } from './deployment-of.ts';

const refused: [StackSettings, RegExp][] = [
  [{ sentinels: 0 }, /stack\.sentinels: without Sentinels, no replica takes over/],
  [{ topology: 'cluster', deploy: { image: 'redis:6.2.14-alpine' } }, /stack\.deploy\.image/],
  [{ tls: true, deploy: { hosts: ['a', 'b'] } }, /stack\.deploy\.hosts: with two machines/],
  [{ topology: 'cluster', deploy: { hosts: ['::1'] } }, /IPv6/],
  [{ deploy: { hosts: ['a', 'b', 'c'] } }, /in the clear/],
  [{ topology: 'standalone', tls: true, deploy: { hosts: ['a', 'b', 'c'] } }, /one server/],
  [{ tls: true, deploy: { hosts: ['a', 'b', 'c', 'd'] } }, /only 3 servers for 4 machines/],
  [{ deploy: { memory: '1gb' }, directives: { maxmemory: '1gb' } }, /maxmemory: a server has 1.0 GiB/],
  [{ directives: { maxmemory: 0 } }, /maxmemory/],
  [{ directives: { maxmemory: 'much' } }, /maxmemory/],
  [{ directives: { 'maxmemory-policy': 'allkeys-lru' } }, /even sessions and queues/],
  [{ directives: { 'min-replicas-to-write': 3 } }, /would refuse all writes/],
  [{ directives: { appendonly: false, save: '' } }, /nothing would be saved to disk/],
  [{ directives: { port: 7000 } }, /Rediscue sets it itself/],
];

test.each(refused)('%j is refused, with what would be right', (settings, why) => {
  expect(() => deploymentOf(settings)).toThrow(why);
});

test('what works is not refused', () => {
  for (const settings of [
    { host: '10.1.2.3', port: 7000 },
    { tls: true, deploy: { hosts: ['a', 'b', 'c'] } },
    { deploy: { hosts: ['127.0.0.1'] } },
    { cache: true, directives: { maxmemory: '1gb' } },
    { directives: { maxmemory: 100_000_000 } },
  ] satisfies StackSettings[])
    expect(deploymentOf(settings).name).toBe('redis');
});
