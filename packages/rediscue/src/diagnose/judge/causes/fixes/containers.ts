import { hasOwnLines } from '../declared/server.ts';
import type { EndpointView, FilePlace, ProgramView } from '../define.ts';
import { type Container, engine } from '../live/containers.ts';
import { keepingData } from './keep-data.ts';
import {
  type Action,
  change,
  composeUp,
  declaredStart,
  type ExactChange,
  fix,
  kubectlStep,
  run,
  type Step,
  words,
} from './steps.ts';

/** The operations on a container, as commands for the tool that runs it. */
interface ContainerSteps {
  logs: Extract<Step, { do: 'run' }>;
  state: Step;
  /** Starts it again, or replaces its pod. */
  start: Step;
  exec: (...argv: string[]) => Step;
  limitMemory: (mebibytes: number) => Step;
}

export function containerSteps(at: EndpointView, { name, pod, restartCount, state }: Container): ContainerSteps {
  if (pod === null) {
    const program = engine(at);
    return {
      logs: run(program, 'logs', '--tail', '50', name),
      state: run(program, 'inspect', '--format', '{{.State.Status}} {{.RestartCount}}', name),
      start: run(program, 'start', name),
      exec: (...argv) => run(program, 'exec', name, ...argv),
      // Without --memory-swap, the engine refuses a limit above the old total of memory and swap.
      limitMemory: (mebibytes) =>
        run(program, 'update', '--memory', `${mebibytes}m`, '--memory-swap', `${mebibytes}m`, name),
    };
  }
  // Until the next start, the present log is that of the last run.
  const lastRun = restartCount > 0 && state === 'running' ? ['--previous'] : [];
  const of = pod.workload && `${pod.workload.kind.toLowerCase()}/${pod.workload.name}`;
  return {
    logs: kubectlStep(pod, ...words`logs ${pod.pod} -c ${pod.container} --tail=50 ${lastRun}`),
    state: kubectlStep(pod, 'describe', 'pod', pod.pod),
    start: of === null ? kubectlStep(pod, 'delete', 'pod', pod.pod) : kubectlStep(pod, 'rollout', 'restart', of),
    exec: (...argv) => kubectlStep(pod, 'exec', pod.pod, '-c', pod.container, '--', ...argv),
    limitMemory: (mebibytes) =>
      kubectlStep(
        pod,
        ...words`set resources ${of ?? `pod/${pod.pod}`} -c ${pod.container} --limits=memory=${mebibytes}Mi`,
      ),
  };
}

/**
 * Changes a line of the file that starts the container, and recreates the container. Null where no file of the
 * project does.
 */
export function changeStart(
  at: EndpointView,
  title: string,
  placeIn: (start: ProgramView) => FilePlace | undefined,
  exact?: ExactChange,
): Action | null {
  const start = declaredStart(at);
  if (start === null || start.runs === 'host') return null;
  const place = placeIn(start) ?? start.place;
  return keepingData(
    at,
    'new container',
    change(title, place, exact, start.format === 'compose' && composeUp(start, engine(at))),
  );
}

/** Sets a restart policy. Docker only: Podman has the option only since 5.1, and a pod restarts anyway. */
export const restartByDocker = (at: EndpointView, { name, pod }: Container, title: string): Action | null =>
  engine(at) === 'docker' && pod === null
    ? fix(title, run('docker', 'update', '--restart', 'unless-stopped', name), {
        verify: run('docker', 'inspect', '--format', '{{.HostConfig.RestartPolicy.Name}}', name),
      })
    : null;

/** Gives a compose service without a restart policy one, below the line of its name. */
export const addRestart = (service: ProgramView, policy: string): ExactChange | null =>
  service.restart === null && !service.isInherited && (service.image === null || hasOwnLines(service))
    ? { insertBelow: `  restart: ${policy}` }
    : null;
