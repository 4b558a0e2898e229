import { errors } from '../common/errors.ts';
import { quoted } from '../common/quoted.ts';
import { kubernetesOf } from '../diagnose/cluster-request.ts';
import type { ClusterRequest } from '../diagnose/probes/kubernetes/cluster.ts';
import { inCluster } from '../run/diagnose/in-cluster.ts';
import type { Call, Command, Outcome, World } from './command.ts';
import { withFlags } from './next-steps.ts';

/** Runs a command whose connections lead into the cluster of `--context`. Throws `kubernetes/…` and `cli/bad-value`. */
export async function withContext(
  command: Command,
  { options }: Call,
  world: World,
  run: () => Promise<Outcome>,
): Promise<Outcome> {
  const text = (value: unknown) => (typeof value === 'string' ? value : undefined);
  const request = kubernetesOf(
    { context: text(options.context), namespace: text(options.namespace) },
    undefined,
    world,
  );
  if (request === null) return run();
  // Without a target, a drill would disturb the stack on this machine.
  if (command.name.startsWith('drill ') && options.target === undefined)
    throw errors.badValue({
      option: '--context',
      value: request.context,
      right: 'A drill also needs --target: the Redis in that cluster.',
    });
  // `top` names clients by their pods, also through a port that the user has forwarded.
  const outcome = await inCluster({ request, allowsLocal: command.name === 'top' }, world, run);
  return options.json ? outcome : { ...outcome, stdout: await keepingContext(outcome.stdout, request, world) };
}

/** A next step without the context would go to whatever has that name outside the cluster. */
async function keepingContext(text: string, { context, namespace }: ClusterRequest, world: World): Promise<string> {
  const commands = (await world.commands()).toSorted((a, b) => b.name.length - a.name.length);
  const flags = `--context ${quoted(context)}${namespace === null ? '' : ` --namespace ${namespace}`}`;
  const commandOf = (words: string) => commands.find(({ name }) => `${words} `.startsWith(`${name} `));
  return withFlags(text, flags, (words) => commandOf(words)?.options.context !== undefined);
}
