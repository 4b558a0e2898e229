import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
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
import { startUpstash, type UpstashAccount } from '../../../src/diagnose/sources/cloud/upstash/server.fixture.ts';
import { firstCause, type Hosted, hostedNetwork, refusing } from './hosted.ts';

const missing = !can('namespaces');
if (missing) console.warn(`skipped: ${capabilities.namespaces.how}`);

const id = '96ad0856-03b1-4ee7-9666-e81abd0349e1';
const host = 'shop-58500.upstash.io';
const email = 'ops@shop.example';

let world: World;
let network: Hosted;
let api: string;
let plain: { port: number; password: string };
let encrypted: number;
let closing: number;
let empty: number;
let limited: number;
let full: number;
let spent: number;
const accounts = new Map<string, UpstashAccount>();

/** A database as the API describes it. */
const database = (port: number, over: Record<string, unknown> = {}) => ({
  database_id: id,
  database_name: 'cache',
  region: 'global',
  primary_region: 'eu-west-1',
  port,
  state: 'active',
  modifying_state: '',
  endpoint: 'shop-58500',
  tls: false,
  type: 'free',
  eviction: false,
  db_request_limit: 500_000,
  db_disk_threshold: 268_435_456,
  db_max_clients: 10_000,
  ...over,
});

/** The environment of a person who is logged in to this account. */
function loggedIn(account: UpstashAccount): Record<string, string> {
  const key = world.secret();
  accounts.set(`${email}:${key}`, account);
  return { UPSTASH_EMAIL: email, UPSTASH_API_KEY: key, REDISCUE_UPSTASH_API: api };
}

const diagnose = (name: string, url: string, environment: Record<string, string>, ...args: string[]) =>
  network.diagnose(name, `REDIS_URL=${url}\n`, { cloud: 'upstash', environment, args });

beforeAll(async () => {
  if (missing) return;
  world = new World();
  network = await hostedNetwork(world, [host]);
  api = await startUpstash(world, network.host, accounts);
  const password = world.secret();
  const open = { bind: network.host, 'protected-mode': 'no' };
  const authority = new Authority(world);
  encrypted = await freePort();
  const withTls = tlsOnly(encrypted, authority, authority.issue('upstash', { altNames: [`DNS:${host}`] }));
  const [first, second] = await Promise.all([
    startServer(world, { host: network.host, config: { ...open, requirepass: password }, login: { password } }),
    startServer(world, { port: encrypted, host: network.host, config: { ...open, ...withTls }, ready: false }),
  ]);
  await second.logs('Ready to accept connections');
  plain = { port: first.port, password };
  closing = (await listen(world, strangers.closing, { host: network.host })).port;
  limited = (await listen(world, refusing('ERR max daily request limit exceeded.'), { host: network.host })).port;
  const quota = refusing('ERR DB capacity quota exceeded', ['PING', 'AUTH', 'SELECT']);
  full = (await listen(world, quota, { host: network.host })).port;
  const month = refusing('ERR max requests limit exceeded.', ['AUTH']);
  spent = (await listen(world, month, { host: network.host })).port;
  empty = await freePort();
});
afterAll(() => world?.end());

const password = () => world.secret();
const command = `upstash redis get --db-id ${id}`;

/** Each broken in its own way: its URL and the account, and the cause with a command for what is missing. */
const broken: Record<string, () => [url: string, account: UpstashAccount, code: string, says: string, shown: string]> =
  {
    'an old address': () => [
      `rediss://default:${password()}@old-crab-12345.upstash.io:6379`,
      { databases: [database(6379)] },
      'cloud/instance-missing',
      'no database in your account at Upstash has this address. cache has shop-58500.upstash.io:6379',
      'upstash redis create --name old-crab-12345 --region eu-west-1',
    ],
    suspended: () => [
      `rediss://default:${password()}@${host}:${empty}`,
      { databases: [database(empty, { state: 'suspended' })] },
      'cloud/instance-not-ready',
      'Upstash cache (eu-west-1) is suspended',
      `${command} --hide-credentials`,
    ],
    archived: () => [
      `rediss://default:${password()}@${host}:${empty}`,
      { databases: [database(empty, { state: 'passive' })] },
      'cloud/instance-not-ready',
      'Upstash cache (eu-west-1) is passive',
      `${command} --hide-credentials`,
    ],
    'the commands of the day are used up': () => [
      `redis://default:${password()}@${host}:${limited}`,
      {
        databases: [database(limited, { db_request_limit: 10_000 })],
        stats: { [id]: { daily_net_commands: 10_000 } },
      },
      'cloud/limit-reached',
      'has used up its commands for today (10,000 of 10,000)',
      `upstash redis change-plan --db-id ${id} --plan payg`,
    ],
    'the commands of the month are used up': () => [
      `redis://default:${password()}@${host}:${spent}`,
      { databases: [database(spent)], stats: { [id]: { total_monthly_requests: 500_012 } } },
      'cloud/limit-reached',
      'has used up its commands for this month (500,012 of 500,000)',
      `upstash redis change-plan --db-id ${id} --plan payg`,
    ],
    'its data is full': () => [
      `redis://default:${password()}@${host}:${full}`,
      { databases: [database(full)], stats: { [id]: { current_storage: 268_435_456 } } },
      'cloud/limit-reached',
      'is full, and refuses writes (256 MiB of 256 MiB)',
      `upstash redis enable-eviction --db-id ${id}`,
    ],
    'redis:// where TLS is needed': () => [
      `redis://default:${password()}@${host}:${encrypted}`,
      { databases: [database(encrypted, { tls: true })] },
      'tls/server-expects-tls',
      'needs TLS, but REDIS_URL in .env:1 connects without it',
      'export SSL_CERT_FILE=redis-authority.pem',
    ],
    'an old password': () => [
      `redis://default:${password()}@${host}:${plain.port}`,
      { databases: [database(plain.port)] },
      'auth/password-wrong',
      'refuses the password from REDIS_URL in .env:1',
      command,
    ],
    'this address is not allowed': () => [
      `redis://default:${password()}@${host}:${closing}`,
      { databases: [database(closing, { allowed_ip_ranges: ['203.0.113.0/24'] })] },
      'cloud/firewall-closed',
      'accepts connections only from 203.0.113.0/24, and not from this machine',
      'export APP_ADDRESS="$(curl -s https://checkip.amazonaws.com)"',
    ],
  };

