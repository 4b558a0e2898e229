import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  Authority,
  can,
  capabilities,
  freePort,
  listen,
  startServer,
  strangers,
  tlsOnly,
  World,
} from '../../../../../testbed/index.ts';
import {
  type RedisCloudAccount,
  startRedisCloud,
} from '../../../src/diagnose/sources/cloud/redis-cloud/server.fixture.ts';
import { firstCause, type Hosted, hostedNetwork } from './hosted.ts';

const missing = !can('namespaces');
if (missing) console.warn(`skipped: ${capabilities.namespaces.how}`);

const host = 'redis-17571.c283.us-east-1-4.ec2.redns.redis-cloud.com';
const gone = 'redis-11836.c283.us-east-1-4.ec2.redns.redis-cloud.com';
const inside = 'redis-17571.internal.c283.us-east-1-4.ec2.redns.redis-cloud.com';

let world: World;
let network: Hosted;
let api: string;
let plain: { port: number; password: string };
let full: { port: number; password: string };
let encrypted: number;
let strict: number;
let closing: number;
let empty: number;
/** The authority of the servers, as an app trusts it. */
let trusted: Record<string, string>;
const accounts = new Map<string, RedisCloudAccount>();

/** A database as a list of the API describes it. */
const database = (port: number, over: Record<string, unknown> = {}, security: Record<string, unknown> = {}) => ({
  databaseId: 42,
  name: 'cache',
  protocol: 'redis',
  provider: 'AWS',
  region: 'us-east-1',
  status: 'active',
  datasetSizeInGb: 1,
  memoryUsedInMb: 5,
  replication: false,
  dataEvictionPolicy: 'noeviction',
  publicEndpoint: `${host}:${port}`,
  privateEndpoint: `${inside}:${port}`,
  security: {
    enableDefaultUser: true,
    password: world.secret(),
    tlsClientAuthentication: false,
    enableTls: false,
    sourceIps: ['0.0.0.0/0'],
    ...security,
  },
  ...over,
});

const pro = (...databases: Record<string, unknown>[]): RedisCloudAccount => ({ pro: [{ id: 1206, databases }] });
const essentials = (...databases: Record<string, unknown>[]): RedisCloudAccount => ({
  essentials: [{ id: 151_367, databases }],
});

/** The environment of a person who has both keys of this account. */
function loggedIn(account: RedisCloudAccount): Record<string, string> {
  const [access, secret] = [world.secret('A'), world.secret('S')];
  accounts.set(`${access}:${secret}`, account);
  return { REDISCLOUD_URL: api, REDISCLOUD_ACCESS_KEY: access, REDISCLOUD_SECRET_KEY: secret };
}

const diagnose = (name: string, url: string, environment: Record<string, string>, ...args: string[]) =>
  network.diagnose(name, `REDIS_URL=${url}\n`, { cloud: 'redis-cloud', environment, args });

beforeAll(async () => {
  if (missing) return;
  world = new World();
  network = await hostedNetwork(world, [host]);
  api = await startRedisCloud(world, network.host, accounts);
  const password = world.secret();
  const open = { bind: network.host, 'protected-mode': 'no', requirepass: password };
  const authority = new Authority(world);
  encrypted = await freePort();
  strict = await freePort();
  const own = authority.issue('redis-cloud', { altNames: [`DNS:${host}`] });
  const withTls = (port: number, ...clients: ['yes'] | []) => ({
    port,
    host: network.host,
    config: { ...open, ...tlsOnly(port, authority, own, ...clients) },
    ready: false,
  });
  const [first, second, ...others] = await Promise.all([
    startServer(world, { host: network.host, config: open, login: { password } }),
    startServer(world, { host: network.host, config: { ...open, maxmemory: '2mb' }, login: { password } }),
    startServer(world, withTls(encrypted)),
    startServer(world, withTls(strict, 'yes')),
  ]);
  await Promise.all([
    second.call('DEBUG', 'POPULATE', '20000'),
    ...others.map((each) => each.logs('Ready to accept connections')),
  ]);
  trusted = { SSL_CERT_FILE: authority.certificate };
  plain = { port: first.port, password };
  full = { port: second.port, password };
  closing = (await listen(world, strangers.closing, { host: network.host })).port;
  empty = await freePort();
});
afterAll(() => world?.end());

