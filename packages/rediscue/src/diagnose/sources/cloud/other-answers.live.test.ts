import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import {
  cloudRun,
  deployment,
  ecsService,
  fromSecret,
  plain,
  taskDefinition,
} from '../../../../../../gauntlet/harness/cloud.ts';
import { World } from '../../../../../../testbed/index.ts';
import { startAws } from './aws/server.fixture.ts';
import { accountId, keys } from './aws/signature.fixture.ts';
import { googleCloud } from './google/google-cloud.fixture.ts';
import { askClouds, type CloudName, type Scope } from './index.ts';

afterEach(() => vi.restoreAllMocks());

/** Instead of the network. */
const answerWith = (answer: (url: string) => Response) =>
  vi.spyOn(globalThis, 'fetch').mockImplementation(async (url) => answer(String(url)));

const ask = (name: CloudName, environment: Record<string, string>, scope: Scope = {}) =>
  askClouds(new Map([[name, scope]]), 20_000, {
    environment,
    folder: '/shop',
    hosts: ['10.0.0.3', 'master.shop.x4k2ab.use1.cache.amazonaws.com'],
    signal: new AbortController().signal,
  });

const atAws = { HOME: '/nonexistent', AWS_REGION: 'us-east-1', AWS_EC2_METADATA_DISABLED: 'true', ...keys };

it('a region makes no other host, which would get the login', async () => {
  const calls = answerWith(() => new Response('{}'));
  const { unasked } = await ask('aws', { ...atAws, AWS_REGION: '' }, { region: 'shop.example/' });
  const hosts = calls.mock.calls.map(([url]) => new URL(String(url)).hostname);
  expect(hosts.filter((host) => !host.endsWith('.us-east-1.amazonaws.com'))).toEqual([]);
  expect(unasked.map(({ why }) => why)).toContain('AWS has no region called shop.example/');
});

it.each([
  ['an empty answer', '', 200],
  ['the page of a proxy', '<html><body>Log in</body></html>', 200],
  ['the page of a proxy that finds nothing', '<html><body>Not found</body></html>', 404],
])('%s does not mean that something is missing', async (_, page, status) => {
  await using world = new World();
  const { environment } = await googleCloud(world, {});
  const env = [plain('REDIS_HOST', '10.0.0.3'), fromSecret('REDIS_PASSWORD', 'redis-password')];
  answerWith((url) =>
    /\/run\/.*services$/.test(url) ? Response.json({ items: [cloudRun({ env })] }) : new Response(page, { status }),
  );
  for (const heard of [await ask('google', environment), await ask('aws', atAws)]) {
    expect(JSON.stringify(heard.answers)).not.toMatch(/listings|not-found/);
    expect(heard.unasked).not.toEqual([]);
  }
});

it("an API that isn't enabled in the project that pays says nothing of the one that was chosen", async () => {
  await using world = new World();
  const { environment } = await googleCloud(world, {}, { gcloud: null });
  const login = { type: 'authorized_user', client_id: 'c', client_secret: 'secret-1', refresh_token: 'refresh-1' };
  const file = join(world.folder, 'login.json');
  writeFileSync(file, JSON.stringify({ ...login, quota_project_id: 'tools' }));
  const error = { code: 403, message: 'it is disabled', details: [{ reason: 'SERVICE_DISABLED' }] };
  answerWith((url) =>
    url.endsWith('/token') ? Response.json({ access_token: 'token-1' }) : Response.json({ error }, { status: 403 }),
  );
  const { answers, unasked } = await ask(
    'google',
    { ...environment, GOOGLE_APPLICATION_CREDENTIALS: file },
    { project: 'shop' },
  );
  expect(answers).toEqual([]);
  expect(unasked[0]?.why).toContain('run `gcloud auth application-default set-quota-project shop`');
});

it('a list without an end does not mean that something is missing', async () => {
  const page =
    '<ReplicationGroups/><CacheClusters/><ServerlessCaches/><Marker>next</Marker><NextToken>next</NextToken>';
  const calls = vi.spyOn(globalThis, 'fetch').mockImplementation(async (_url, options) => {
    const operation = new URLSearchParams(String(options?.body)).get('Action');
    return operation === null
      ? Response.json({ Functions: [], Clusters: [] })
      : new Response(`<${operation}Response><${operation}Result>${page}</${operation}Result></${operation}Response>`);
  });
  const { answers, unasked } = await ask('aws', atAws);
  expect(calls.mock.calls.length).toBeLessThan(200);
  expect(answers).toEqual([]);
  expect(unasked).toContainEqual({
    what: 'some of the clusters of ElastiCache in us-east-1',
    why: 'there are more than 0',
  });
});

it('a secret is looked for in its own region', async () => {
  await using world = new World();
  const ARN = `arn:aws:secretsmanager:eu-west-1:${accountId}:secret:shop/redis-AbCdEf`;
  const { taskDefinition: definition } = taskDefinition('api:13', [], [{ name: 'REDIS_URL', valueFrom: ARN }]);
  const { environment } = await startAws(world, {
    services: { shop: ecsService([deployment('PRIMARY', 'api:13', 2, 'COMPLETED')]).services },
    taskDefinitions: [definition],
    elsewhere: { 'eu-west-1': { secrets: [{ ARN, Name: 'shop/redis', SecretString: 'rediss://10.0.0.3' }] } },
  });
  const { answers } = await ask('aws', { HOME: world.folder, ...environment });
  expect(JSON.stringify(answers)).not.toContain('not-found');
  expect(answers.map(({ asked }) => asked)).toContain(
    'aws secretsmanager describe-secret --secret-id shop/redis --region eu-west-1',
  );
});

it.each(['google', 'aws'] as const)('%s: a service that is named and not there is reported', async (name) => {
  await using world = new World();
  const google = await googleCloud(world, { services: [cloudRun()] });
  const aws = await startAws(world, {});
  const environment = { ...aws.environment, ...google.environment };
  const { unasked } = await ask(name, environment, { services: ['apii'] });
  expect(unasked).toContainEqual({ what: 'the services apii', why: expect.stringContaining(`cloud.${name}.services`) });
});
