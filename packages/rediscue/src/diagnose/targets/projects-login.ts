import { resolve } from 'node:path';
import { signalWithin } from '../../common/time/deadline.ts';
import { withAdminOf } from '../../redis/target/admin.ts';
import type { Target } from '../../redis/target/index.ts';
import type { DeclaredTarget } from '../sources/files/project/declared-target.ts';
import { readRedisConf } from '../sources/files/redis-conf/index.ts';
import { openAny } from '../sources/probes/open-server.ts';
import { appsOfServer, hasNoPassword, isDefaultUser, serverOfAddress, serverOfConf } from './apps-of-server.ts';
import { readProjectFiles } from './project/files.ts';
import type { TargetRequest } from './request.ts';

const answerMs = 1000;

/**
 * A server may get its password as an argument. So a typed redis.conf or address without one gets the credentials that
 * the project has for that server, unless it lets us in without them.
 */
export async function withProjectsLogin(
  target: Target,
  confFile: string | null,
  request: TargetRequest,
  signal: AbortSignal,
): Promise<Target> {
  if (target.credentials.password !== null) return target;
  const server =
    confFile === null
      ? serverOfAddress(target.fact)
      : serverOfConf(await readRedisConf(resolve(request.project, confFile)));
  if (server === null || (await isOpen(target, signal))) return target;
  const { model } = await readProjectFiles(request, null, signal);
  // An address doesn't show that a container has it. A password that is meant for TLS is never sent without it.
  const isMeant = (app: DeclaredTarget) =>
    confFile !== null || (app.server?.runs !== 'container' && app.target.fact.tls === target.fact.tls);
  const apps = appsOfServer(model, server)
    .filter(isMeant)
    .filter((each) => each.target.credentials.password || hasNoPassword(each));
  // The default user goes first, because the start adds the others. Its password outweighs an app that has none.
  const ofDefault = apps.filter(({ target }) => isDefaultUser(target.credentials));
  const app = (ofDefault.find((each) => !hasNoPassword(each)) ?? ofDefault[0] ?? apps[0])?.target;
  if (app === undefined) return { ...target, fact: { ...target.fact, isLoginUnknown: true } };
  const { username, password } = app.fact;
  const own = { ...target, credentials: app.credentials, fact: { ...target.fact, username, password } };
  return target.admin === null ? withAdminOf(app, own) : own;
}

const isOpen = (target: Target, signal: AbortSignal): Promise<boolean> =>
  openAny(target, signalWithin(answerMs, signal)).then(
    ({ connection }) => {
      connection.close();
      return true;
    },
    () => false,
  );
