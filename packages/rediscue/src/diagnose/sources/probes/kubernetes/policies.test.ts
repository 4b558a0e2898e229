import { describe, expect, test } from 'vitest';
import { blockingNames, denialsOf } from './policies.ts';

describe('network policies', () => {
  const pod = (app: string, ip: string) => ({
    kind: 'Pod',
    metadata: { name: app, labels: { app } },
    spec: { containers: [{ ports: [{ name: 'redis', containerPort: 6379 }] }] },
    status: { podIP: ip },
  });
  const [api, redis] = [pod('api', '10.244.0.5'), pod('redis', '10.244.0.6')];
  const denied = (spec: Record<string, unknown>, port = 6379, from = 'shop') =>
    denialsOf('c', { pod: api, namespace: from }, { pod: redis, namespace: 'shop' }, port, {
      from: from === 'shop' ? [{ metadata: { name: 'p' }, spec }] : [],
      to: [{ metadata: { name: 'p' }, spec }],
    }).map(({ direction }) => direction);
  const toRedis = (rule: Record<string, unknown> | null) => ({
    podSelector: { matchLabels: { app: 'redis' } },
    policyTypes: ['Ingress'],
    ...(rule && { ingress: [rule] }),
  });

  test('deny what no rule of theirs allows', () => {
    expect(denied(toRedis(null))).toEqual(['ingress']);
    expect(denied({ podSelector: {}, policyTypes: ['Ingress', 'Egress'] })).toEqual(['egress', 'ingress']);
    expect(denied({ podSelector: { matchLabels: { app: 'other' } }, policyTypes: ['Ingress'] })).toEqual([]);
    expect(denied(toRedis({}))).toEqual([]);
    expect(denied(toRedis({ from: [{ podSelector: { matchLabels: { app: 'api' } } }] }))).toEqual([]);
    expect(
      denied(
        toRedis({
          from: [{ podSelector: { matchExpressions: [{ key: 'app', operator: 'NotIn', values: ['api'] }] } }],
        }),
      ),
    ).toEqual(['ingress']);
    expect(denied(toRedis({ from: [{ podSelector: {} }] }), 6379, 'other')).toEqual(['ingress']);
    expect(denied(toRedis({ ports: [{ port: 'redis' }] }))).toEqual([]);
    expect(denied(toRedis({ ports: [{ port: 6000, endPort: 6400 }] }))).toEqual([]);
    expect(denied(toRedis({ ports: [{ port: 6380 }] }))).toEqual(['ingress']);
    expect(denied(toRedis({ ports: [{ port: 6379, protocol: 'UDP' }] }))).toEqual(['ingress']);
    expect(denied(toRedis({ from: [{ ipBlock: { cidr: '10.244.0.0/16' } }] }))).toEqual([]);
    expect(denied(toRedis({ from: [{ ipBlock: { cidr: '192.168.0.0/16' } }] }))).toEqual(['ingress']);
  });

  test('are not believed where labels of namespaces decide that nobody has read', () => {
    expect(denied(toRedis({ from: [{ namespaceSelector: { matchLabels: { team: 'x' } } }] }))).toEqual([]);
    expect(
      denied(toRedis({ from: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'other' } } }] })),
    ).toEqual(['ingress']);
  });
});

describe('DNS under an egress policy', () => {
  const dns = [{ protocol: 'UDP', port: 53 }];
  const inSpace = (name: string) => ({ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } } });
  const isBlocked = (egress: object[], host = 'redis', spec = {}) =>
    blockingNames(
      { metadata: { namespace: 'shop' }, spec },
      [host],
      [{ metadata: { name: 'out' }, spec: { podSelector: {}, policyTypes: ['Egress'], egress } }],
    ).length > 0;

  test.each([
    ['no rule', []],
    ['only the port of Redis', [{ ports: [{ protocol: 'TCP', port: 6379 }] }]],
    ['port 53 for TCP only', [{ ports: [{ protocol: 'TCP', port: 53 }] }]],
    ['all pods of its own namespace', [{ to: [{ podSelector: {} }] }]],
    ['all ports of another namespace', [{ to: [inSpace('redis')] }]],
  ])('is blocked with %s', (_, egress) => expect(isBlocked(egress)).toBe(true));

  test.each([
    ['everything', {}],
    ['port 53 anywhere', { ports: dns }],
    ['kube-system', { to: [inSpace('kube-system')] }],
    ['kube-dns', { to: [{ namespaceSelector: {}, podSelector: { matchLabels: { 'k8s-app': 'kube-dns' } } }] }],
    ['a block of addresses', { to: [{ ipBlock: { cidr: '169.254.20.10/32' } }], ports: dns }],
    ["OpenShift's port", { to: [inSpace('openshift-dns')], ports: [{ protocol: 'UDP', port: 5353 }] }],
  ])('is not blocked by a rule for %s', (_, rule) => expect(isBlocked([rule])).toBe(false));

  test('is not needed for an IP address, a sidecar or a host alias', () => {
    expect([isBlocked([], '10.0.0.7'), isBlocked([], 'localhost')]).toEqual([false, false]);
    expect(isBlocked([], 'redis', { hostAliases: [{ hostnames: ['redis'] }] })).toBe(false);
  });
});
