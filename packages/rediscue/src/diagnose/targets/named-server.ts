import { buildTarget, partsOfTarget } from '../../redis/target/index.ts';
import type { Target } from '../../redis/target/types.ts';
import type { DeclaredTarget, ProjectModel } from '../sources/files/project/declared-target.ts';
import { startSurvey } from '../survey/index.ts';
import { isSame } from './configured.ts';
import { hostsOfServer, isKnownHost } from './found/server-host.ts';
import { serverTarget } from './found/server-target.ts';
import type { TargetRequest } from './request.ts';

/**
 * The project's container that a typed target means, as reports name one that only the survey has found. Without a
 * given password, it has the server's own.
 */
export async function namedServer(
  typed: Target,
  model: ProjectModel | null,
  request: TargetRequest,
  signal: AbortSignal,
): Promise<DeclaredTarget | null> {
  const [at] = typed.fact.addresses;
  const survey = startSurvey(request, signal);
  const server = (await survey.inContainers()).find(
    (each, _, all) => each.fact.isOfProject && hostsOfServer(each, all).includes(at?.host.toLowerCase() ?? ''),
  );
  if (!at || !server || (server.fact.port ?? 6379) !== at.port || typed.fact.kind !== 'server') return null;
  // An app on the host can't use that name.
  const isOfApp = model?.targets.some(
    ({ target, runs, variant }) => runs === 'host' && variant === null && isSame(target, typed),
  );
  if (isOfApp || (await isKnownHost(at.host, signal))) return null;
  const found = await serverTarget(server, await survey.servers(), { model, project: request.project }, signal);
  if (!found?.declared || found.target.fact.path !== null) return null;
  if (typed.credentials.password !== null || typed.credentials.username !== null)
    return { ...found.declared, target: typed };
  const { fact, credentials } = buildTarget({ ...partsOfTarget(typed), password: found.target.credentials.password });
  return { ...found.declared, target: { ...typed, credentials, fact: { ...typed.fact, password: fact.password } } };
}
