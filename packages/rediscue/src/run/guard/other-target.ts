import { unattendedContext } from '../../common/context.ts';
import { isRediscueError } from '../../common/errors.ts';
import { endpointsOf } from '../../diagnose/probes/open-server.ts';
import { targetsOf } from '../../diagnose/targets.ts';
import type { Target } from '../../redis/target/index.ts';
import { requestOf } from '../diagnose/request.ts';
import { answers } from '../operations/processes/answers.ts';
import { openTools, type Tools } from '../tools.ts';

/**
 * Tools for a server that another target of the project names, such as REDIS_REPLICA_URL: it gets the credentials of
 * that target. Null if the run's own target leads to it, or no target names it.
 */
export async function ofOtherTarget(server: string, tools: Tools): Promise<(Tools & AsyncDisposable) | null> {
  const { project, folder, environment, signal, progress } = tools;
  const namesIt = (target: Target) => endpointsOf(target).some(({ subject }) => subject === server);
  try {
    if (await answers(server, tools)) return null;
    const request = await requestOf({ targets: [] }, unattendedContext({ folder: project, environment, signal }));
    const target = (await targetsOf(request, null, signal)).targets.find(namesIt);
    return target === undefined ? null : openTools({ project, folder, environment, signal, progress, target });
  } catch (error) {
    if (signal.aborted || !isRediscueError(error)) throw error;
    return null;
  }
}
