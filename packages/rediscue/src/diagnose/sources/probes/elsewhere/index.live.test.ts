import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  freePort,
  projectFolder,
  type Server,
  Stranger,
  startServer,
  World,
} from '../../../../../../../testbed/index.ts';
import { type FactData, factSchemas } from '../../../../facts/index.ts';
import { endpointAt, parseTarget } from '../../../../redis/target/index.ts';
import { ProbeContext } from '../context.ts';
import { probeElsewhere } from './index.ts';
import { unreached } from './unreached.fixture.ts';

let world: World;
let stranger: Stranger;
const password = 'a-password-of-the-test';
const servers: Server[] = [];

beforeAll(async () => {
  world = new World();
  stranger = await Stranger.start(world, password);
  servers.push(stranger.server, await startServer(world), await startServer(world));
});
afterAll(() => world.end());

/** What the probe reports for a refused port when these servers, and `more`, run on the machine. */
async function find(more: number[] = [], project = world.folder): Promise<FactData<'elsewhere'> | undefined> {
  const port = await freePort();
  const target = parseTarget(
    `redis://:${password}@127.0.0.1:${port}`,
    { kind: 'argument', name: null, place: null },
    {},
  );
  const endpoint = endpointAt('127.0.0.1', port);
  const context = new ProbeContext(
    { budgetMs: 5000, windowMs: 0, write: false, project, environment: {} },
    new AbortController().signal,
  );
  const record = (probe: 'connect' | 'listeners', data: FactData<'connect'> | FactData<'listeners'>) =>
    context.record(probe, endpoint.subject, target.fact.name, data, 0);
  record('connect', {
    attempts: [{ address: '127.0.0.1', port, state: 'refused', code: 'ECONNREFUSED', ms: 1 }],
    used: null,
  });
  const seen = [
    ...servers.map((server) => ({ port: server.port, pid: server.pid })),
    ...more.map((each) => ({ port: each, pid: null })),
  ];
  record('listeners', {
    onPort: [],
    servers: seen.map(({ port: each, pid }) => ({ address: '127.0.0.1', port: each, pid, name: 'redis-server' })),
  });
  await probeElsewhere(endpoint, target, unreached, context);
  const found = context.get('elsewhere', endpoint.subject, target.fact.name);
  if (found) factSchemas.elsewhere.parse(found);
  return found;
}

test('asks every server without credentials, and says which configuration of the project names it', async () => {
  const found = await find();
  expect(found?.unknown).toEqual([]);
  expect(found?.candidates.map(({ login }) => login).sort()).toEqual(['not-tried', 'open', 'open']);
  expect(found?.candidates.map(({ configInProject }) => configInProject).sort()).toEqual(
    servers.map(({ configFile }) => configFile).sort(),
  );
  expect(await stranger.logins()).toEqual([]);
  expect(
    (await find([], projectFolder(world)))?.candidates.every(({ configInProject }) => configInProject === null),
  ).toBe(true);
});

test('what does not answer is unknown, not absent', async () => {
  servers[2]?.freeze();
  const found = await find();
  servers[2]?.thaw();
  expect(found).toMatchObject({ unknown: [servers[2]?.port] });
  expect(found?.candidates).toHaveLength(2);
});

test('of too many servers those of the project are asked, however far their numbers are', async () => {
  const strangers = Array.from({ length: 20 }, (_, index) => index + 1);
  const found = await find(strangers);
  expect(found?.candidates.map(({ port }) => port).sort()).toEqual(servers.map(({ port }) => port).sort());
  expect(found?.unknown).toHaveLength(20);
});
