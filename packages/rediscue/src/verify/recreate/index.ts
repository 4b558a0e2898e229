import { servingContainers } from '../../diagnose/causes/live/containers.ts';
import { persists } from '../../diagnose/causes/live/server.ts';
import type { EndpointView } from '../../diagnose/causes/view.ts';
import { CheckFailed } from '../../redis/checks/check.ts';
import type { Endpoint } from '../../redis/target/index.ts';
import type { Stack } from '../../stack/stack.ts';
import { ownStackOf } from '../failover/initiator.ts';
import { runOwnCommand } from '../own-command.ts';
import type { Subject } from '../subject.ts';
import type { UsedRedis } from '../used-redis.ts';
import { seenAt } from '../view.ts';
import { recreateContainer } from './container.ts';
import { restartProcess } from './process.ts';
import { restartStack } from './stack.ts';

/** For a command of the project. */
const commandMs = 300_000;

/**
 * Replaces a server by a new one with the same files. Returns what was done: `The container cache was created again.`
 */
export async function recreate(redis: UsedRedis, endpoint: Endpoint, subject: Subject): Promise<string> {
  const { recreateCommand: command } = subject.settings;
  if (command !== undefined) {
    await runOwnCommand(command, commandMs, subject, redis);
    return `\`${command}\` succeeded.`;
  }
  const stack = ownStackOf(redis, subject);
  if (stack !== null) {
    if (isUnsaved(stack.stack)) throw savesNothing(endpoint.subject);
    return restartStack(stack);
  }
  const at = seenAt(subject, redis, endpoint);
  refuseLoss(at);
  const [container] = servingContainers(at).filter(({ state }) => state === 'running');
  return container === undefined
    ? restartProcess(at, redis, subject)
    : recreateContainer(at, container, { redis, endpoint }, subject);
}

/** As with `stack.cache`. */
const isUnsaved = ({ directives: { appendonly, save } }: Stack): boolean =>
  appendonly === 'no' && (save === '' || save === '""');

const savesNothing = (server: string): CheckFailed =>
  new CheckFailed(
    `${server} saves nothing: it has no save points and no append-only file. A restart would lose all its data.`,
    'Turn on the append-only file: rediscue run enable-persistence. If the data may get lost, set ' +
      '`verify.without.persistence` in rediscue.yaml to your reason.',
  );

/** Redis would start empty, and all data would be lost: that needs no proof. */
function refuseLoss(at: EndpointView): void {
  const isSaving = persists(at);
  if (isSaving === false) throw savesNothing(at.subject);
  if (isSaving === undefined)
    throw new CheckFailed(
      `It isn't known whether ${at.subject} saves its data. A restart could lose all of it.`,
      'Set REDIS_ADMIN_URL to the URL of a user who may run CONFIG GET.',
    );
}
