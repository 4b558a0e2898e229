import type { Target } from '../../redis/target/index.ts';
import { openEngines } from '../sources/probes/runtime/engines.ts';
import type { TargetRequest } from './request.ts';

/**
 * The servers of `render compose` announce names that only their containers know. If the target is such a stack, it
 * gets the port of this machine for each of these names.
 */
export async function withRenderedPorts(
  target: Target,
  { environment, budgetMs }: Pick<TargetRequest, 'environment' | 'budgetMs'>,
  signal: AbortSignal,
): Promise<Target> {
  const { engines } = await openEngines(environment, budgetMs / 4, signal);
  for (const engine of engines.filter(({ address }) => address.socketPath !== undefined)) {
    const own = engine.listed.filter(({ command, state }) => state === 'running' && command.includes('/etc/rediscue/'));
    const found = await Promise.all(own.map(({ id }) => engine.inspect(id, signal)));
    const ports = found.flatMap((each) => each?.entry.published.map((port) => ({ ...each.entry, ...port })) ?? []);
    const entry = ports.find(({ hostPort }) => target.fact.addresses.some(({ port }) => port === hostPort));
    if (entry === undefined) continue;
    const routes: NonNullable<Target['routes']> = {};
    for (const { service, containerPort, hostPort } of ports.filter(({ project }) => project === entry.project))
      routes[`${service}:${containerPort}`] = { address: '127.0.0.1', port: hostPort, by: 'published-port' };
    return { ...target, routes };
  }
  return target;
}
