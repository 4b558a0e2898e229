import { expect, test } from 'vitest';
import { clusterNames } from './names.ts';

test('the names of a cluster', () => {
  const told = (host: string) =>
    clusterNames(host).map(
      ({ service, namespace, pod, isCertain }) => `${pod ?? ''}/${service}/${namespace ?? ''}${isCertain ? '!' : ''}`,
    );
  expect(told('redis')).toEqual(['/redis/!']);
  expect(told('redis.data')).toEqual(['/redis/data', 'redis/data/']);
  expect(told('redis.data.svc')).toEqual(['/redis/data!']);
  expect(told('redis.data.svc.cluster.local.')).toEqual(['/redis/data!']);
  expect(told('redis-0.redis.data.svc.cluster.local')).toEqual(['redis-0/redis/data!']);
  expect(told('cache.abc.use1.cache.amazonaws.com')).toEqual([]);
  for (const host of ['10.0.0.1', '::1', '', 'a..b', 'x'.repeat(300)]) expect(told(host)).toEqual([]);
});
