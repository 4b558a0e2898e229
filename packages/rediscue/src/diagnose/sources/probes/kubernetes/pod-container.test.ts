import { describe, expect, test } from 'vitest';
import { withTimes } from './logs.ts';
import { mountedForRedis, PodContainer, storesAmong } from './pod-container.ts';

const written = (time: string, key: string) => ({ time, fieldsV1: { 'f:data': { [`f:${key}`]: {} } } });
const login = {
  kind: 'Secret',
  metadata: {
    name: 'login',
    creationTimestamp: '2026-01-01T00:00:00Z',
    managedFields: [written('2026-02-01T00:00:00Z', 'password'), written('2026-03-01T00:00:00Z', 'ca.crt')],
  },
  data: { password: btoa('pw'), 'ca.crt': btoa('CA') },
};
const stores = storesAmong([login], (_, name) => name !== 'refused');
const podWith = (container: object, volumes: object[] = []) => ({
  kind: 'Pod',
  metadata: { namespace: 'shop' },
  spec: { containers: [container], volumes },
});
const own = (container: Record<string, unknown>, volumes: object[] = []) =>
  new PodContainer(podWith(container, volumes), container, stores);

describe('a file of a pod', () => {
  const secret = { secretName: 'login' };
  const fileAt = (path: string, volume: object, mount: object = {}) =>
    own({ workingDir: '/run', volumeMounts: [{ name: 'v', mountPath: '/run/tls/', ...mount }] }, [
      { name: 'v', ...volume },
    ]).file(path);
  const renamed = { secret: { ...secret, items: [{ key: 'ca.crt', path: 'redis/root.pem' }] } };

  test.each([
    ['a key', '/run/tls/ca.crt', { secret }, {}],
    ['a relative path', './tls//ca.crt', { secret }, {}],
    ['a renamed key', '/run/tls/redis/root.pem', renamed, {}],
    ['a file by subPath', '/run/tls', { secret }, { subPath: 'ca.crt' }],
    ['a folder by subPath', '/run/tls/root.pem', renamed, { subPath: 'redis' }],
    ['a projected key', '/run/tls/ca.crt', { projected: { sources: [{ secret: { name: 'login' } }] } }, {}],
  ])('is read: %s', (_, path, volume, mount) => {
    expect(fileAt(path, volume, mount)).toMatchObject({ is: 'read', content: 'CA', from: { key: 'ca.crt' } });
  });

  test('is missing if the volume has other files only', () => {
    expect(fileAt('/run/tls/ca.crt', renamed)).toMatchObject({ is: 'missing', paths: ['/run/tls/redis/root.pem'] });
  });

  test.each([
    ['in the image', '/run/tls-other/ca.crt', { secret }],
    ['on a CSI volume', '/run/tls/ca.crt', { csi: {} }],
    ['in a refused Secret', '/run/tls/ca.crt', { secret: { secretName: 'refused' } }],
    ['beside a trust bundle', '/run/tls/x', { projected: { sources: [{ secret }, { clusterTrustBundle: {} }] } }],
  ])('is not called missing %s', (_, path, volume) => expect(fileAt(path, volume).is).toBe('unknown'));
});

test('a variable includes others, and knows its Secret', () => {
  const { variables } = own({
    envFrom: [{ prefix: 'R_', secretRef: { name: 'login' } }],
    env: [
      { name: 'NS', valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } } },
      { name: 'URL', value: 'redis://:$(R_password)@redis.$(NS)' },
    ],
  });
  expect(variables.get('URL')).toEqual({ value: 'redis://:pw@redis.shop', from: null, includes: ['R_password', 'NS'] });
  expect(variables.get('R_password')?.from).toEqual({ kind: 'Secret', name: 'login', key: 'password' });
});

test("a key has changed when its own writer last wrote, and not another key's", () => {
  expect(own({}).changedAt({ kind: 'Secret', name: 'login', key: 'password' })).toBe('2026-02-01T00:00:00.000Z');
});

test('only Secrets that a setting of Redis points into are read', () => {
  const names = ['redis-ca', 'payments'];
  const container = {
    env: [
      { name: 'CACHE', value: 'rediss://cache?ssl_ca_certs=%2Frun%2Fredis-ca%2Fca.crt' },
      { name: 'STRIPE_KEY_FILE', value: '/run/payments/key' },
    ],
    volumeMounts: names.map((name) => ({ name, mountPath: `/run/${name}` })),
  };
  const volumes = names.map((name) => ({ name, secret: { secretName: name } }));
  expect(mountedForRedis(podWith(container, volumes), stores)).toEqual([{ kind: 'Secret', name: 'redis-ca' }]);
});

test("the kubelet's times are taken off the lines of a log", () => {
  expect(withTimes('2026-01-02T03:04:05.123456789+01:00 one\rtwo\n')).toMatchObject({
    text: 'one\ntwo\n',
    times: ['2026-01-02T02:04:05.123Z', null, null],
  });
});
