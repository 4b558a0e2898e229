import { resolve } from 'node:path';
import { detailOf, isRediscueError } from '../../common/errors/errors.ts';
import type { Address } from '../../common/network/address.ts';
import { signalWithin } from '../../common/time/deadline.ts';
import { withAdminOf } from '../../redis/target/admin.ts';
import { isFrom } from '../../redis/target/compose-origin.ts';
import type { Target } from '../../redis/target/index.ts';
import { isSame } from '../../redis/target/same.ts';
import type { DeclaredTarget } from '../sources/files/project/declared-target.ts';
import { readRedisConf } from '../sources/files/redis-conf/index.ts';
import { probeErrors } from '../sources/probes/errors.ts';
import { openAny } from '../sources/probes/open-server.ts';
import { appsOfServer, hasNoPassword, isDefaultUser, serverOfAddress, serverOfConf } from './apps-of-server.ts';
import { whyOtherServer } from './other-server.ts';
import { type ProjectFiles, readProjectFiles } from './project/files.ts';
import type { TargetRequest } from './request.ts';
import { declaredServerOf } from './routes/declared-server.ts';

const answerMs = 1000;

interface ProjectTargets extends Partial<Pick<ProjectFiles, 'opened'>> {
  targets: Target[];
  model: ProjectFiles['model'] | null;
}

interface Lookup {
  typed: Target;
  /** The redis.conf that was typed, if it wasn't an address. */
  confFile: string | null;
  request: TargetRequest;
  /** What the project means if nothing is typed. */
  readDeclared: () => Promise<ProjectTargets>;
}

/**
 * A typed redis.conf or address without a password gets the credentials that the project has for the same server,
 * unless that lets us in without them. A stopped server counts too, because its password may have been an argument.
 */
export async function withProjectLogin(lookup: Lookup, signal: AbortSignal): Promise<Target> {
  const { typed } = lookup;
  const access = typed.credentials.password === null ? await checkAccess(typed, signal) : 'open';
  if (access === 'open') return typed;
  // For a stopped server, only a target of rediscue.yaml says for sure that it is meant, and not a container.
  const hasConfigured = Object.keys(lookup.request.config?.settings.targets ?? {}).length > 0;
  const declared = access === 'away' && !hasConfigured ? [] : await findDeclared(lookup, signal);
  const local = await findLocalApps(lookup, signal);
  const isOfTypedUser = ({ credentials }: Target) =>
    lookup.confFile !== null || [null, credentials.username ?? 'default'].includes(typed.credentials.username);
  const candidates = [...declared, ...(local ?? [])]
    .filter(isOfTypedUser)
    .filter((own) => access !== 'locked' || hasPassword(own));
  // The default user goes first, because a start adds the others. Its password outweighs an app that has none.
  const ofDefault = candidates.filter(({ credentials }) => isDefaultUser(credentials));
  const own = ofDefault.find(hasPassword) ?? ofDefault[0] ?? candidates[0];
  if (own === undefined) return local === null ? typed : { ...typed, fact: { ...typed.fact, isLoginUnknown: true } };
  const { username, password } = own.fact;
  const loggedIn = {
    ...typed,
    credentials: own.credentials,
    sentinelCredentials: typed.sentinelCredentials ?? own.sentinelCredentials,
    fact: { ...typed.fact, username, password },
  };
  return typed.admin === null ? withAdminOf(own, loggedIn) : loggedIn;
}

const hasPassword = ({ credentials }: Target): boolean => Boolean(credentials.password);

async function checkAccess(target: Target, signal: AbortSignal): Promise<'open' | 'locked' | 'silent' | 'away'> {
  // Sentinels may be open although their primary is not.
  if (target.fact.kind === 'sentinel') return 'locked';
  const limit = signalWithin(answerMs, signal);
  try {
    (await openAny(target, limit)).connection.close();
    return 'open';
  } catch (error) {
    if (limit.aborted) return 'silent';
    return isRediscueError(error) && detailOf(error, probeErrors.table.unusable)?.needsCredentials ? 'locked' : 'away';
  }
}

