import type { AppLogFact } from '../../../facts/app.ts';
import type { AppService } from '../../files/app/index.ts';
import type { ProbeContext } from '../context.ts';
import { type ServiceLog, serviceLogs } from '../runtime/index.ts';
import { readAppLog } from './log/index.ts';

/**
 * When no log is configured, reads what the containers of the services have written since their start. Uses the log
 * that says most.
 */
export async function checkContainerLogs(
  services: readonly AppService[],
  secrets: readonly string[],
  redisAddresses: readonly string[],
  context: ProbeContext,
): Promise<void> {
  if (services.length === 0) return;
  const tick = context.clock.tick();
  const logs = await serviceLogs(services, context);
  const all = logs.map((log) => readContainerLog(log, secrets, redisAddresses));
  const cleanContainers = all.flatMap(({ container, events, unknown = [] }) =>
    container?.state === 'running' && unknown.length === 0 && events.every(({ isOver }) => isOver)
      ? container.name
      : [],
  );
  const [most] = all.toSorted((a, b) => relevanceOf(b) - relevanceOf(a));
  if (most !== undefined) context.record('appLog', 'this machine', null, { ...most, cleanContainers }, tick);
}

export function readContainerLog(
  { container, text, times, secrets: own }: ServiceLog,
  secrets: readonly string[],
  redisAddresses: readonly string[],
): AppLogFact {
  const { name, runtime } = container;
  const tail = { text, skippedBytes: 0, skippedLines: null, times };
  return {
    ...readAppLog(`${runtime} logs ${name}`, tail, {
      secrets: [...secrets, ...own],
      redisAddresses,
      from: 'container',
    }),
    container,
  };
}

/** Unresolved failures of Redis come first, and stopped containers count more than running ones. */
const relevanceOf = ({ events, container }: AppLogFact): number =>
  (events.some(({ isRedis, isOver }) => isRedis && !isOver) ? 4 : 0) +
  (container?.state === 'running' ? 0 : 2) +
  (events.length > 0 ? 1 : 0);
