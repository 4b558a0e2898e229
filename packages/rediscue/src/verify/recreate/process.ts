import { isRediscueError } from '../../common/errors.ts';
import type { EndpointView } from '../../diagnose/causes/view.ts';
import { CheckFailed } from '../../redis/checks/check.ts';
import { restartOf } from '../../run/library/restart-redis.ts';
import type { Operation } from '../../run/operation.ts';
import { openTools } from '../../run/tools.ts';
import type { Subject } from '../subject.ts';
import type { UsedRedis } from '../used-redis.ts';
import { performOperation } from './perform.ts';

/** A server without a container is stopped, and started as it was: by its service, or with the same arguments. */
export async function restartProcess(at: EndpointView, redis: UsedRedis, subject: Subject): Promise<string> {
  await performOperation('restart-redis', await restartOperation(at, redis, subject), redis, subject);
  return `${at.subject} was stopped, and started again from its files.`;
}

async function restartOperation(at: EndpointView, { target }: UsedRedis, subject: Subject): Promise<Operation> {
  const { folder: project, variables: environment, signal } = subject;
  await using tools = openTools({ project, environment, folder: '', target, signal, progress: () => undefined });
  try {
    return await restartOf(at, { project, tools });
  } catch (error) {
    if (!isRediscueError(error) || error.code !== 'run/not-possible') throw error;
    throw new CheckFailed(
      `Verification can't replace this server: ${error.message}.`,
      'Set `verify.recreateCommand` in rediscue.yaml to a command that replaces it by a new one with the same data. ' +
        'If nobody can, give your reason in `verify.without.persistence`.',
      { cause: error },
    );
  }
}