/** The project's targets that have the typed address, or whose container has published it. */
async function findDeclared({ typed, request, readDeclared }: Lookup, signal: AbortSignal): Promise<Target[]> {
  const found = await readDeclared().catch((error: unknown) => {
    // The missing password explains more than a fault in the project's files. The caller sees that time is over.
    if (isRediscueError(error) || signal.aborted) return null;
    throw error;
  });
  if (found === null) return [];
  // A password that is meant for TLS is never sent without it.
  const suitable = found.targets.filter(
    (own) => hasPassword(own) && !own.isOfStoppedStack && own.fact.tls === typed.fact.tls,
  );
  return keepWhere(suitable, async (own) =>
    namesSameServer(own, typed)
      ? (await whyOtherServer(own, found.model, request, signal)) === null
      : isPublishedAt(typed, own, found, request.project),
  );
}

/** The project's apps of a process on this machine, by any of its addresses. Null if the server isn't one. */
async function findLocalApps({ typed, confFile, request }: Lookup, signal: AbortSignal): Promise<Target[] | null> {
  const conf = confFile === null ? null : await readRedisConf(resolve(request.project, confFile));
  const server = conf === null ? serverOfAddress(typed.fact) : serverOfConf(conf);
  if (server === null) return null;
  const { model } = await readProjectFiles(request, null, signal);
  // An address doesn't show that a container has it, nor that the server also speaks TLS.
  const isMeant = (app: DeclaredTarget) =>
    conf !== null || (app.server?.runs !== 'container' && app.target.fact.tls === typed.fact.tls);
  const apps = appsOfServer(model, server).filter(
    (app) => isMeant(app) && (hasPassword(app.target) || hasNoPassword(app)),
  );
  return keepWhere(
    apps.map(({ target }) => target),
    async (own) => (await whyOtherServer(own, model, request, signal)) === null,
  );
}

async function keepWhere(targets: Target[], isKept: (target: Target) => Promise<boolean>): Promise<Target[]> {
  const answers = await Promise.all(targets.map(isKept));
  return targets.filter((_, index) => answers[index]);
}

/** Other loopback addresses, such as 127.0.0.2, may have servers of their own. */
const hostOf = ({ host }: Address): string => host.toLowerCase().replace(/^localhost$/, '127.0.0.1');

/** A typed node of the project's cluster counts too. */
function namesSameServer(own: Target, typed: Target): boolean {
  const [at] = typed.fact.addresses;
  if (typed.fact.kind === 'server' && at !== undefined && ['server', 'cluster'].includes(own.fact.kind))
    return own.fact.addresses.some((each) => each.port === at.port && hostOf(each) === hostOf(at));
  // The password would go to each typed address.
  const isKnown = (one: Address) => own.fact.addresses.some((each) => each.port === one.port && each.host === one.host);
  return isSame(own, typed) && typed.fact.addresses.every(isKnown);
}

/** The engine says that the container of the project's target has the typed port of this machine. */
async function isPublishedAt(typed: Target, own: Target, found: ProjectTargets, folder: string): Promise<boolean> {
  const [at] = typed.fact.addresses;
  const declared = found.model?.targets.find(({ target }) => target === own);
  const project = declaredServerOf(declared ?? null, found.model, folder)?.project;
  const server = declared?.server;
  if (typed.fact.kind !== 'server' || !at || hostOf(at) !== '127.0.0.1' || !server || !project) return false;
  const inner = own.fact.addresses[0]?.port;
  const isPublished = server.ports.some(
    ({ outside, inside, address }) =>
      outside === at.port && inside === inner && /^(0\.0\.0\.0|127\.0\.0\.1|)$/.test(address ?? ''),
  );
  const engines = isPublished ? ((await found.opened?.engines)?.engines ?? []) : [];
  return engines
    .flatMap(({ address, listed }) => (address.socketPath === undefined ? [] : listed))
    .some(
      ({ state, service, call, hostPorts }) =>
        state === 'running' &&
        service === server.name &&
        hostPorts.includes(at.port) &&
        call &&
        isFrom(call.origin, project),
    );
}