const password = () => world.secret();
/** How a command ends that asks the API, with both keys from the environment. */
const request = (rest: string) => expect.stringMatching(new RegExp(`^printf .+ \\| curl -sS -K - ${rest}$`));
const address = 'https://api.redislabs.com/v1';

/** Each broken in its own way: its URL and the account, and the cause with a command for what is missing. */
const broken: Record<
  string,
  () => [url: string, account: RedisCloudAccount, code: string, says: string, shown: unknown]
> = {
  'an old address': () => [
    `redis://default:${password()}@${gone}:11836`,
    pro(database(6379)),
    'cloud/instance-missing',
    `no database in your account at Redis Cloud has this address. cache has ${host}:6379`,
    request(`-X POST .+'{"name":"redis-11836"}' ${address}/subscriptions/1206/databases`),
  ],
  pending: () => [
    `redis://default:${password()}@${host}:${empty}`,
    pro(database(empty, { status: 'pending' })),
    'cloud/instance-not-ready',
    'Redis Cloud cache (us-east-1) is pending',
    request(`${address}/subscriptions/1206/databases`),
  ],
  'Pro: its memory is full': () => [
    `redis://default:${full.password}@${host}:${full.port}`,
    pro(database(full.port, { memoryUsedInMb: 1023 })),
    'cloud/limit-reached',
    'is full, and refuses writes (1023 MiB of 1.0 GiB)',
    request(`-X PUT .+'{"datasetSizeInGb":1.5}' ${address}/subscriptions/1206/databases/42`),
  ],
  'Essentials: its memory is full': () => [
    `redis://default:${full.password}@${host}:${full.port}`,
    essentials(database(full.port, { memoryUsedInMb: 30, planMemoryLimit: 30, memoryLimitMeasurementUnit: 'MB' })),
    'cloud/limit-reached',
    'is full, and refuses writes (30 MiB of 30 MiB)',
    request(`${address}/fixed/plans/subscriptions/151367`),
  ],
  'redis:// where TLS is needed': () => [
    `redis://default:${password()}@${host}:${encrypted}`,
    pro(database(encrypted, {}, { enableTls: true })),
    'tls/server-expects-tls',
    'needs TLS, but REDIS_URL in .env:1 connects without it',
    undefined,
  ],
  'a client certificate is needed': () => [
    `rediss://default:${password()}@${host}:${strict}`,
    pro(database(strict, {}, { enableTls: true, tlsClientAuthentication: true })),
    'tls/client-certificate-required',
    'client certificate',
    undefined,
  ],
  'the user default is off': () => [
    `redis://default:${password()}@${host}:${plain.port}`,
    pro(database(plain.port, {}, { enableDefaultUser: false })),
    'auth/user-disabled',
    'User default',
    request(`-X PUT .+'{"enableDefaultUser":true}' ${address}/subscriptions/1206/databases/42`),
  ],
  'an old password': () => [
    `redis://default:${password()}@${host}:${plain.port}`,
    pro(database(plain.port)),
    'auth/password-wrong',
    'refuses the password from REDIS_URL in .env:1',
    request(`${address}/subscriptions/1206/databases/42`),
  ],
};

test.skipIf(missing).each(Object.entries(broken))('%s', async (name, make) => {
  const [url, account, code, says, shown] = make();
  const cause = firstCause(await diagnose(name.replace(/\W/g, '-'), url, { ...loggedIn(account), ...trusted }));
  expect(cause).toMatchObject({ code, summary: expect.stringContaining(says) });
  if (shown !== undefined) expect(cause.commands).toContainEqual(shown);
});