test.skipIf(missing).each(Object.entries(broken))('%s', async (name, make) => {
  const [url, account, code, says, shown] = make();
  const cause = firstCause(await diagnose(name.replace(/\W/g, '-'), url, loggedIn(account)));
  expect(cause).toMatchObject({ code, summary: expect.stringContaining(says) });
  expect(cause.commands).toContain(shown);
});

test.skipIf(missing)('what works raises no alarm, whatever else is in the account', async () => {
  const others = [
    database(empty, { database_id: 'b', database_name: 'old', endpoint: 'old-1', state: 'passive' }),
    database(empty, { database_id: 'c', database_name: 'new', endpoint: 'new-1', modifying_state: 'creating' }),
  ];
  const account = { databases: [database(plain.port, { allowed_ip_ranges: ['0.0.0.0/0'] }), ...others] };
  const report = await diagnose(
    'healthy',
    `redis://default:${plain.password}@${host}:${plain.port}`,
    loggedIn(account),
  );
  expect(report).toMatchObject({ status: 'healthy', notChecked: [] });
  expect(report.findings.filter(({ code }) => code.startsWith('cloud/'))).toEqual([]);
});

test.skipIf(missing)('a database that only Terraform declares is created by Terraform', async () => {
  const resource = (name: string) =>
    `resource "upstash_redis_database" "${name}" {\n  database_name = "${name}"\n  region = "global"\n}\n`;
  const report = await network.diagnose(
    'declared',
    `REDIS_URL=rediss://default:${password()}@old-crab-12345.upstash.io:6379\n`,
    {
      cloud: 'upstash',
      environment: loggedIn({ databases: [database(6379)] }),
      files: { 'main.tf': resource('cache') + resource('sessions') },
    },
  );
  expect(firstCause(report).commands).toContain('terraform apply -target=upstash_redis_database.sessions');
});

test.skipIf(missing)('a database of another account is not called missing', async () => {
  const url = `redis://default:${password()}@${host}:${plain.port}`;
  const report = await diagnose('other-account', url, loggedIn({ databases: [] }));
  expect(firstCause(report).code).toBe('auth/password-wrong');
  expect(report.notChecked).toContainEqual({
    what: expect.stringContaining(`whose database ${host} is`),
    why: expect.stringContaining('log in to the account that it belongs to'),
  });
});

test.skipIf(missing)('without an answer of Upstash, nothing is taken for missing', async () => {
  const url = `rediss://default:${password()}@old-crab-12345.upstash.io:6379`;
  const unasked = async (name: string, environment: Record<string, string>, ...args: string[]) => {
    const report = await diagnose(name, url, environment, ...args);
    expect(report.findings.map(({ code }) => code)).not.toContain('cloud/instance-missing');
    return report.notChecked.map(({ what, why }) => `${what}: ${why}`);
  };
  const elsewhere = { REDISCUE_UPSTASH_API: api };
  const wrong = { ...elsewhere, UPSTASH_EMAIL: email, UPSTASH_API_KEY: world.secret() };
  const busy = loggedIn({ databases: [], refuses: { times: 99, seconds: '60' } });
  const hanging = loggedIn({ databases: [], hangs: true });
  const says = (text: string) => expect.arrayContaining([expect.stringContaining(text)]);
  expect(await unasked('no-login', elsewhere)).toEqual(says('Upstash: you are not logged in: run `upstash login`'));
  expect(await unasked('half', { ...elsewhere, UPSTASH_EMAIL: email })).toEqual(says('UPSTASH_API_KEY is not set'));
  expect(await unasked('expired', wrong)).toEqual(says('Upstash: it refuses your login'));
  expect(await unasked('busy', busy)).toEqual(says('Upstash: it gets too many requests'));
  expect(await unasked('hanging', hanging, '--budget', '1s')).toEqual(says('Upstash: the time limit was reached'));
});

test.skipIf(missing)('waits as long as Upstash asks, and uses the login of its client', async () => {
  const key = world.secret();
  accounts.set(`${email}:${key}`, { databases: [], refuses: { times: 2, seconds: '0' } });
  const folder = join(world.folder, 'settings/upstash');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'config.json'), JSON.stringify({ email, api_key: key }));
  const report = await diagnose('saved-login', `rediss://default:${password()}@old-crab-12345.upstash.io:6379`, {
    REDISCUE_UPSTASH_API: api,
    XDG_CONFIG_HOME: join(world.folder, 'settings'),
  });
  expect(firstCause(report).code).toBe('cloud/instance-missing');
  const env =
    `REDIS_URL=rediss://default:${password()}@old-crab-12345.upstash.io:6379\n` +
    `UPSTASH_EMAIL=${email}\nUPSTASH_API_KEY=${key}\n`;
  const environment = { REDISCUE_UPSTASH_API: api };
  const written = await network.diagnose('written-login', env, { cloud: 'upstash', environment });
  expect(firstCause(written).code).toBe('cloud/instance-missing');
});
