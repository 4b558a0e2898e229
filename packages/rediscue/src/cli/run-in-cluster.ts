import { errors } from '../common/errors/errors.ts';
import { kubernetesOf } from '../diagnose/sources/probes/kubernetes/request.ts';
import { inCluster } from '../run/diagnose/in-cluster.ts';
import type { Call, Command, Outcome, World } from './command.ts';

/** Runs a command whose connections lead into the cluster of `--context`. Throws `kubernetes/…` and `cli/bad-value`. */
export async function runInCluster(command: Command, call: Call, world: World): Promise<Outcome> {
  const { options } = call;
  const run = () => command.run(call, world);
  const text = (value: unknown) => (typeof value === 'string' ? value : undefined);
  const request = kubernetesOf(
    { context: text(options.context), namespace: text(options.namespace) },
    undefined,
    world,
  );
  if (request === null) return run();
  // Without a target, these would use the stack on this machine.
  if (/^(drill |cli$|logs$)/.test(command.name) && options.target === undefined)
    throw errors.badValue({
      option: '--context',
      value: request.context,
      right: `\`rediscue ${command.name}\` also needs --target: the Redis in that cluster.`,
    });
  const later = ['confirm-within', 'save-plan', 'plan', 'automatic'].find((name) => options[name]);
  if (later !== undefined)
    throw errors.conflictingOptions({
      options: `--${later} and --context`,
      why: "It involves another process, which doesn't reach the cluster.",
    });
  // `top` names clients by their pods, also through a port that the user has forwarded.
  return inCluster({ request, allowsLocal: command.name === 'top' }, world, run);
}
