import { CallFailed } from '../call.ts';
import type { CloudContext, HostedService, HostedServices } from '../provider.ts';
import { change } from './api.ts';
import { readEnvironment, readValues, type Service, type Values } from './environment.ts';
import { type Login, logIn } from './login.ts';
import { type Place, placeOf } from './place.ts';
import { rolloutOf } from './states.ts';

interface RailwayService {
  login: Login;
  place: Place;
  service: Service;
  sealed: readonly string[];
}

/** A cache: waiting for a deployment polls often, and an account's rate limit is low. */
const places = new WeakMap<CloudContext['environment'], Map<string, Place>>();

async function placeIn(login: Login, context: CloudContext): Promise<Place> {
  const known = places.getOrInsert(context.environment, new Map<string, Place>());
  const key = JSON.stringify([context.scope, context.folder]);
  const place = known.get(key) ?? (await placeOf(login, context));
  known.set(key, place);
  return place;
}

async function find(name: string, context: CloudContext): Promise<RailwayService | null> {
  try {
    const login = await logIn(context);
    const place = await placeIn(login, context);
    const { services, variables, isWhole } = await readEnvironment(login, place, context.signal);
    const service = services.find((each) => each.name === name);
    if (!isWhole) throw new CallFailed(`${place.environment.name} has too many services or variables to read them all`);
    if (service === undefined) return null;
    const sealed = variables.filter((each) => each.isSealed && each.service === service.id).map((each) => each.name);
    return { login, place, service, sealed };
  } catch (error) {
    throw error instanceof CallFailed ? error : new CallFailed(error instanceof Error ? error.message : String(error));
  }
}

async function existing(name: string, context: CloudContext): Promise<RailwayService> {
  const found = await find(name, context);
  if (found === null) throw new CallFailed(`there is no service ${name}: see \`railway service list\``);
  return found;
}

const states = { done: 'running', 'rolling-out': 'deploying', failed: 'failed', unknown: 'unknown' } as const;

const upsert =
  'mutation SetVariables($input: VariableCollectionUpsertInput!) { variableCollectionUpsert(input: $input) }';
const remove = `mutation DeleteVariable($input: VariableDeleteInput!) { variableDelete(input: $input) }`;
const redeploy = `mutation Redeploy($id: String!) { deploymentRedeploy(id: $id) { id } }`;

export const services: HostedServices = {
  read: async (name, context): Promise<HostedService | null> => {
    const found = await find(name, context);
    if (found === null) return null;
    const { login, place, service, sealed } = found;
    const { written } = await readValues(login, place, service.id, context.signal);
    return {
      name,
      revision: service.latest?.id ?? '',
      state: service.latest === null ? 'stopped' : states[rolloutOf(service)],
      variables: withSealed(written, sealed),
      ...(service.volumes.length === 0 && service.image !== null && { keepsData: false }),
    };
  },
  setVariables: async (name, changes, context) => {
    const { login, place, service } = await existing(name, context);
    const where = { projectId: place.project.id, environmentId: place.environment.id, serviceId: service.id };
    const removed = [...changes].flatMap(([key, value]) => (value === null ? [key] : []));
    for (const key of removed) await change(login, remove, { input: { ...where, name: key } }, context.signal);
    const variables = Object.fromEntries([...changes].filter(([, value]) => value !== null));
    // It also starts a deployment.
    if (removed.length < changes.size)
      return void (await change(login, upsert, { input: { ...where, variables } }, context.signal));
    const now = await existing(name, context);
    if (now.service.latest?.id === service.latest?.id) await deployAgain(now, context);
  },
  // The client's own `restart` keeps the deployment, and nothing would show afterwards that it was done.
  restart: async (name, context) => deployAgain(await existing(name, context), context),
};

const withSealed = (written: Values, sealed: readonly string[]): Map<string, string | null> =>
  new Map<string, string | null>([...written, ...sealed.map((name) => [name, null] as const)]);

async function deployAgain({ login, service }: RailwayService, { signal }: CloudContext): Promise<void> {
  const deployment = service.active.find(({ status }) => status === 'SUCCESS') ?? service.latest;
  if (!deployment?.canRedeploy)
    throw new CallFailed(
      deployment === null
        ? `${service.name} was never deployed: run \`railway up\``
        : `${service.name} can't be deployed again while it is ${deployment?.status}: wait until that is over`,
    );
  await change(login, redeploy, { id: deployment.id }, signal);
}
