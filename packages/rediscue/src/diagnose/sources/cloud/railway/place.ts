import { type Json, text } from '../facts/json.ts';
import type { CloudContext } from '../provider.ts';
import { ask, nextOf, nodesOf } from './api.ts';
import type { Login } from './login.ts';

interface NamedResource {
  id: string;
  name: string;
}

interface Environment extends NamedResource {
  createdAt: string | null;
}

/** The environment of a project that is asked about. */
export interface Place {
  project: NamedResource;
  environment: Environment;
  /** Others of the project. */
  others: readonly Environment[];
  /** The client's commands need no `--project`: the folder or the token says it. */
  isLinked: boolean;
}

const maxPages = 10;

const projectQuery = `query Project($id: String!) {
  project(id: $id) {
    id name primaryEnvironmentId
    environments(first: 500) { edges { node { id name createdAt canAccess } } }
  }
}`;
const projectsQuery = `query Projects($after: String) {
  projects(first: 500, after: $after) { edges { node { id name } } pageInfo { hasNextPage endCursor } }
}`;
const tokenQuery = 'query ProjectToken { projectToken { projectId environmentId } }';

/**
 * The project and environment that rediscue.yaml, the token, the client's variables or `railway link` name, in the
 * client's order. Throws an Error whose message says what to do.
 */
export async function placeOf(login: Login, { scope, environment, signal }: CloudContext): Promise<Place> {
  const { linked } = login;
  const token = login.isOfEnvironment ? (await ask(login, tokenQuery, {}, signal)).projectToken : null;
  const named = text(token, 'projectId') ?? scope.project ?? environment.RAILWAY_PROJECT_ID ?? linked?.project;
  if (!named) throw new Error('no project is linked to this folder: run `railway link`');
  const id = isId(named) ? named : await idOf(named, login, signal);
  const { project } = await ask(login, projectQuery, { id }, signal);
  const all = nodesOf(project, 'environments').filter(({ canAccess }) => canAccess !== false);
  const ofLink = linked?.project === id ? linked.environment : null;
  const wanted =
    text(token, 'environmentId') ??
    scope.environment ??
    (environment.RAILWAY_ENVIRONMENT_ID || ofLink || text(project, 'primaryEnvironmentId'));
  const own = all.find((each) => each.id === wanted) ?? all.find((each) => each.name === wanted);
  const name = text(project, 'name') ?? id;
  if (own === undefined)
    throw new Error(
      `${name} has no environment ${wanted ?? 'that you may see'}: ` +
        `it has ${all.map((each) => each.name).join(', ') || 'none'}`,
    );
  const isSaidByClient = token !== null || Boolean(environment.RAILWAY_PROJECT_ID) || linked?.project === id;
  return {
    project: { id, name },
    environment: toEnvironment(own),
    others: all.filter((each) => each !== own).map(toEnvironment),
    isLinked: isSaidByClient,
  };
}

const isId = (text: string): boolean => /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i.test(text);

const toNamed = (node: Json): NamedResource => ({ id: text(node, 'id') ?? '', name: text(node, 'name') ?? '' });

const toEnvironment = (node: Json): Environment => ({ ...toNamed(node), createdAt: text(node, 'createdAt') });

async function idOf(name: string, login: Login, signal: AbortSignal): Promise<string> {
  let after: string | null = null;
  for (let page = 0; page < maxPages; page += 1) {
    const data: Json = await ask(login, projectsQuery, { after }, signal);
    const found = nodesOf(data, 'projects').find((each) => each.name === name);
    if (found) return toNamed(found).id;
    after = nextOf(data, 'projects');
    if (after === null) break;
  }
  throw new Error(`you have no Railway project ${name}: see \`railway list\``);
}
