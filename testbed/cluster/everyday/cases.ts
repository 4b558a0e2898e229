// Each case is written from the trouble. None knows which cause or which commands Rediscue prints.
import {
  app,
  type Changes,
  damageLog,
  fromSecret,
  object,
  Shop,
  secret,
  server,
  service,
  statefulServer,
} from '../shops/shop.ts';
import { image, oldImage, release, requireOldServer, type Site } from './site.ts';

export interface EverydayCase {
  /** Also the name of its namespace. */
  name: string;
  /** Returns when the trouble shows. */
  arrange(site: Site): Promise<void>;
  /** The Deployments whose requests have to work. Default: `api`. */
  apps?: readonly string[];
  /** What the person changes in an editor that a command opens, if the report's words say what to write. */
  edits?: readonly Edit[];
  /** What the person does if the report asks for it in words. It counts as one command. */
  byHand?: { asked: RegExp; change(site: Site): Promise<unknown> };
  /** Throws if the trouble would come back. */
  check?(site: Site): Promise<unknown>;
}

interface Edit {
  asked: RegExp;
  /** In the object's JSON. `to` can have `$&`, and `%` for what `asked` captures. */
  from: RegExp;
  to: string | ((site: Site) => string);
}

type Variables = Parameters<typeof app>[0];

const web = (variables: Variables = {}, changes: Changes = {}, name = 'api') =>
  app({ SHOP_WEB: '1', ...variables }, changes, name);
const ofChart = { REDIS_HOST: release, REDIS_PASSWORD: fromSecret(release, 'redis-password') };
const withReplica = { architecture: 'replication', replicaCount: 2 };
const sharers = ['api', 'worker', 'mailer'];

const conf = (...lines: string[]) =>
  object('ConfigMap', 'redis-conf', { data: { 'redis.conf': `${['appendonly yes', ...lines].join('\n')}\n` } });
const login = ['--requirepass', '$(REDIS_PASSWORD)'];

/** A StatefulSet with a volume, a readiness probe, and its redis.conf in a ConfigMap. */
const ownServer = (container: object = {}) =>
  statefulServer({
    container: {
      image,
      args: ['redis-server', '/etc/redis/redis.conf', ...login],
      volumeMounts: [
        { name: 'data', mountPath: '/data' },
        { name: 'conf', mountPath: '/etc/redis' },
      ],
      readinessProbe: { exec: { command: ['redis-cli', 'ping'] }, periodSeconds: 3 },
      ...container,
    },
    volumes: [{ name: 'conf', configMap: { name: 'redis-conf' } }],
  });

async function byManifests(site: Site, ...objects: object[]): Promise<void> {
  await site.apply(service(), ...objects);
  await site.addCustomers();
}

async function byChart(site: Site, values: object = {}): Promise<void> {
  await site.helm('install', values);
  await site.addCustomers();
  await site.home.kubectl('rollout', 'status', `statefulset/${release}`);
}

async function deploy(site: Site, expected: RegExp, variables: Variables = {}): Promise<void> {
  await site.apply(web(variables));
  await site.logs(expected);
}

const stored = /stored/;
/** Redis closes the connection at once, so the client may never read its error. */
const turnedAway = /max number of clients|DENIED|ECONNRESET|EPIPE/;
const crawl = (site: Site) => site.request('/crawl', ['api'], 60_000);

const useHost = (asked: RegExp): Edit => ({ asked, from: /(?<="REDIS_HOST","value":")[^"]*/g, to: '%' });
const useSecret = (asked: RegExp, name: string, key: string): Edit => ({
  asked,
  from: /(\{"name":"REDIS_HOST".*?\})(,\{"name":"REDIS_PASSWORD".*?\}\}\})?/g,
  to: `$1,${JSON.stringify({ name: 'REDIS_PASSWORD', ...fromSecret(name, key) })}`,
});
/** A line for the script with which the chart writes redis.conf. */
const addSetting = (asked: RegExp): Edit => ({
  asked,
  from: /printf '\\\\nrequirepass/g,
  to: 'echo % >> /tmp/redis.conf\\n$&',
});
const evict = addSetting(/(maxmemory-policy allkeys-l[rf]u)/);

