import { describe, expect, it, vi } from 'vitest';
import { cloudRun } from '../../../../../../../gauntlet/harness/cloud.ts';
import { World } from '../../../../../../../testbed/index.ts';
import type { CloudContext } from '../provider.ts';
import { googleCloud } from './google-cloud.fixture.ts';
import { google } from './index.ts';
import type { GoogleProject } from './project.fixture.ts';
import type { GoogleServer } from './server.fixture.ts';

const path = 'projects/shop/locations/europe-west1/services/api';
const secret = { secretKeyRef: { secret: 'redis-password', version: 'latest' } };
const latest = { type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_LATEST', percent: 100 };

/** The service as the second API of Cloud Run shows it. */
const service = (over: object = {}) => ({
  name: path,
  etag: '"CP7x"',
  latestCreatedRevision: `${path}/revisions/api-00012-kal`,
  terminalCondition: { type: 'Ready', state: 'CONDITION_SUCCEEDED' },
  template: {
    revision: 'api-00012-kal',
    serviceAccount: 'api@shop.iam.gserviceaccount.com',
    containers: [
      { name: 'proxy', image: 'proxy', env: [{ name: 'REDIS_HOST', value: '10.0.0.9' }] },
      {
        name: 'api',
        image: 'api',
        ports: [{ containerPort: 8080 }],
        env: [
          { name: 'REDIS_HOST', value: '10.0.0.9' },
          { name: 'REDIS_PASSWORD', valueSource: secret },
          { name: 'DEBUG' },
        ],
      },
    ],
  },
  traffic: [latest],
  ...over,
});

async function withServices(
  project: GoogleProject,
  use: (services: NonNullable<typeof google.services>, context: CloudContext, server: GoogleServer) => Promise<void>,
): Promise<void> {
  await using world = new World();
  const { server, environment } = await googleCloud(world, { services: [cloudRun()], modern: [service()], ...project });
  const context = { environment, scope: {}, folder: world.folder, hosts: [], signal: AbortSignal.timeout(10_000) };
  if (google.services === undefined) throw new Error('Google Cloud has no services');
  await use(google.services, context, server);
}

describe('services on Cloud Run', () => {
  it('are read, without the values of secrets', () =>
    withServices({}, async (services, context) => {
      expect(await services.read('api', context)).toEqual({
        name: 'api',
        revision: 'api-00012-kal',
        state: 'running',
        variables: new Map([
          ['REDIS_HOST', '10.0.0.9'],
          ['REDIS_PASSWORD', null],
          ['DEBUG', ''],
        ]),
      });
      expect(await services.read('web', context)).toBeNull();
    }));

  it('get variables with a new revision, wherever these are set', () =>
    withServices({}, async (services, context, server) => {
      const changes = new Map([
        ['REDIS_HOST', '10.0.0.3'],
        ['REDIS_PORT', '6379'],
        ['DEBUG', null],
      ]);
      await services.setVariables('api', changes, context);
      expect(server.changes).toMatchObject([
        {
          template: {
            serviceAccount: 'api@shop.iam.gserviceaccount.com',
            containers: [
              { name: 'proxy', env: [{ name: 'REDIS_HOST', value: '10.0.0.3' }] },
              {
                name: 'api',
                env: [
                  { name: 'REDIS_HOST', value: '10.0.0.3' },
                  { name: 'REDIS_PASSWORD', valueSource: secret },
                  { name: 'REDIS_PORT', value: '6379' },
                ],
              },
            ],
          },
          traffic: [latest],
        },
      ]);
    }));

  it('restart by a new revision with the same settings', () =>
    withServices({}, async (services, context, server) => {
      await services.restart('api', context);
      await services.restart('api', context);
      const [first, second] = server.changes.map(({ template }) => template as { labels: object; containers: object });
      expect(first?.containers).toEqual(service().template.containers);
      expect(first?.labels).not.toEqual(second?.labels);
    }));

  it.each<[string, GoogleProject, string]>([
    [
      'requests go to a fixed revision',
      {
        modern: [
          service({ traffic: [{ type: 'TRAFFIC_TARGET_ALLOCATION_TYPE_REVISION', revision: 'api-1', percent: 100 }] }),
        ],
      },
      'gcloud run services update-traffic api --to-latest --region europe-west1 --project shop',
    ],
    ['no service has this name', { services: [] }, 'no service on Cloud Run is named api'],
    ['the account may not change it', { denied: ['run.services.update'] }, 'roles/run.developer'],
    ['two regions have one', { services: [cloudRun(), cloudRun({ region: 'us-east1' })] }, 'set `cloud.google.region`'],
  ])('stay as they are if %s', (_, project, why) =>
    withServices(project, async (services, context, server) => {
      await expect(services.restart('api', context)).rejects.toThrow(why);
      expect(server.changes).toEqual([]);
    }),
  );

  it('one that is deleted meanwhile is not reported as changed', () =>
    withServices({}, async (services, context) => {
      const { fetch } = globalThis;
      const error = { code: 404, status: 'NOT_FOUND', message: "Resource 'api' was not found" };
      vi.spyOn(globalThis, 'fetch').mockImplementation(async (url, options) =>
        options?.method === 'PATCH' ? Response.json({ error }, { status: 404 }) : fetch(url, options),
      );
      await expect(services.restart('api', context)).rejects.toThrow('no service on Cloud Run is named api');
      vi.restoreAllMocks();
    }));
});
