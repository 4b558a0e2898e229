import { CallFailed } from '../call.ts';
import { type Json, last, list, text } from '../facts/json.ts';
import { rolloutOf } from '../facts/rollout.ts';
import type { CloudContext, HostedService, HostedServices, Listener } from '../provider.ts';
import { variablesFrom } from '../variables.ts';
import { Client } from './client.ts';
import { clustersOf } from './ecs.ts';
import { faultOf } from './errors.ts';
import { Inquiry } from './inquiry.ts';
import { logIn, NoLogin, refusedLogin, regionsOf } from './login.ts';

/** Fields of a task definition that ECS fills in, and doesn't take back. */
const filledIn = new Set([
  'taskDefinitionArn',
  'revision',
  'status',
  'requiresAttributes',
  'compatibilities',
  'registeredAt',
  'registeredBy',
  'deregisteredAt',
]);

/** Services of ECS, as `api` or `cluster/api`. */
export const ecs: HostedServices = {
  read: (name, context) =>
    using(context, async (inquiry) => {
      const found = await find(inquiry, name);
      return found && serviceOf(found.service, await definitionOf(inquiry.client, found.service));
    }),
  setVariables: (name, changes, context) =>
    using(context, async (inquiry) => {
      const { cluster, service } = await existing(inquiry, name);
      const { taskDefinition, tags } = await definitionOf(inquiry.client, service);
      const input = Object.fromEntries(Object.entries(taskDefinition as Json).filter(([key]) => !filledIn.has(key)));
      const changed = withVariables(list(input, 'containerDefinitions'), changes);
      // AWS sets these itself, and refuses them.
      const own = list({ tags }, 'tags').filter((each) => !text(each, 'key')?.startsWith('aws:'));
      const registered = await inquiry.client.json(
        'ecs',
        'RegisterTaskDefinition',
        { ...input, containerDefinitions: changed, ...(own.length > 0 ? { tags: own } : {}) },
        { changes: true },
      );
      const made = text(registered, 'taskDefinition', 'taskDefinitionArn');
      if (made === null) throw new CallFailed('ECS does not say which task definition it made');
      await update(inquiry.client, cluster, service, { taskDefinition: made });
    }),
  restart: (name, context) =>
    using(context, async (inquiry) => {
      const { cluster, service } = await existing(inquiry, name);
      await update(inquiry.client, cluster, service, { forceNewDeployment: true });
    }),
};

const update = (client: Client, cluster: string, service: Json, change: Json): Promise<Json> =>
  client.json('ecs', 'UpdateService', { cluster, service: text(service, 'serviceName'), ...change }, { changes: true });

/** With the login of this machine. Throws CallFailed, whose message says what to do. */
async function using<T>(context: CloudContext, work: (inquiry: Inquiry) => Promise<T>): Promise<T> {
  const login = await logIn(context).catch((error: unknown) => {
    throw error instanceof NoLogin ? new CallFailed(error.message) : error;
  });
  // Addresses may be in other regions than the service.
  const region = regionsOf({ ...context, hosts: [] }, login.profile)[0] ?? regionsOf(context, login.profile)[0];
  if (region === undefined) throw new CallFailed('no region is set: run `aws configure set region`, or set AWS_REGION');
  const listener: Listener = {
    report: () => undefined,
    miss: (what, why) => {
      throw new CallFailed(`${what}: ${why}`);
    },
  };
  const client = new Client(region, login, context.environment, context.signal);
  try {
    return await work(new Inquiry(client, login, listener, context.scope.profile));
  } catch (error) {
    const { is, code, message, why } = faultOf(error);
    const { status, answer, isUnclear } = error as CallFailed;
    const says = is === 'login' ? `AWS: ${refusedLogin(code, login)}` : why;
    const said = is === 'other' && message !== '' ? `${code}: ${message}` : says;
    throw Object.assign(new CallFailed(said, status, answer), { isUnclear });
  }
}

interface EcsService {
  cluster: string;
  service: Json;
}

async function find(inquiry: Inquiry, name: string): Promise<EcsService | null> {
  const [service = '', cluster] = name.split('/').toReversed();
  const clusters = cluster === undefined ? await clustersOf(inquiry) : [cluster];
  const found: EcsService[] = [];
  for (const each of clusters) {
    const answer = await inquiry.client
      .json('ecs', 'DescribeServices', { cluster: each, services: [service] })
      .catch((error: unknown) => {
        if (faultOf(error).is === 'not-found') return {};
        throw error;
      });
    for (const one of list(answer, 'services'))
      if (text(one, 'status') !== 'INACTIVE') found.push({ cluster: each, service: one });
  }
  if (found.length > 1)
    throw new CallFailed(
      `several clusters have a service ${service}: write ` +
        `${found.map((each) => `${last(each.cluster)}/${service}`).join(' or ')}`,
    );
  return found[0] ?? null;
}

async function existing(inquiry: Inquiry, name: string): Promise<EcsService> {
  const found = await find(inquiry, name);
  if (found === null) throw new CallFailed(`no service of ECS in ${inquiry.client.region} is called ${name}`);
  return found;
}

const definitionOf = (client: Client, service: Json): Promise<Json> =>
  client.json('ecs', 'DescribeTaskDefinition', {
    taskDefinition: text(service, 'taskDefinition'),
    include: ['TAGS'],
  });

function serviceOf(service: Json, definition: Json): HostedService {
  const containers = list(definition, 'taskDefinition', 'containerDefinitions');
  const plain = containers.flatMap((each) => list(each, 'environment'));
  const stored = containers.flatMap((each) => list(each, 'secrets'));
  const deployments = list(service, 'deployments');
  const primary = deployments.find((each) => text(each, 'status') === 'PRIMARY');
  return {
    name: text(service, 'serviceName') ?? '',
    // A restart keeps the task definition.
    revision: `${last(text(service, 'taskDefinition'))} ${text(primary, 'id') ?? ''}`.trim(),
    state: stateOf(service, primary),
    variables: variablesFrom([
      ...plain.map((each) => [text(each, 'name') ?? '', `${each.value ?? ''}`] as const),
      ...stored.map((each) => [text(each, 'name') ?? '', null] as const),
    ]),
  };
}

function stateOf(service: Json, primary: Json | undefined): HostedService['state'] {
  if (service.desiredCount === 0) return 'stopped';
  const rollout = rolloutOf(text(primary, 'rolloutState'));
  if (rollout === 'failed') return 'failed';
  if (rollout === 'rolling-out') return 'deploying';
  return rollout === 'done' && service.runningCount === service.desiredCount ? 'running' : 'unknown';
}

/** A variable is changed in each container that has it. A new one is for the first container that has to run. */
function withVariables(containers: readonly Json[], changes: ReadonlyMap<string, string | null>): Json[] {
  const has = (container: Json, key: string, name: string) => list(container, key).some((each) => each.name === name);
  const stored = changes.keys().find((name) => containers.some((each) => has(each, 'secrets', name)));
  if (stored !== undefined)
    throw new CallFailed(`${stored} comes from a secret: write the new value there, and restart the service`);
  const first = containers.find((each) => each.essential !== false);
  return containers.map((container) => {
    const kept = list(container, 'environment').filter((each) => !changes.has(text(each, 'name') ?? ''));
    const set = [...changes].flatMap(([name, value]) => {
      const isNew = !containers.some((each) => has(each, 'environment', name));
      return value !== null && (has(container, 'environment', name) || (isNew && container === first))
        ? [{ name, value }]
        : [];
    });
    return { ...container, environment: [...kept, ...set] };
  });
}