test.skipIf(missing)('this address is not allowed: the printed command allows it', async () => {
  const account = essentials(database(closing, {}, { sourceIps: ['203.0.113.0/24'] }));
  const login = loggedIn(account);
  const cause = firstCause(await diagnose('allowed', `redis://default:${password()}@${host}:${closing}`, login));
  expect(cause).toMatchObject({
    code: 'cloud/firewall-closed',
    summary: 'Redis Cloud cache (us-east-1) accepts connections only from 203.0.113.0/24, and not from this machine.',
  });
  const [find, allow = ''] = cause.commands;
  expect(find).toBe('export APP_ADDRESS="$(curl -s https://checkip.amazonaws.com)"');
  const { REDISCLOUD_ACCESS_KEY, REDISCLOUD_SECRET_KEY } = login;
  const environment = { REDISCLOUD_ACCESS_KEY, REDISCLOUD_SECRET_KEY, APP_ADDRESS: '198.51.100.7' };
  // The API of the test stands for that of Redis Cloud. It answers in this process.
  const shell = promisify(execFile)('bash', ['-c', allow.replace(address, api)], {
    env: { PATH: process.env.PATH, ...environment },
  });
  expect(JSON.parse((await shell).stdout)).toMatchObject({ status: 'received' });
  expect(account.essentials?.[0]?.databases[0]?.security).toMatchObject({
    sourceIps: ['203.0.113.0/24', '198.51.100.7/32'],
  });
});

test.skipIf(missing)('what works raises no alarm, on whatever page of the account it is', async () => {
  const others = Array.from({ length: 230 }, (_, index) =>
    database(empty, { databaseId: 100 + index, status: 'draft', publicEndpoint: `other-${index}.redis-cloud.com:1` }),
  );
  const account = { ...pro(...others, database(plain.port)), asked: [] };
  const url = `redis://default:${plain.password}@${host}:${plain.port}`;
  const report = await diagnose('healthy', url, loggedIn(account));
  expect(report).toMatchObject({ status: 'healthy', notChecked: [] });
  expect(report.findings.filter(({ code }) => code.startsWith('cloud/'))).toEqual([]);
  expect(account.asked.filter((each) => each === 'GET /v1/subscriptions/1206/databases')).toHaveLength(3);
  const inNetwork = `redis://default:${plain.password}@${inside}:${plain.port}`;
  const unreached = await diagnose('inside', inNetwork, loggedIn(pro(database(plain.port))));
  expect(unreached.notChecked).toMatchObject([{ why: expect.stringContaining('it is the private address of') }]);
  expect(unreached.status).toBe('healthy');
});

test.skipIf(missing)('without an answer of Redis Cloud, nothing is taken for missing', async () => {
  const url = `redis://default:${password()}@${gone}:11836`;
  const unasked = async (name: string, environment: Record<string, string>, ...args: string[]) => {
    const report = await diagnose(name, url, environment, ...args);
    expect(report.findings.map(({ code }) => code)).not.toContain('cloud/instance-missing');
    return report.notChecked.map(({ what, why }) => `${what}: ${why}`);
  };
  const says = (text: string) => expect.arrayContaining([expect.stringContaining(text)]);
  const { REDISCLOUD_SECRET_KEY: _, ...half } = loggedIn(pro());
  const expired = { ...loggedIn(pro()), REDISCLOUD_SECRET_KEY: world.secret() };
  const busy = loggedIn({ ...pro(), refuses: { times: 99, seconds: '60' } });
  const hanging = loggedIn({ ...pro(), hangs: true });
  expect(await unasked('half', half)).toEqual(says('you are not logged in: set REDISCLOUD_SECRET_KEY'));
  expect(await unasked('expired', expired)).toEqual(says('it refuses your login'));
  expect(await unasked('busy', busy)).toEqual(says('it gets too many requests'));
  expect(await unasked('hanging', hanging, '--budget', '1s')).toEqual(says('Redis Cloud: the time limit was reached'));
  const soon = loggedIn({ ...pro(database(6379)), refuses: { times: 2, seconds: '0' } });
  expect(firstCause(await diagnose('soon', url, soon)).code).toBe('cloud/instance-missing');
});
