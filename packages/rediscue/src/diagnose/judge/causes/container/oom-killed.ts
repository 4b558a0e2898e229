import { bytes, mebibyte } from '../../../../common/bytes.ts';
import { optionsVariable } from '../../../../common/server-images.ts';
import { isKnown, optionsPlace, optionsText } from '../declared/server.ts';
import { defineCause, type EndpointView, failedStart } from '../define.ts';
import { containers, exampleContainer, unconnected } from '../example-parts.ts';
import {
  type Action,
  administer,
  changeStart,
  containerSteps,
  declaredStart,
  fix,
  losingData,
} from '../fixes/index.ts';
import { replacesRunning } from '../fixes/new-container.ts';
import { ago, answersRedis, engine, secondsSince, servingContainers, wasKilledForMemory } from '../live/index.ts';

const dead = unconnected('refused', ['127.0.0.1']);
const limit = 64 * 1024 * 1024;

/** Without `maxmemory`, Redis outgrows a higher limit too. */
function lacksLimit(at: EndpointView): boolean {
  const service = declaredStart(at);
  return service?.format === 'compose' && isKnown(service) && service.setting('maxmemory') === undefined;
}

/** Its policy says that any key may go. Half of the limit leaves room for buffers and a snapshot. */
function limitCache(at: EndpointView, limitMiB: number): Action | null {
  const service = declaredStart(at);
  const policy = service?.setting('maxmemory-policy');
  if (!service || !lacksLimit(at) || !policy?.startsWith('allkeys-')) return null;
  const size = `${Math.floor(limitMiB / 2)}mb`;
  const title =
    `${policy} evicts nothing without \`maxmemory\`. ` +
    `Add \`--maxmemory ${size}\` to ${optionsText(service)} of \`${service.name}\``;
  const action = changeStart(at, title, optionsPlace);
  if (action === null) return null;
  // A running server has to fit first: a new container is refused if it evicts keys, and a save needs room.
  const isUp = action.steps.some((step) => replacesRunning(step, at));
  const steps = isUp ? action.steps.toSpliced(-1, 0, administer(at, 'CONFIG', 'SET', 'maxmemory', size)) : action.steps;
  return losingData({ ...action, steps }, "Redis then deletes the keys that don't fit");
}

export default defineCause({
  code: 'container/oom-killed',
  title: 'The container ran out of memory',
  meaning:
    "The server used more memory than its container may use, so the kernel killed it. The server's own log does " +
    'not show this. It will happen again.',
  detection:
    "The container engine marks the container as OOMKilled, or the kernel's log names it. Or its exit code is " +
    '137, it has a memory limit, and the log shows a kill. The OOMKilled mark alone is not reliable.',
  advice:
    'Raise the limit, or set `maxmemory` to at most 75 % of it. Redis needs the rest for buffers, fragmentation ' +
    'and snapshots.',
  source: 'Measured with Podman 4.3: OOMKilled stays false after a kill on control groups version 1',
  needs: ['containers'],
  explains: [
    ...failedStart,
    'container/no-restart-policy',
    'container/memory-limit-below-maxmemory',
    'memory/no-limit',
    'process/crashed',
  ],
  detect: (at) => {
    const container = servingContainers(at).find((each) => wasKilledForMemory(at, each));
    if (!container) return null;
    // The container came back and has been running for a long time, so this is over.
    if (answersRedis(at) && (secondsSince(at, container.startedAt) ?? 0) > 600) return null;
    const steps = containerSteps(at, container);
    const limitMiB = container.memoryLimitBytes === null ? null : container.memoryLimitBytes / mebibyte;
    const wanted = limitMiB === null ? null : Math.ceil(limitMiB * 2);
    const maxmemoryMiB = limitMiB === null ? null : Math.floor(limitMiB * 0.75);
    const again = container.pod === null && !answersRedis(at) ? [steps.start] : [];
    // Podman can change the limit of a running container only.
    const raise = wanted === null ? [] : [steps.limitMemory(wanted)];
    const now = engine(at) === 'podman' ? [...again, ...raise] : [...raise, ...again];
    const options = optionsVariable(container.image, container.command) ?? 'its command';
    const ownLimit =
      wanted && lacksLimit(at) ? `, and add \`--maxmemory ${Math.floor(wanted * 0.75)}mb\` to ${options}` : '';
    const lasting =
      wanted === null
        ? null
        : changeStart(
            at,
            `Raise its memory limit to ${wanted} MiB${ownLimit}`,
            ({ memoryLimitBytes }) => memoryLimitBytes?.place,
          );
    const reason =
      container.memoryLimitBytes === null
        ? 'although it has no limit of its own'
        : `because it used more than its limit of ${bytes(container.memoryLimitBytes)}`;
    return {
      severity: answersRedis(at) && 'error',
      summary:
        `The container ${container.name} (${at.subject}) ran out of memory. The kernel killed it ` +
        `${ago(at, container.finishedAt)}, ${reason}.`,
      evidence: ['containers', 'log', 'connect'],
      remedies: [
        limitMiB !== null && limitCache(at, limitMiB),
        lasting,
        wanted !== null &&
          fix(
            `Start it with a memory limit of ${wanted} MiB. Change the limit where the container is configured, too`,
            now,
          ),
        fix(
          maxmemoryMiB === null
            ? 'If the data fits, set `maxmemory` to 75 % of what the container may use'
            : `If the data fits, set \`maxmemory ${maxmemoryMiB}mb\` in the Redis configuration`,
        ),
      ],
    };
  },
  examples: {
    bad: [
      {
        name: 'the container engine marks it as OOMKilled',
        facts: {
          endpoints: {
            '127.0.0.1:6379': {
              ...dead,
              containers: containers(
                exampleContainer({
                  state: 'exited',
                  exitCode: 137,
                  oomKilled: true,
                  memoryLimitBytes: limit,
                  finishedAt: '2026-11-20T09:59:00.000Z',
                  pid: null,
                }),
              ),
            },
          },
        },
      },
      {
        name: "no mark, but the kernel's log shows it",
        facts: {
          endpoints: {
            '127.0.0.1:6379': {
              ...dead,
              containers: containers(
                exampleContainer({
                  state: 'exited',
                  exitCode: 137,
                  kernelOomKill: true,
                  memoryLimitBytes: limit,
                  pid: null,
                }),
              ),
            },
          },
        },
      },
      {
        name: 'the container has no limit of its own',
        facts: {
          endpoints: {
            '127.0.0.1:6379': {
              ...dead,
              containers: containers(exampleContainer({ state: 'exited', exitCode: 137, oomKilled: true, pid: null })),
            },
          },
        },
        says: 'no limit',
      },
    ],
    good: [
      {
        name: '`docker kill`: exit code 137, but no sign of a memory problem',
        facts: {
          endpoints: {
            '127.0.0.1:6379': {
              ...dead,
              containers: containers(
                exampleContainer({
                  state: 'exited',
                  exitCode: 137,
                  memoryLimitBytes: limit,
                  kernelOomKill: false,
                  pid: null,
                }),
              ),
            },
          },
        },
      },
      {
        name: 'the container is running',
        facts: { endpoints: { '127.0.0.1:6379': { containers: containers(exampleContainer()) } } },
      },
    ],
  },
});
