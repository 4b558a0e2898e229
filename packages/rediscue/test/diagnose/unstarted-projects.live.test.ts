import { afterEach, beforeEach, expect, test } from 'vitest';
import { freePort, projectFolder, startServer, World } from '../../../../testbed/index.ts';
import { diagnose } from '../../src/diagnose/index.ts';
import { auditOf } from '../../src/diagnose/judge/found-in-files.fixture.ts';
import type { Report } from '../../src/diagnose/report/contract.ts';
import type { DiagnoseRequest } from '../../src/diagnose/request.ts';
import { readCloud } from '../../src/diagnose/sources/cloud/facts-file.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

async function reportOn(files: Record<string, string>, more: Partial<DiagnoseRequest> = {}): Promise<Report> {
  const project = projectFolder(world, files);
  const environment = { DOCKER_HOST: `unix://${world.folder}/none.sock` };
  const request = { targets: [], project, budgetMs: 60_000, windowMs: 50, write: false, environment, ...more };
  return (await diagnose(request, new AbortController().signal)).report;
}

const withCode = ({ rootCauses }: Report, code: RegExp): Report['rootCauses'] =>
  rootCauses.filter((each) => code.test(each.code));

test.each([
  ['npx webpack serve', 'warning'],
  ['node app.js', 'critical'],
])('a default in the code of a container that runs %s: %s', async (command, severity) => {
  const report = await reportOn({
    'compose.yaml': `services:\n  web:\n    build: .\n    command: ${command}\n  cache:\n    image: redis:7.2\n`,
    'package.json': '{"dependencies":{"ioredis":"5.9.0"}}',
    'app.js': "const Redis = require('ioredis');\nnew Redis({ host: process.env.REDIS_HOST || 'localhost' });\n",
  });
  expect(withCode(report, /localhost-in-container/)).toMatchObject([{ severity }]);
});

test.each([
  ['ipv4_address: 198.51.100.14', 'redis://198.51.100.14:6379'],
  ['ipv6_address: "2001:db8::14"', 'redis://[2001:db8::14]:6379'],
])("%s counts as the service's name", async (fixed, url) => {
  const { port } = await startServer(world);
  const compose =
    `services:\n  cache:\n    image: redis:7.2\n    ports: ["127.0.0.1:${port}:6379"]\n` +
    `    networks:\n      default:\n        ${fixed}\n`;
  const inside = await reportOn({
    'compose.yaml': `${compose}  web:\n    image: shop:1\n    environment:\n      REDIS_URL: ${url}\n`,
  });
  expect(inside).toMatchObject({ status: 'healthy', targets: [{ looked: true }] });
  const outside = await reportOn({ 'compose.yaml': compose, '.env': `REDIS_URL=${url}\n` });
  expect(withCode(outside, /^network/)).toEqual([]);
  expect(JSON.stringify(outside.notChecked)).toContain('`cache` in a compose network');
});

test("a deployed service's log says nothing about the Redis of this machine", async () => {
  const containers = [{ image: 'shop', env: [{ name: 'REDIS_HOST', value: 'cache.invalid' }] }];
  const service = {
    apiVersion: 'serving.knative.dev/v1',
    kind: 'Service',
    metadata: { name: 'api' },
    spec: { template: { spec: { containers } } },
    status: { latestCreatedRevisionName: 'api-1', latestReadyRevisionName: 'api-1' },
  };
  const cloud = (await readCloud(['cloud.json'], projectFolder(world, { 'cloud.json': JSON.stringify(service) })))([]);
  const read = { text: '[ioredis] getaddrinfo ENOTFOUND cache.invalid\n', skippedBytes: 0, skippedLines: 0 };
  const files = { '.env': `REDIS_URL=redis://127.0.0.1:${await freePort()}\n` };
  const report = await reportOn(files, {
    cloud,
    log: { file: 'run.log', read, from: 'argument' },
    mayPingLogged: false,
  });
  expect(withCode(report, /nothing-listening|not-running|other-address/)).toEqual([]);
  expect(JSON.stringify(report.notChecked)).toContain('the log is from the service api');
});

test.each([
  ['redis://cache.internal:6379', 'cache.internal:6379'],
  [
    'rediss://shop:made-up-secret@cache.internal:6380/2',
    'cache.internal:6380,ssl=true,defaultDatabase=2,user=shop,password=',
  ],
])('a client of .NET gets %s in its own form', async (url, written) => {
  const report = await auditOf({
    'appsettings.json': JSON.stringify({ ConnectionStrings: { Redis: url } }),
    'Program.cs':
      'using StackExchange.Redis;\nConnectionMultiplexer.Connect(builder.Configuration.GetConnectionString("Redis"));\n',
  });
  expect(withCode(report, /invalid-url/)[0]?.remedies[0]?.title).toContain(`Write ${written}`);
  expect(JSON.stringify(report)).not.toContain('made-up-secret');
});
