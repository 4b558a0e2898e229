import { asObject } from '../../../../common/values/json.ts';
import { logPart, namespaceLogsPart } from '../../../../facts/diagnosis/not-checked.ts';
import type { NotChecked } from '../../../../facts/index.ts';
import type { FoundLog, LogTail } from '../../files/app/index.ts';
import type { ProbeContext } from '../context.ts';
import { instant, list, number, text } from '../runtime/json.ts';
import type { Api, Json } from './api.ts';
import { ClusterFault } from './fault.ts';
import { addressesOf, isReady, nameOf, namespaceOf, statusOf, whyUnread } from './namespace.ts';
import { containersOf } from './pod-container.ts';

const serverLines = 400;
const appLines = 2000;
const maxBytes = 2 * 1024 * 1024;
/** A container that has run for this long has recovered from its last crash. */
const settledMs = 120_000;

/** Throws ClusterFault. */
async function read(api: Api, pod: Json, container: string, query: Record<string, string>): Promise<string> {
  const path = `/api/v1/namespaces/${encodeURIComponent(namespaceOf(pod))}/pods/${encodeURIComponent(nameOf(pod))}/log`;
  const log = await api.text(`${path}?${new URLSearchParams({ container, limitBytes: String(maxBytes), ...query })}`);
  // The kubelet sends this as if the container had written it.
  return log.startsWith('unable to retrieve container logs') ? '' : log;
}

const unread = (pod: Json, error: ClusterFault): NotChecked => ({
  ...(error.kind === 'forbidden' ? namespaceLogsPart(namespaceOf(pod)) : logPart(nameOf(pod))),
  why: whyUnread(error, 'get', 'pods/log', namespaceOf(pod)),
});

/** The command that shows it. */
export const logName = (pod: Json, container: string, isPrevious = false): string =>
  `kubectl logs ${nameOf(pod)}${containersOf(pod).length > 1 ? ` -c ${container}` : ''}${isPrevious ? ' -p' : ''}`;

/**
 * The end of a server's log. While a container waits to be restarted, that is the log of its last run. Null when it
 * can't be read, which is recorded.
 */
export async function serverLog(
  api: Api,
  pod: Json,
  container: string,
  isPrevious: boolean,
  context: ProbeContext,
): Promise<string | null> {
  try {
    return await read(api, pod, container, { tailLines: String(serverLines), previous: String(isPrevious) });
  } catch (error) {
    if (!(error instanceof ClusterFault)) throw error;
    const { why, ...part } = unread(pod, error);
    context.skip(part, why);
    return null;
  }
}

/** The log of an app's container, and that of its last crash if that still matters. */
export async function appLogs(
  api: Api,
  pod: Json,
  container: string,
  note: (note: NotChecked) => void,
): Promise<FoundLog[]> {
  const status = statusOf(pod, container);
  const { running, terminated } = asObject(status.state);
  const startedAt = instant(asObject(running).startedAt);
  const hasCrashed = asObject(status.lastState).terminated !== undefined;
  const isInit = list(asObject(pod.status).initContainerStatuses).includes(status);
  const isDone = isInit && number(asObject(terminated).exitCode) === 0;
  if (isDone || (startedAt === null && terminated === undefined && !hasCrashed)) return [];
  const isSettled = isReady(pod) && Date.now() - Date.parse(startedAt ?? '') > settledMs;
  const runs = startedAt !== null && hasCrashed && !isSettled ? [false, true] : [false];
  const logs = await Promise.all(
    runs.map(async (isPrevious): Promise<FoundLog[]> => {
      const query = { tailLines: String(appLines), timestamps: 'true', previous: String(isPrevious) };
      try {
        const log = await read(api, pod, container, query);
        if (log === '') return [];
        return [
          {
            file: logName(pod, container, isPrevious),
            from: isReady(pod) && startedAt !== null ? 'pod' : 'failing-pod',
            read: withTimes(log),
            pod: {
              context: api.access.context,
              namespace: namespaceOf(pod),
              name: nameOf(pod),
              container: text(status.name) ?? container,
              addresses: addressesOf(pod),
              startedAt,
            },
          },
        ];
      } catch (error) {
        if (!(error instanceof ClusterFault)) throw error;
        // The node may have removed an earlier run.
        if (!isPrevious) note(unread(pod, error));
        return [];
      }
    }),
  );
  return logs.flat();
}

/** Takes the kubelet's time from the beginning of each line. */
export function withTimes(log: string): LogTail {
  const lines = log.split(/\r\n?|\n/).map((line) => /^(?:(\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-][\d:]+)) )?(.*)/s.exec(line));
  return {
    text: lines.map((line) => line?.[2] ?? '').join('\n'),
    times: lines.map((line) => instant(line?.[1])),
    skippedBytes: 0,
    skippedLines: null,
  };
}
