import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { cloudRun } from '../../../../../gauntlet/harness/cloud.ts';
import { World } from '../../../../../testbed/index.ts';
import { startAws } from '../../../src/diagnose/sources/cloud/aws/server.fixture.ts';
import { azureClient } from '../../../src/diagnose/sources/cloud/azure/client.fixture.ts';
import { app } from '../../../src/diagnose/sources/cloud/azure/resources.fixture.ts';
import { AzureServer } from '../../../src/diagnose/sources/cloud/azure/server.fixture.ts';
import { googleCloud } from '../../../src/diagnose/sources/cloud/google/google-cloud.fixture.ts';
import type { RunDocument } from '../../../src/run/contract/documents.ts';
import { callInGroup, runCommand } from '../../run.ts';
import { api, definition } from './aws-account.ts';

const oldUrl = 'redis://default:Zt4uWm8Kq2Lx@old.example:6379';
const newUrl = 'redis://default:Rb7nYc3Vd9Hs@new.example:6379';
const env = [{ name: 'REDIS_URL', value: oldUrl }];

const world = new World();
afterAll(() => world.end());

interface Provider {
  service: string;
  environment: Record<string, string>;
  /** What its service is set to now. */
  now(): unknown;
}

const providers = {
  google: async (): Promise<Provider> => {
    const path = 'projects/shop/locations/europe-west1/services/api';
    const service = {
      name: path,
      etag: '"0"',
      latestCreatedRevision: `${path}/revisions/api-00012-kal`,
      terminalCondition: { type: 'Ready', state: 'CONDITION_SUCCEEDED' },
      template: { revision: 'api-00012-kal', containers: [{ image: 'api', env }] },
    };
    const { environment } = await googleCloud(world, { services: [cloudRun()], modern: [service] });
    return { service: 'api', environment, now: () => service.template };
  },
  aws: async (): Promise<Provider> => {
    const service = { ...api };
    const server = await startAws(world, {
      services: { shop: [service] },
      taskDefinitions: [definition('api:13', env)],
    });
    const registered = () => server.calls.findLast(({ operation }) => operation === 'RegisterTaskDefinition');
    return { service: 'api', environment: { PATH: '', ...server.environment }, now: registered };
  },
  azure: async (): Promise<Provider> => {
    const server = new AzureServer({ resources: app(env) });
    azureClient(world.folder, await server.start(world), server);
    return { service: 'shop-api', environment: { PATH: world.folder }, now: () => server.account.resources[0] };
  },
};

describe.each(Object.entries(providers))('a service at %s', (cloud, start) => {
  test('gets a variable, its former value, and a restart', async () => {
    const { service, environment, now } = await start();
    const folder = join(world.folder, cloud);
    mkdirSync(folder);
    const run = async (...args: string[]) => {
      const asked = { folder, environment: { DOCKER_HOST: 'unix:///nonexistent', NEW_URL: newUrl, ...environment } };
      const { stdout, stderr } = await runCommand(world, [...callInGroup('run', args), '--json', '--yes'], asked);
      expect(stdout + stderr).not.toMatch(/Zt4uWm8K|Rb7nYc3V/);
      return stdout.startsWith('{') ? (JSON.parse(stdout) as RunDocument) : stdout + stderr;
    };
    const about = ['--set', `cloud=${cloud}`, '--set', `service=${service}`];
    const set = await run('set-variable', 'REDIS_URL', ...about, '--set', 'variable=NEW_URL');
    expect(set).toMatchObject({ outcome: 'done' });
    expect(JSON.stringify(now())).toContain(newUrl);
    expect(await run('undo')).toMatchObject({ outcome: 'undone' });
    expect(JSON.stringify(now())).toContain(oldUrl);
    expect(await run('restart-service', ...about)).toMatchObject({ outcome: 'done' });
  });
});