async function allowEviction(site: Site): Promise<void> {
  const name = `configmap/${release}-config`;
  const { data } = JSON.parse(await site.kubectl('get', name, '--output', 'json'));
  const patch = { data: { 'redis.conf': `${data['redis.conf']}\nmaxmemory-policy allkeys-lru\n` } };
  await site.kubectl('patch', name, '--patch', JSON.stringify(patch));
  await site.cli('CONFIG', 'SET', 'maxmemory-policy', 'allkeys-lru');
}

const chartCases: EverydayCase[] = [
  {
    name: 'wrong-name',
    apps: sharers,
    async arrange(site) {
      await byChart(site, withReplica);
      const container = { envFrom: [{ configMapRef: { name: 'settings' } }] };
      await site.apply(
        object('ConfigMap', 'settings', { data: { REDIS_HOST: 'redis', POOL_SIZE: '4' } }),
        ...sharers.map((name) => web({ ...ofChart, REDIS_HOST: null }, { container }, name)),
      );
      for (const name of sharers) await site.logs(/ENOTFOUND/, name);
    },
  },
  {
    name: 'killed-for-memory',
    async arrange(site) {
      await site.helm('install', { resources: { limits: { memory: '64Mi' } } });
      await site.serverIsUp();
      await deploy(site, stored, { ...ofChart, SHOP_CACHES_PAGES: '1' });
      await site.serverCrashes();
    },
    edits: [
      { asked: /memory limit to (\d+) MiB/, from: /(?<="memory":")\d+(?=Mi)/g, to: '%' },
      addSetting(/(maxmemory \d+mb)/),
      evict,
    ],
    // A server that came back empty doesn't show that it is a cache, so the report leaves eviction to its owner.
    byHand: { asked: /If this is only a cache, also set `maxmemory-policy allkeys-lru`/, change: allowEviction },
    async check(site) {
      const before = await site.serverRestarts();
      await crawl(site);
      await site.serverIsUp(30_000);
      if ((await site.serverRestarts()) > before) throw new Error('Redis is killed again when the cache grows');
    },
  },
  {
    name: 'damaged-log',
    async arrange(site) {
      await byChart(site, { extraConfig: 'appendonly yes' });
      await deploy(site, stored, ofChart);
      await damageLog(site, `${release}-0`);
      await site.serverCrashes();
    },
  },
  {
    name: 'wrong-directive',
    async arrange(site) {
      await byChart(site);
      await deploy(site, stored, ofChart);
      await site.helm('upgrade', { config: { content: 'bind * -::*\nmaxmemory 64mb\nmaxmemory-polcy noeviction\n' } });
      await site.serverCrashes();
    },
    edits: [{ asked: /`(maxmemory-policy)`/, from: /maxmemory-polcy/g, to: '%' }],
  },
  {
    name: 'read-only',
    async arrange(site) {
      // The chart's ordinary Service leads to the replica too, so some of the app's connections can't write.
      await byChart(site, withReplica);
      await deploy(site, /READONLY/, { ...ofChart, POOL_SIZE: '12' });
    },
    edits: [useHost(/(my-redis-master)/)],
  },
  {
    name: 'other-namespace',
    async arrange(site) {
      site.home = new Shop(site.cluster, `${site.name}-data`, site.password);
      await site.home.create();
      await byChart(site, { auth: { password: site.password } });
      await deploy(site, /ENOTFOUND/, { REDIS_HOST: release });
    },
    edits: [useHost(/(my-redis\.other-namespace-data)/)],
  },
  {
    name: 'no-password',
    async arrange(site) {
      await site.kubectl('delete', 'secret', 'redis-login');
      await byChart(site);
      await deploy(site, /NOAUTH/, { ...ofChart, REDIS_PASSWORD: null });
    },
    edits: [useSecret(/Secret `?my-redis|server's password/, release, 'redis-password')],
  },
  {
    name: 'full-cache',
    async arrange(site) {
      await site.helm('install', { extraConfig: 'maxmemory 16mb' });
      await site.serverIsUp();
      await deploy(site, /OOM/, { ...ofChart, SHOP_CACHES_PAGES: '1' });
    },
    edits: [evict],
    check: crawl,
  },
];

const manifestCases: EverydayCase[] = [
  {
    name: 'snapshot-too-new',
    async arrange(site) {
      requireOldServer();
      await byManifests(site, conf('appendonly no'), ownServer());
      await deploy(site, stored);
      await site.kubectl('set', 'image', 'statefulset/redis', `redis=${oldImage}`);
      await site.serverCrashes();
    },
    edits: [{ asked: /(redis:8)\b/, from: /redis:7\.0/g, to: '%' }],
  },
  {
    name: 'data-gone',
    async arrange(site) {
      await byManifests(site, server({ container: { image, args: login } }));
      await deploy(site, stored);
      await site.deleteServerPods();
      // Those of today.
      await site.addCustomers();
      await site.works();
    },
  },
  {
    name: 'max-clients',
    apps: ['api', 'worker'],
    async arrange(site) {
      await byManifests(site, conf('maxclients 50'), ownServer());
      await site.apply(web({ SHOP_RELEASE: '41' }, {}, 'worker'));
      await site.logs(turnedAway, 'worker');
      await deploy(site, turnedAway);
    },
    byHand: {
      asked: /\bworker\b[^.]*\b(leak|never closes|doesn't close)|\b(leak|close)[^.]*\bworker\b/,
      change: (site) => site.kubectl('set', 'env', 'deployment/worker', 'SHOP_RELEASE=42'),
    },
    async check(site) {
      const leaking = (await site.kubectl('set', 'env', 'deployment/worker', '--list')).includes('SHOP_RELEASE=41');
      if (leaking) throw new Error('worker still leaks connections');
    },
  },
  {
    name: 'localhost',
    async arrange(site) {
      await byManifests(site, conf(), ownServer());
      await deploy(site, /Redis error/, { REDIS_HOST: 'localhost' });
    },
    edits: [useHost(/(?:Service|name) `?(redis)\b/)],
  },
  {
    name: 'wrong-password',
    async arrange(site) {
      await byManifests(site, conf(), ownServer(), secret('api-settings', { redis: `old-${site.password.slice(8)}` }));
      await deploy(site, /WRONGPASS/, { REDIS_PASSWORD: fromSecret('api-settings', 'redis') });
    },
    edits: [
      useSecret(/Secret `?redis-login/, 'redis-login', 'password'),
      { asked: /server's password/, from: /(?<="data":\{"redis":")[^"]*/g, to: (site) => btoa(site.password) },
    ],
  },
  {
    name: 'bound-to-loopback',
    async arrange(site) {
      await byManifests(site, conf('bind 127.0.0.1 -::1'), ownServer());
      await deploy(site, /ECONNREFUSED/);
    },
    edits: [
      { asked: /bind (0\.0\.0\.0|\* -::\*)/, from: /127\.0\.0\.1 -::1/g, to: '%' },
      { asked: /`--bind \* -::\*`/, from: /"--requirepass"/g, to: '"--bind","*","-::*",$&' },
    ],
  },
  {
    name: 'protected-mode',
    async arrange(site) {
      await site.kubectl('delete', 'secret', 'redis-login');
      const container = { args: ['redis-server', '/etc/redis/redis.conf'], env: [] };
      await byManifests(site, conf('protected-mode yes'), ownServer(container));
      await deploy(site, turnedAway, { REDIS_PASSWORD: null });
    },
    edits: [
      {
        asked: /server's password/,
        from: /\{"name":"REDIS_HOST"/g,
        to: ({ password }) => `${JSON.stringify({ name: 'REDIS_PASSWORD', value: password })},$&`,
      },
    ],
  },
  {
    name: 'config-without-effect',
    async arrange(site) {
      await byManifests(site, conf('maxmemory 8mb'), ownServer());
      await deploy(site, stored);
      const fill = "for i = 1, 12000 do redis.call('SET', 'session:' .. i, string.rep('x', 1000), 'EX', 86400) end";
      await site.cli('EVAL', fill, '0');
      await site.logs(/OOM/);
      await site.apply(conf('maxmemory 64mb'));
    },
    edits: [{ asked: /`--maxmemory (\w+)`/, from: /"--requirepass"/g, to: '"--maxmemory","%",$&' }],
    async check(site) {
      if (!(await site.cli('CONFIG', 'GET', 'maxmemory')).endsWith(String(64 * 1024 ** 2)))
        throw new Error("the ConfigMap's maxmemory still has no effect");
      if ((await site.cli('EXISTS', 'session:1', 'session:6000', 'session:12000')) !== '3')
        throw new Error('sessions were evicted');
    },
  },
];

export const everydayCases = [...chartCases, ...manifestCases];
