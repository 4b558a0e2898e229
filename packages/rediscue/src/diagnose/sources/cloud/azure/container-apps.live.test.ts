import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { World } from '../../../../../../../testbed/index.ts';
import { at, type Json } from '../facts/json.ts';
import { azureClient } from './client.fixture.ts';
import { containerApps } from './container-apps.ts';
import { app } from './resources.fixture.ts';
import { Resources } from './resources.ts';
import { AzureServer, inGroup } from './server.fixture.ts';

let world: World;
beforeEach(() => {
  world = new World();
});
afterEach(() => world[Symbol.asyncDispose]());

async function context(resources: Json[]) {
  const server = new AzureServer({ resources });
  azureClient(world.folder, await server.start(world), server);
  const environment = { PATH: `${world.folder}:/usr/bin:/bin`, HOME: world.folder };
  const signal = AbortSignal.timeout(20_000);
  return { server, around: { environment, scope: {}, folder: world.folder, hosts: [], signal } };
}

const env = [
  { name: 'REDIS_URL', value: 'redis://old:6379' },
  { name: 'REDIS_PASSWORD', secretRef: 'password' },
  { name: 'LOG', value: 'debug' },
];
const id = `${inGroup}/Microsoft.App/containerApps/shop-api`;

test('reads a Container App, without the values of its secrets', async () => {
  const { around: here } = await context(app(env));
  expect(await containerApps.read('shop-api', here)).toEqual({
    name: 'shop-api',
    revision: 'shop-api--2',
    state: 'running',
    variables: new Map([
      ['REDIS_URL', 'redis://old:6379'],
      ['REDIS_PASSWORD', null],
      ['LOG', 'debug'],
    ]),
  });
  expect(await containerApps.read('other', here)).toBeNull();
});

test('sets, adds and removes variables, and keeps everything else', async () => {
  const { server, around: here } = await context(app(env));
  const changes = new Map([
    ['REDIS_URL', 'redis://new:6379'],
    ['LOG', null],
    ['REDIS_DB', '1'],
  ]);
  await containerApps.setVariables('shop-api', changes, here);
  expect(server.changes).toEqual([
    {
      method: 'PATCH',
      path: id,
      body: {
        properties: {
          template: {
            revisionSuffix: expect.stringMatching(/^r[\da-f]{6}$/),
            containers: [
              {
                image: 'shop.azurecr.io/api:2',
                name: 'api',
                env: [
                  { name: 'REDIS_URL', value: 'redis://new:6379' },
                  { name: 'REDIS_PASSWORD', secretRef: 'password' },
                  { name: 'REDIS_DB', value: '1' },
                ],
              },
            ],
          },
        },
      },
    },
  ]);
});

const sending = (...traffic: Json[]) => ({
  configuration: { activeRevisionsMode: 'Multiple', ingress: { traffic } },
});

test('sends the requests to the new revision, unless somebody has split them', async () => {
  const changes = new Map([['REDIS_DB', '1']]);
  const one = await context(app(env, { properties: sending({ revisionName: 'shop-api--2', weight: 100 }) }));
  await containerApps.setVariables('shop-api', changes, one.around);
  expect(at(one.server.changes[0]?.body, 'properties', 'configuration')).toEqual({
    ingress: { traffic: [{ latestRevision: true, weight: 100 }] },
  });
  const split = [
    { revisionName: 'shop-api--1', weight: 50 },
    { revisionName: 'shop-api--2', weight: 50 },
  ];
  const two = await context(app(env, { properties: sending(...split) }));
  await expect(containerApps.setVariables('shop-api', changes, two.around)).rejects.toThrow(
    'az containerapp ingress traffic set',
  );
  expect(two.server.changes).toEqual([]);
});

test('restarts with a new revision, which shows that it was done', async () => {
  const { server, around: here } = await context(app(env));
  await containerApps.restart('shop-api', here);
  expect(server.changes).toMatchObject([{ body: { properties: { template: { containers: [{ env }] } } } }]);
  expect((await containerApps.read('shop-api', here))?.revision).not.toBe('shop-api--2');
  await expect(containerApps.restart('other', here)).rejects.toThrow('there is no Container App other');
});

test('a new revision that does not start has failed', async () => {
  const { around: here } = await context(app(env, { before: env }));
  expect(await containerApps.read('shop-api', here)).toMatchObject({ revision: 'shop-api--2', state: 'failed' });
});

test('the login stays with Azure, whatever the id of a resource is', async () => {
  const fetched = vi.spyOn(globalThis, 'fetch').mockRejectedValue(new Error('no request is expected'));
  const login = { resourceManager: 'https://azure.test', vaultSuffix: '', subscription: null, token: async () => 'x' };
  const resources = new Resources(login, { signal: AbortSignal.timeout(1000) });
  for (const id of ['.other.test/apps', '@other.test/apps'])
    await expect(resources.ask(id, 'Microsoft.App')).rejects.toThrow('leads to another server');
  expect(fetched).not.toHaveBeenCalled();
  fetched.mockRestore();
});

test('a variable that containers set differently has no value to bring back', async () => {
  const [first = {}, ...others] = app(env);
  const containers = [
    { name: 'api', image: 'api', env },
    { name: 'proxy', image: 'proxy', env: [{ name: 'LOG', value: 'error' }, env[0]] },
  ];
  const properties = { ...(first.properties as Json), template: { containers } };
  const { around: here } = await context([{ ...first, properties }, ...others]);
  const variables = (await containerApps.read('shop-api', here))?.variables;
  expect([variables?.get('LOG'), variables?.get('REDIS_URL')]).toEqual([null, 'redis://old:6379']);
});
