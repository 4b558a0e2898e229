import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { World } from '../../../../../testbed/index.ts';
import type { Report } from '../../../src/diagnose/report/contract.ts';
import { RailwayServer } from '../../../src/diagnose/sources/cloud/railway/server.fixture.ts';
import { diagnose } from './diagnose.ts';

let world: World;
let railway: RailwayServer;
beforeEach(async () => {
  world = new World();
  railway = await RailwayServer.open(world);
});
afterEach(() => world.end());

const diagnosed = (environment = railway.environment, files?: Record<string, string>): Promise<Report> =>
  diagnose(world, 'railway', { environment, ...(files && { files }) });

const causesIn = ({ rootCauses }: Report) => rootCauses.map(({ code }) => code);
const commandsIn = ({ rootCauses: [root] }: Report) => root?.remedies[0]?.commands;
const scope = '--environment production';
const byReference = { REDIS_URL: '${{Redis.REDIS_URL}}' };

test('a healthy app', async () => {
  railway.addRedis();
  railway.add('web', { variables: byReference });
  const report = await diagnosed();
  expect(report.rootCauses).toEqual([]);
  expect(report.notChecked).toEqual([]);
});

test('an environment without a Redis', async () => {
  railway.add('web', { variables: byReference });
  const report = await diagnosed();
  expect(causesIn(report)).toEqual(['cloud/instance-missing']);
  expect(commandsIn(report)).toEqual([
    'railway add --database redis',
    `railway variable set 'REDIS_URL=\${{Redis.REDIS_URL}}' --service web ${scope}`,
  ]);
});

test('a shell passes the commands on as they are meant', async () => {
  railway.add('web', { variables: byReference });
  const commands = commandsIn(await diagnosed()) ?? [];
  const client = join(world.folder, 'railway');
  writeFileSync(client, '#!/bin/sh\nprintf "<%s>" "$@"\n', { mode: 0o755 });
  const env = { PATH: `${world.folder}:${process.env.PATH}` };
  expect(execFileSync('bash', ['-c', commands.at(-1) ?? ''], { env, encoding: 'utf8' })).toBe(
    '<variable><set><REDIS_URL=${{Redis.REDIS_URL}}><--service><web><--environment><production>',
  );
});

test.each([
  ['CRASHED', [`railway redeploy --service Redis ${scope} --yes`]],
  ['SLEEPING', [`railway environment edit --service-config Redis deploy.sleepApplication false ${scope}`]],
  ['DEPLOYING', []],
])('a Redis that is %s', async (status, commands) => {
  railway.addRedis({ status });
  railway.add('web', { variables: byReference });
  const report = await diagnosed();
  expect(causesIn(report)).toEqual(['cloud/instance-not-ready']);
  expect(commandsIn(report)).toEqual(commands);
});

test.each([
  ['refers to a service that does not exist', '${{Cache.REDIS_URL}}', 'there is no service Cache in production'],
  ['refers to a variable that does not exist', '${{Redis.URL}}', 'Redis has no variable URL'],
  ['refers to nothing in a part of it', 'redis://default@${{Cache.HOST}}:6379', 'there is no service Cache'],
  ['leads to the app itself', 'redis://localhost:6379', 'leads to web itself (localhost)'],
  ['leads to another environment', 'redis://maglev.proxy.rlwy.net:20123', 'leads to Railway service Redis in staging'],
  ['has a private name of another project', 'redis://cache.railway.internal:6379', 'no service in production has this'],
])('a variable that %s', async (_, value, says) => {
  railway.addRedis();
  railway.add('web', { variables: { REDIS_URL: value } });
  const staging = railway.addEnvironment('staging');
  railway.addRedis({ proxy: { domain: 'maglev.proxy.rlwy.net', proxyPort: 20123 } }, staging);
  const report = await diagnosed();
  expect(causesIn(report)).toEqual(['cloud/wrong-variable']);
  expect(report.rootCauses[0]?.summary).toContain(says);
  expect(commandsIn(report)).toEqual([`railway variable set 'REDIS_URL=\${{Redis.REDIS_URL}}' --service web ${scope}`]);
});

test('a variable that was changed, but not deployed', async () => {
  const redis = railway.addRedis();
  const web = railway.add('web', { variables: byReference });
  railway.set(web, 'LOG_LEVEL', 'debug', { deploy: false });
  expect(causesIn(await diagnosed())).toEqual([]);
  // The app refers to it.
  railway.set(redis, 'REDISPASSWORD', 'w5Yp8RkD2mXz6QfJ', { deploy: false });
  const report = await diagnosed();
  expect(causesIn(report)).toEqual(['cloud/change-not-deployed']);
  expect(commandsIn(report)).toEqual([`railway redeploy --service web ${scope} --yes`]);
  expect(JSON.stringify(report)).not.toContain('w5Yp8RkD');
});

test('a change that waits on the page of the project', async () => {
  railway.addRedis();
  const web = railway.add('web', { variables: { REDIS_URL: 'redis://eu1-fine-cat-1.upstash.io:6379' } });
  const [production] = railway.environments;
  if (production) production.staged = { [web.id]: { variables: { REDIS_URL: { value: byReference.REDIS_URL } } } };
  const report = await diagnosed();
  expect(causesIn(report)).toEqual(['cloud/change-not-deployed']);
  expect(report.rootCauses[0]?.remedies[0]?.title).toContain('Press Deploy');
});

test('a Redis without a volume', async () => {
  const { id } = railway.addRedis({ volumes: [] });
  railway.add('web', { variables: byReference });
  const report = await diagnosed();
  expect(causesIn(report)).toEqual(['cloud/data-not-kept']);
  expect(commandsIn(report)).toEqual([`railway volume --service ${id} ${scope} add --mount-path /data`]);
});

test('a private name without an IPv4 address', async () => {
  const files = {
    'package.json': '{"dependencies":{"ioredis":"5.4.1"}}',
    'app.js': "const Redis = require('ioredis');\nmodule.exports = new Redis(process.env.REDIS_URL);\n",
  };
  railway.addRedis();
  railway.add('web', { variables: byReference });
  expect(causesIn(await diagnosed(railway.environment, files))).toEqual([]);
  const older = await RailwayServer.open(world, { createdAt: '2025-06-01T00:00:00.000Z' });
  older.addRedis();
  const web = older.add('web', { variables: byReference });
  const report = await diagnosed(older.environment, files);
  expect(causesIn(report)).toEqual(['cloud/ipv6-only']);
  expect(commandsIn(report)).toEqual([
    `railway variable set 'REDIS_URL=\${{Redis.REDIS_URL}}?family=0' --service web ${scope}`,
  ]);
  older.set(web, 'REDIS_URL', `${byReference.REDIS_URL}?family=0`);
  expect(causesIn(await diagnosed(older.environment, files))).toEqual([]);
});
