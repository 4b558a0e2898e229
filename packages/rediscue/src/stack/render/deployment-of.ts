import { createHash } from 'node:crypto';
import type { AgentSettings, StackSettings } from '../../config/schema/index.ts';
import { writtenValue } from '../files/directives.ts';
import { refuseOwned, refuseShape } from '../files/refusals.ts';
import { shapeOf } from '../files/shape.ts';
import { profiles } from '../profiles.ts';
import type { AgentDeployment, Deployment } from './deployment.ts';
import { renderErrors } from './errors.ts';
import { defaultImage } from './images.ts';
import { emptyProject, type Project } from './project.ts';
import { refuseDeployment, refuseHarmfulDirectives } from './refusals.ts';

/** Throws `stack/cannot-work` for settings that cannot work together, as `rediscue up` does. */
export function deploymentOf(
  settings: StackSettings,
  project: Project = emptyProject,
  watchedApps: readonly string[] = [],
): Deployment {
  const { deploy = {}, cache = false, directives = {}, profile = 'balanced' } = settings;
  // The address and port of `rediscue up` don't matter here.
  const { host: _, port: __, ...elsewhere } = settings;
  const shape = shapeOf(elsewhere, null);
  refuseShape(shape, elsewhere);
  refuseOwned(settings);
  if (deploy.app?.runsOn === 'vercel' && deploy.cloud === undefined)
    throw renderErrors.cannotRender({
      setting: 'stack.deploy.app.runsOn',
      why: "an app at Vercel can't reach a Redis in your own cluster or Compose network",
      right: 'Set stack.deploy.cloud, for example to { provider: upstash, region: eu-central-1 }.',
    });
  const { topology, primaries, replicas, sentinels, quorum, tls } = shape;
  const deployment: Deployment = {
    name: deploy.name ?? 'redis',
    topology,
    primaries,
    replicas,
    sentinels,
    quorum,
    proxy: deploy.proxy ?? false,
    runner: deploy.app?.runsOn === 'compose' ? 'compose' : 'kubernetes',
    profile: profiles[profile],
    tls,
    cache,
    passwords: { version: 1, previous: [] },
    image: deploy.image ?? defaultImage,
    memoryBytes: sizeOf(deploy.memory ?? '2gb'),
    storageBytes: sizeOf(deploy.storage ?? '10gb'),
    subnet: deploy.subnet ?? subnetOf(deploy.name ?? 'redis'),
    hosts: deploy.hosts ?? ['127.0.0.1'],
    monitoring: deploy.monitoring ?? false,
    agent: deploy.agent === undefined ? null : agentOf(deploy.agent),
    postgres:
      deploy.postgres === undefined
        ? null
        : { database: deploy.postgres.database ?? 'app', keepDays: deploy.postgres.keepDays ?? 7 },
    operators: deploy.operators ?? [],
    applications: deploy.applications ?? [],
    hasAppMetrics: [...(deploy.applications ?? []), ...watchedApps].length > 0,
    alerts: { page: deploy.alerts?.page ?? 'slack', ticket: deploy.alerts?.ticket ?? 'slack' },
    directives: Object.fromEntries(Object.entries(directives).map(([name, value]) => [name, writtenValue(value)])),
    local: { host: settings.host ?? '127.0.0.1', port: settings.port },
    cloud: deploy.cloud ?? null,
    app: deploy.app ?? {},
    project,
  };
  refuseDeployment(deployment);
  refuseHarmfulDirectives(deployment);
  return deployment;
}

const agentOf = ({ image, store, storage = '20gb', archive = false, ...watch }: AgentSettings): AgentDeployment => ({
  ...watch,
  image: image ?? null,
  store: store ?? null,
  storageBytes: sizeOf(storage),
  archive,
});

/** The name decides the subnet, so that different stacks hardly ever share one. */
function subnetOf(name: string): string {
  const [first = 0, second = 0] = createHash('sha256').update(name).digest();
  return `10.${200 + (first % 50)}.${second}.0/24`;
}

const units = { k: 1024, m: 1024 ** 2, g: 1024 ** 3, t: 1024 ** 4 };

/** For servers, Docker and Kubernetes, both `gb` and `Gi` are 1024 ** 3. */
function sizeOf(text: string): number {
  const [, count, unit] = /^(\d+)(k|m|g|t)/i.exec(text) ?? [];
  return Number(count) * units[unit?.toLowerCase() as keyof typeof units];
}
