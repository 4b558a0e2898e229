import type { Container } from '../../diagnose/judge/causes/live/containers.ts';
import type { EndpointView } from '../../diagnose/judge/causes/view.ts';
import { openServer } from '../../diagnose/sources/probes/open-server.ts';
import { CheckFailed } from '../../redis/checks/check.ts';
import type { Endpoint } from '../../redis/target/index.ts';
import { replaceContainer } from '../../run/operations/containers/replace-container.ts';
import { composeOf } from '../../run/runbooks/recreate-container.ts';
import { EngineClient } from '../../run/runners/containers/engine-client.ts';
import { keptImage } from '../../run/runners/containers/kept.ts';
import { keepData } from '../../run/runners/processes/held.ts';
import { RunServer } from '../../run/servers/server.ts';
import type { Subject } from '../subject.ts';
import type { UsedRedis } from '../used-redis.ts';
import { performOperation } from './perform.ts';

/** Compose creates it from its file, and the engine as it was. Only its volumes stay. */
export async function recreateContainer(
  at: EndpointView,
  container: Container,
  { redis, endpoint }: { redis: UsedRedis; endpoint: Endpoint },
  subject: Subject,
): Promise<string> {
  if (container.pod !== null)
    throw new CheckFailed(
      `${at.subject} runs in Kubernetes, where verification replaces nothing by itself.`,
      'Set `verify.recreateCommand` in rediscue.yaml, for example to `kubectl delete pod --wait redis-0`.',
    );
  refuseWithoutVolume(at, container);
  const engine = await EngineClient.having(container.id, subject.signal);
  if (engine === null)
    throw new CheckFailed(
      `No container engine of this machine has ${container.name}.`,
      'Run this where `docker ps` shows it, or set DOCKER_HOST.',
    );
  const { signal } = subject;
  const { connection } = await openServer(endpoint, redis.target, signal);
  // If the container doesn't let Redis save when it stops, only what comes after this is lost.
  const server = new RunServer(at.subject, connection, signal, redis.target.fact.database ?? 0);
  await keepData(server, { signal, progress: () => undefined });
  connection.close();
  const operation = replaceContainer({
    engine: engine.name,
    id: container.id,
    name: container.name,
    // The server's host name may not resolve on this machine.
    server: null,
    restarts: at.subject,
    canLogIn: false,
    loadsLog: null,
    how: 'to see whether its data stays',
    publish: [],
    isOpened: false,
    volume: null,
    compose: composeOf(at, container),
  });
  await performOperation('recreate-container', operation, redis, subject);
  // It was only needed to bring the old container back.
  await engine.send('DELETE', `/images/${keptImage(container.name, container.id)}`, undefined, [404, 409]);
  return `The container ${container.name} was created again.`;
}

/** A new container gets neither the old one's files nor its anonymous volumes. */
function refuseWithoutVolume(at: EndpointView, { name, mounts }: Container): void {
  const folder = at.config('dir') ?? '';
  const isIn = (destination: string) => `${folder}/`.startsWith(`${destination.replace(/\/$/, '')}/`);
  const own = mounts.filter(({ type, destination }) => type !== 'tmpfs' && isIn(destination));
  if (own.some(({ source }) => !/(^|\/)[0-9a-f]{64}(\/|$)/.test(source))) return;
  throw new CheckFailed(
    `The data of the container ${name} is lost when the container is created again: ${folder} is ` +
      `${own.length === 0 ? 'not on a volume' : 'on a volume without a name, which the next container may not get'}.`,
    `Back up the data, and mount a volume with a name at ${folder}.`,
  );
}
