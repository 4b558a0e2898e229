// Namespaces whose app uses the rendered stack in the namespace `redis`.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../../eventually.ts';
import { busyboxImage } from '../images.ts';
import type { Stack } from '../stack.ts';
import type { ShopCase } from './case.ts';
import { app, fromSecret, object, patiently, type Shop, secret, server, service } from './shop.ts';

const bySentinels = {
  REDIS_HOST: null,
  REDIS_SENTINELS: [0, 1, 2].map((n) => `redis-sentinel-${n}.redis-sentinel.redis.svc:26379`).join(','),
  REDIS_SENTINEL_NAME: 'primary',
};
const client = { 'redis-client': 'true' };

/** As the manual says, with the variables of `rediscue render env`. */
async function connect(shop: Shop, stack: Stack, address: object, labels: Record<string, string>): Promise<void> {
  const authority = readFileSync(join(stack.folder, 'secrets/ca.crt'), 'utf8');
  const variables = {
    ...address,
    REDIS_USERNAME: 'app',
    REDIS_PASSWORD: fromSecret('redis-app', 'password'),
    REDIS_TLS_ENABLED: 'true',
    REDIS_TLS_CA_FILE: '/run/secrets/redis-ca.crt',
  };
  const volumeMounts = [{ name: 'ca', mountPath: '/run/secrets/redis-ca.crt', subPath: 'ca.crt' }];
  await shop.apply(
    secret('redis-app', { password: stack.password('app') }),
    secret('redis-ca', { 'ca.crt': authority }),
    app(variables, {
      labels,
      container: { volumeMounts },
      volumes: [{ name: 'ca', secret: { secretName: 'redis-ca' } }],
    }),
  );
}

async function working(shop: Shop, stack: () => Promise<Stack>): Promise<void> {
  await connect(shop, await stack(), bySentinels, client);
  await shop.works();
}

/** A rollout of an image without the server, which stops at the first pod. */
async function rollOutBrokenImage(shop: Shop, stack: Stack): Promise<void> {
  await shop.cluster.loadImage('localhost/redis:broken', busyboxImage);
  await stack.kubectl('set', 'image', 'statefulset/redis', 'server=localhost/redis:broken');
  await shop.crashes('app.kubernetes.io/component=server', stack.name);
}

async function settled(shop: Shop, stack: () => Promise<Stack>): Promise<void> {
  await (await stack()).settled();
  await shop.works();
}

export const stackCases: ShopCase[] = [
  {
    name: 'external-name',
    cause: null,
    async arrange(shop) {
      // The default namespace stands for another team's.
      const items = [secret('redis-login', { password: shop.password }), server(), service()];
      await shop.cluster.apply(...items);
      await shop.cluster.kubectl('rollout', 'restart', 'deployment/redis');
      const spec = { type: 'ExternalName', externalName: 'redis.default.svc.cluster.local' };
      await shop.cluster.kubectl('rollout', 'status', 'deployment/redis');
      await shop.apply(object('Service', 'redis', { spec }), app({ START_DELAY_MS: '3000' }));
      await shop.works();
    },
  },
  { name: 'mounted-ca', cause: null, arrange: working },
  {
    name: 'servers-only',
    cause: null,
    options: ['--namespace', 'redis'],
    arrange: async (_, stack) => void (await stack()),
  },
  { name: 'own-namespace-only', cause: null, exit: 3, without: [], says: ['the namespace redis'], arrange: working },
  {
    name: 'no-client-label',
    cause: 'network/filtered',
    says: ['redis-client=true'],
    async arrange(shop, stack) {
      await connect(shop, await stack(), bySentinels, {});
      await shop.logs(/Redis error/);
    },
  },
  {
    name: 'service-of-all',
    cause: 'replication/write-to-replica',
    // The other cases would see its refused writes on the stack that they share.
    isAlone: true,
    says: ['REDIS_SENTINELS=redis-sentinel.redis.svc:26379'],
    async arrange(shop, stack) {
      await connect(shop, await stack(), { REDIS_HOST: 'redis.redis.svc' }, client);
      await shop.logs(/READONLY|stored/);
    },
    async recovered(shop) {
      await shop.kubectl('rollout', 'status', 'deployment/api');
      await shop.works();
    },
  },
  {
    name: 'replica-crashes',
    cause: 'container/restart-loop',
    isAlone: true,
    says: ['redis-2', 'keeps crashing', 'Its log says'],
    async arrange(shop, stack) {
      await working(shop, stack);
      await rollOutBrokenImage(shop, await stack());
    },
    recovered: settled,
  },
  {
    name: 'downgraded-replica',
    cause: 'persistence/format-too-new',
    isAlone: true,
    says: ['redis-2'],
    async arrange(shop, start) {
      await working(shop, start);
      const stack = await start();
      await stack.kubectl('set', 'image', 'statefulset/redis', `server=${await stack.loadImage('/usr/bin')}`);
      const isRefused = async () => /Failed trying to load the MASTER/.test(await stack.kubectl('logs', 'redis-2'));
      await eventually("the replica refuses its primary's data", isRefused, patiently);
    },
    recovered: settled,
  },
  {
    name: 'asked-by-url',
    cause: 'container/restart-loop',
    isAlone: true,
    says: ['redis-2', 'keeps crashing'],
    async arrange(shop, stack) {
      const REDIS_HOST = `${await (await stack()).primary()}.redis.redis.svc`;
      await connect(shop, await stack(), { REDIS_HOST }, client);
      await shop.works();
      await rollOutBrokenImage(shop, await stack());
    },
    recovered: settled,
  },
];
