import { declaredReplicas } from '../declared/topology.ts';
import type { EndpointView } from '../define.ts';
import { addRestart, containerSteps, restartByDocker } from '../fixes/containers.ts';
import { type Action, change, declaredStart } from '../fixes/index.ts';
import { type Container, containersOf } from '../live/index.ts';

/** The exit codes of a shutdown, of a slow one, and of a power cut. */
const ofShutdown = [0, 137, 143, 255];

/** The app has come back since Redis stopped, as after a reboot. A mere start would last until the next one. */
export function restartPolicyFix(at: EndpointView, container: Container): Action | null {
  const { restartPolicy, exitCode, finishedAt } = container;
  const service = declaredStart(at);
  if (service?.format !== 'compose' || restartPolicy !== 'no' || !ofShutdown.includes(exitCode ?? -1)) return null;
  const cameBack = containersOf(at).some(
    (app) =>
      app.part === 'consumer' &&
      /always|unless-stopped/.test(app.restartPolicy ?? '') &&
      Date.parse(app.startedAt ?? '') > Date.parse(finishedAt ?? ''),
  );
  // Replicas may have newer data, which only the runbook saves first.
  if (!cameBack || declaredReplicas(at.target.project, service).length > 0) return null;
  const lacksIt = (service.restart?.value ?? 'no') === 'no';
  return change(
    `Your app starts again after a reboot, but \`${service.name}\` doesn't. Give it a restart policy, and start it`,
    lacksIt ? (service.restart?.place ?? service.place) : null,
    addRestart(service, 'unless-stopped'),
    // The same container, so that no other change of the file takes effect unseen.
    [restartByDocker(at, container, '')?.steps, containerSteps(at, container).start],
  );
}
