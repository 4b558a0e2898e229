import { expect, test } from 'vitest';
import type { EngineClient, Inspected } from '../../engine-client.ts';
import { createLike } from './create.ts';

test.each([
  ['sha256:aaa', 'redis:latest'],
  ['sha256:bbb', 'sha256:aaa'],
])('if the tag means %s now, the new container gets %s', async (Id, Image) => {
  const bodies: unknown[] = [];
  const send: EngineClient['send'] = async (method, _, body) => (method === 'GET' ? { Id } : bodies.push(body));
  const old = { Id: 'c1', Image: 'sha256:aaa', Config: { Image: 'redis:latest' }, HostConfig: {}, NetworkSettings: {} };
  const imageOf: EngineClient['imageOf'] = async (container) => ({ image: container.Image, note: null });
  await createLike({ send, imageOf } as EngineClient, 'cache', old as Inspected, {});
  expect(bodies).toMatchObject([{ Image }]);
});
