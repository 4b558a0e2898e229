import { afterEach, beforeEach, expect, test } from 'vitest';
import { freePort, projectFolder, startServer, World } from '../../../../testbed/index.ts';
import { diagnose } from '../../src/diagnose/index.ts';
import type { DiagnoseRequest } from '../../src/diagnose/request.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world.end());

async function found(project: string, request: Partial<DiagnoseRequest> = {}) {
  const { report } = await diagnose(
    { targets: [], project, budgetMs: 10_000, windowMs: 50, write: false, environment: {}, ...request },
    new AbortController().signal,
  );
  const serious = report.rootCauses.filter(({ severity }) => severity === 'critical' || severity === 'error');
  return serious.map(({ code, where: [place] = [] }) => [code, ...(place ? [place.file, place.line] : [])]);
}

const compose = (port: number, more = '') =>
  `services:\n  web:\n    build: .\n    ${more}\n  cache-of-shop:\n    image: redis:7.2\n    ports: ["127.0.0.1:${port}:6379"]\n`;
const url = 'redis://cache-of-shop:6379/0';
const code = {
  Dockerfile: 'FROM node:24\n',
  'app.js': "import Redis from 'ioredis';\nexport const cache = new Redis(process.env.REDIS_URL);\n",
};

test('an application that is started by hand has no names of containers: its log says so', async () => {
  const { port } = await startServer(world);
  const files = { ...code, '.env': `REDIS_URL=${url}\n`, 'compose.yaml': compose(port, 'env_file: .env') };
  const project = projectFolder(world, files);
  const at = new Date().toISOString();
  const missing = `${at} ERROR Error: getaddrinfo ENOTFOUND cache-of-shop\n`;
  const asked = (text: string) =>
    found(project, {
      log: { file: 'app.log', from: 'argument' as const, read: { text, skippedBytes: 0, skippedLines: 0 } },
    });
  expect(await asked(missing)).toEqual([['config/service-name-outside-network', '.env', 1]]);
  expect(await asked(`${at} INFO started\n`)).toEqual([]);
});

test('what the shell sets counts for what is started from it, unless compose asks for it', async () => {
  const { port } = await startServer(world);
  const environment = { REDIS_URL: url };
  const own = projectFolder(world, { ...code, 'compose.yaml': compose(port, `environment: { REDIS_URL: "${url}" }`) });
  expect(await found(own, { environment })).toEqual([['config/service-name-outside-network']]);
  expect(await found(own)).toEqual([]);
  const asked = { ...code, 'compose.yaml': compose(port, 'environment: { REDIS_URL: "${REDIS_URL}" }') };
  expect(await found(projectFolder(world, asked), { environment })).toEqual([]);
});

test('a fresh clone lacks its env file, and nothing is said of what code falls back to', async () => {
  const files = {
    Dockerfile: 'FROM python:3.12\n',
    'app.py': 'import os, redis\nr = redis.Redis(host=os.getenv("REDIS_HOST", "localhost"))\n',
    'compose.yaml': compose(await freePort(), 'env_file: .env'),
  };
  const missing = [['container/reference-undeclared', 'compose.yaml', 4]];
  expect(await found(projectFolder(world, { ...files, '.env.example': 'REDIS_HOST=cache-of-shop\n' }))).toEqual(
    missing,
  );
  expect(await found(projectFolder(world, { ...files, '.env.sample': 'REDIS_HOST=\n' }))).toEqual(missing);
});
