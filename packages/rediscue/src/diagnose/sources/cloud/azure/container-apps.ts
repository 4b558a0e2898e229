import { randomBytes } from 'node:crypto';
import { CallFailed } from '../call.ts';
import { hasFailed } from '../facts/azure/container-app.ts';
import { at, type Json, list, text } from '../facts/json.ts';
import type { CloudContext, HostedService, HostedServices } from '../provider.ts';
import { variablesFrom } from '../variables.ts';
import { variablesOf } from './apps.ts';
import { type Place, placeOf } from './place.ts';

type Changes = ReadonlyMap<string, string | null>;

export const containerApps: HostedServices = {
  read: async (name, context) => {
    const place = await placeOf(context);
    const app = await appNamed(name, context, place);
    if (app === null) return null;
    const revision = text(app, 'properties', 'latestRevisionName') ?? '';
    const { state, variables } = stateOf(app);
    // The app itself doesn't say that its new revision will never be ready.
    const isStuck =
      state === 'deploying' &&
      revision !== '' &&
      hasFailed((await place.resources.ask(`${text(app, 'id')}/revisions/${revision}`, 'Microsoft.App')) as Json);
    return { name, revision, state: isStuck ? 'failed' : state, variables };
  },

  setVariables: deploy,
  // Restarting a revision keeps its name, and nothing would show afterwards that it was done.
  restart: (name, context) => deploy(name, new Map(), context),
};

/** Starts a new revision with these changes. */
async function deploy(name: string, changes: Changes, context: CloudContext): Promise<void> {
  const place = await placeOf(context);
  const app = await existing(name, context, place);
  const template = at(app, 'properties', 'template') as Json;
  const containers = changed(list(template, 'containers'), changes);
  const traffic = trafficTo(app);
  const properties = {
    // A new name alone is a change, too.
    template: { ...template, revisionSuffix: `r${randomBytes(3).toString('hex')}`, containers },
    ...(traffic && { configuration: { ingress: { traffic } } }),
  };
  await place.resources.ask(text(app, 'id') ?? '', 'Microsoft.App', { method: 'PATCH', body: { properties } });
}

async function appNamed(
  name: string,
  { scope: { group } }: CloudContext,
  { resources, root }: Place,
): Promise<Json | null> {
  const below = group === undefined ? root : `${root}/resourceGroups/${encodeURIComponent(group)}`;
  const all = await resources.all(`${below}/providers/Microsoft.App/containerApps`, 'Microsoft.App');
  const found = all.filter((app) => text(app, 'name')?.toLowerCase() === name.toLowerCase());
  if (found.length > 1)
    throw new CallFailed(`${found.length} Container Apps are called ${name}: set cloud.azure.group in rediscue.yaml`);
  return found[0] ?? null;
}

async function existing(name: string, context: CloudContext, place: Place): Promise<Json> {
  const app = await appNamed(name, context, place);
  if (app === null)
    throw new CallFailed(`there is no Container App ${name}: \`az containerapp list\` shows those that exist`);
  return app;
}

function stateOf(app: Json): Pick<HostedService, 'state' | 'variables'> {
  const [change, status] = [text(app, 'properties', 'provisioningState'), text(app, 'properties', 'runningStatus')];
  const [latest, ready] = [
    text(app, 'properties', 'latestRevisionName'),
    text(app, 'properties', 'latestReadyRevisionName'),
  ];
  const state = (): HostedService['state'] => {
    if (change === 'Failed' || change === 'Canceled') return 'failed';
    if (change === 'InProgress' || status === 'Progressing') return 'deploying';
    if (status === 'Stopped' || status === 'Suspended') return 'stopped';
    if (change !== 'Succeeded') return 'unknown';
    return latest === ready ? 'running' : 'deploying';
  };
  return {
    state: state(),
    variables: variablesFrom(
      variablesOf(app).map(({ name, value, ref }) => [name, ref === null ? (value ?? '') : null]),
    ),
  };
}

/** A variable is changed in each container that has it, and a new one is for the first. */
function changed(containers: readonly Json[], changes: Changes): Json[] {
  const isThere = (name: string) =>
    containers.some((each) => list(each, 'env').some((env) => text(env, 'name') === name));
  return containers.map((container, index) => {
    const env = list(container, 'env').flatMap((each) => {
      const value = changes.get(text(each, 'name') ?? '');
      if (value === undefined) return [each];
      return value === null ? [] : [{ name: text(each, 'name'), value }];
    });
    const added = [...changes].filter(([name, value]) => index === 0 && value !== null && !isThere(name));
    return { ...container, env: [...env, ...added.map(([name, value]) => ({ name, value }))] };
  });
}

/**
 * The traffic rules that send requests to the new revision; null if it gets them anyway. Throws if the user has split
 * the traffic.
 */
function trafficTo(app: Json): Json[] | null {
  if (text(app, 'properties', 'configuration', 'activeRevisionsMode')?.toLowerCase() !== 'multiple') return null;
  const traffic = list(app, 'properties', 'configuration', 'ingress', 'traffic').filter(
    (each) => at(each, 'weight') !== 0,
  );
  if (traffic.length === 0 || traffic.every((each) => at(each, 'latestRevision') === true)) return null;
  if (traffic.length === 1) return [{ latestRevision: true, weight: 100 }];
  throw new CallFailed(
    `the requests of ${text(app, 'name')} are split between revisions: send them to one first, with ` +
      '`az containerapp ingress traffic set --revision-weight latest=100`',
  );
}
